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
          <div className="stage-grid h-full">
            <Stage>
              <Caption />
            </Stage>
          </div>
        }
      />
      <div className="fixed right-0 bottom-16 z-50 w-80">
        <Toasts />
      </div>
    </>
  );
}
