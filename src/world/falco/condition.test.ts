import { expect, it } from "vitest";
import { readCondition } from "./condition";

const known = {
  macros: new Map([
    ["container", "container.id != host"],
    ["shells", "proc.name in (shell_binaries)"],
    ["endless", "endless"],
  ]),
  lists: new Map([["shell_binaries", ["sh", "bash"]]]),
  isField: (name: string) => /^(?:proc|fd|container)\./.test(name),
};
const event: Readonly<Record<string, string>> = {
  "proc.name": "bash",
  "fd.name": "/etc/shadow",
  "container.id": "f87b0e127c5c",
};

it.each([
  ["container and shells", true],
  ["container and not shells", false],
  ["not (container and fd.name startswith /tmp) and fd.name endswith shadow", true],
  ["proc.name = 'sh' or proc.name in (zsh, shell_binaries)", true],
  ['fd.name pmatch (/etc) and fd.name contains "ado"', true],
  ["proc.tty exists or proc.tty = 0", false],
  ["proc.tty != 0", true],
])("%s", (text, holds) => {
  expect(readCondition(text, known)((name) => event[name])).toBe(holds);
});

it.each([
  ["spawned", "Undefined macro 'spawned' used in filter."],
  ["evt.colour = red", "nonexistent field evt.colour"],
  ["(container", "a ')' is missing"],
  ["container or", "unexpected end"],
  ["endless", "without end"],
])("rejects %s", (text, why) => {
  expect(() => readCondition(text, known)).toThrow(why);
});
