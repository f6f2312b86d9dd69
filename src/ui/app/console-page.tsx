/** The teacher's console page. Its cluster mirrors the stage's. */
import type { ReactNode } from "react";
import { Console } from "../console/console";
import { connectConsole } from "../console/console-store";
import { Stage } from "../stage/stage";
import { Caption } from "../story/caption";
import { Toasts } from "./toasts";

export const beginFollowing = (): void => void connectConsole();

export function Page(): ReactNode {
  return (
    <>
      <Console
        stage={
          <Stage>
            <Caption />
          </Stage>
        }
      />
      <Toasts />
    </>
  );
}
