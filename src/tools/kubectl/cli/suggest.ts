/** "Did you mean this?": suggestions for a mistyped command (cobra SuggestionsFor). */
import { editDistance } from "../../../shared/text/edit-distance";
import type { Command } from "./command";

const MAX_EDIT_DISTANCE = 2;

export function suggestionsText(command: Command, typed: string): string {
  const near = suggestionsFor(command, typed);
  return near.length === 0 ? "" : `\n\nDid you mean this?\n${near.map((name) => `\t${name}\n`).join("")}`;
}

export function suggestionsFor(command: Command, typed: string): readonly string[] {
  const lower = typed.toLowerCase();
  return (command.commands ?? [])
    .filter((c) => c.hidden !== true)
    .filter(({ name, suggestFor = [] }) => {
      const edits = editDistance(lower, name.toLowerCase());
      return (
        edits <= MAX_EDIT_DISTANCE ||
        name.toLowerCase().startsWith(lower) ||
        suggestFor.some((other) => other.toLowerCase() === lower)
      );
    })
    .map((c) => c.name);
}
