/** Keeps a lesson's command from running until the user has replaced its placeholders. */
import type { PromptCommand } from "../../core/session/typing";
import type { LineEditor } from "./line-editor";

const ENTER = new Set(["\r", "\n"]);
const ERASE = new Set(["\u007F", "\b", "\u001B[3~"]);

export class Placeholders {
  readonly #command: PromptCommand;
  /** The command's lines after the one being edited. */
  #rest: readonly string[];

  constructor(command: PromptCommand) {
    this.#command = command;
    this.#rest = command.text.split("\n");
  }

  /** Takes the next lines, up to and including the first with a placeholder. @returns "" if none is left */
  takeLines(): string {
    const count = this.#rest.findIndex((line) => this.#firstIn(line)) + 1 || this.#rest.length;
    const lines = this.#rest.slice(0, count);
    this.#rest = this.#rest.slice(count);
    return lines.join("\r");
  }

  #firstIn(text: string): RegExpExecArray | undefined {
    const { placeholders } = this.#command;
    return [...text.matchAll(/[A-Z](?:[\w-]*[A-Z\d])?/g)].find(([word]) => placeholders.includes(word));
  }

  /** Moves the cursor to the line's first placeholder. @returns the notice for it, if there is one */
  select(line: LineEditor): string | undefined {
    const found = this.#firstIn(line.text);
    if (found) line.moveTo(found.index);
    return found && this.#command.notice(found[0]);
  }

  /** Treats the placeholder at the cursor as selected text. @returns true if `key` has erased it, and is used up */
  overwrite(line: LineEditor, key: string): boolean {
    const found = this.#firstIn(line.text);
    const erases = ERASE.has(key);
    if (found?.index !== line.cursor || !(erases || key >= " ")) return false;
    line.remove(found.index, found.index + found[0].length);
    return erases;
  }

  /** True if `key` would run a line that still has a placeholder. */
  blocks(line: LineEditor, key: string): boolean {
    return ENTER.has(key) && this.#firstIn(line.text) !== undefined;
  }
}
