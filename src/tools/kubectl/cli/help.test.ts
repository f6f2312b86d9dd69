import { expect, it } from "vitest";
import { ROOT } from "../commands/table";
import type { Command } from "./command";
import { helpText } from "./help";

function paths(path: readonly Command[]): (readonly Command[])[] {
  return [path, ...(path.at(-1)?.commands ?? []).flatMap((command) => paths([...path, command]))];
}

const COMMANDS = paths([ROOT])
  .slice(1)
  .map((path) => [path.map((command) => command.name).join(" "), path] as const);

it.each(COMMANDS)("prints a usage line for %s without repetition", (name, path) => {
  const [, usage = ""] = /\nUsage:\n {2}(.*)\n/.exec(helpText(path)) ?? [];
  expect(usage.startsWith(`${name} `)).toBe(true);
  expect(usage.split("[flags]").length).toBeLessThan(3);
});
