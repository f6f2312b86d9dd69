/** The teacher's console page. Its cluster mirrors the stage's. */
import type { ComponentProps, ReactNode } from "react";
import { Console } from "./console";
import { connectConsole } from "./console-store";
import { Toasts } from "../app-frame/toasts";

export const beginFollowing = (): void => void connectConsole();

export function ConsolePage(views: ComponentProps<typeof Console>): ReactNode {
  return (
    <>
      <Console {...views} />
      <div className="fixed right-0 bottom-16 z-dialog w-80">
        <Toasts />
      </div>
    </>
  );
}
