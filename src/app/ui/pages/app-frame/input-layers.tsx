/**
 * The layers that take the keyboard as soon as they open. They load right after the first picture instead of on
 * demand, so that keys typed meanwhile do not reach the stage.
 */
import type { ReactNode } from "react";
import { useLayer } from "../../core/navigation/navigation";
import { ConfirmShortcut } from "../dialogs/confirm-shortcut";
import { ContextMenu } from "../menus/context-menu";
import { PresentLayer } from "./present-layer";
import { PromptField } from "../dialogs/prompt-field";

export { Dock } from "./dock";

export function InputLayers(): ReactNode {
  const prompt = useLayer("prompt");
  const confirmation = useLayer("confirmation");
  return (
    <>
      <ContextMenu />
      {prompt && <PromptField key={prompt.title} {...prompt} />}
      {confirmation && <ConfirmShortcut {...confirmation} />}
      <PresentLayer />
    </>
  );
}
