/** The teacher's console page. Its cluster mirrors the stage's. */
import type { ReactNode } from "react";
import { Console } from "./console";
import { connectConsole } from "./console-store";
import { Stage } from "../../views/machines/stage";
import { Caption } from "../../views/caption/caption";
import { Toasts } from "../app-frame/toasts";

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
