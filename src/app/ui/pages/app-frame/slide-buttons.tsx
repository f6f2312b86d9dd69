import type { ReactNode } from "react";
import { ReplayButton } from "../../teach/replay/replay-button";
import { HomeworkFileButton } from "./homework-file-button";

/** The buttons that other features add to the deck's bar. */
export const SlideButtons = (): ReactNode => (
  <>
    <HomeworkFileButton isInBar />
    <ReplayButton />
  </>
);
