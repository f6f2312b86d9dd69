/** Prompts the user for one value. */
import { closeLayer, onLayerClosed, openLayer } from "../navigation/navigation";
import type { PromptOptions } from "../navigation/layers";

let respond: ((value: string | null) => void) | undefined;
onLayerClosed("prompt", () => respond?.(null));

/** Resolves to the typed or chosen value, or null if cancelled. */
export function prompt(options: PromptOptions): Promise<string | null> {
  closeLayer("prompt");
  return new Promise((resolve) => {
    respond = resolve;
    const submit = (value: string): void => {
      resolve(value);
      closeLayer("prompt");
    };
    openLayer({ name: "prompt", ...options, submit });
  });
}
