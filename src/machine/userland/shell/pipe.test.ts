import { expect, it } from "vitest";
import { Kernel } from "../../kernel/kernel";
import { Pipe } from "./pipe";
import { TestTerminal } from "../../../tools/terminal/test-terminal";

const MEGA = 1_000_000;

/** Writes until the pipe is full, and returns the number of successful writes. */
function fill(pipe: Pipe, text: string): number {
  let times = 0;
  while (pipe.write(text)) times++;
  return times;
}

it.each([
  ["long lines", `${"x".repeat(MEGA)}\n`, 16],
  ["an unterminated line", "x".repeat(MEGA), 17],
])("fills up without a reader: %s", (_what, text, times) => {
  expect(fill(new Pipe(new Kernel({ seed: 1 }), true), text)).toBe(times);
});

it("counts empty lines toward its capacity, and frees space when they are read", () => {
  const pipe = new Pipe(new Kernel({ seed: 1 }), true);
  const lines = "\n".repeat(MEGA / 10);
  expect(fill(pipe, lines)).toBeLessThan(20);
  const row = pipe.row();
  for (let i = 0; i < MEGA / 10; i++) row.next();
  expect(pipe.write(lines)).toBe(false);
  for (let i = 0; i < MEGA / 10; i++) pipe.row().next();
  expect(pipe.write(lines)).toBe(true);
  pipe.takeUnread();
  expect(fill(pipe, lines)).toBeGreaterThan(5);
});

it("blocks a writer on a full pipe until the reader exits", () => {
  const t = new TestTerminal();
  t.write("/root/x", "x".repeat(MEGA / 2));
  t.run("x=$(cat x); while :; do echo >> turns; echo $x; done | sleep 5; wc -l < turns", 10);
  expect(t.out.trim()).toBe("3");
});

it("transfers more than its capacity while a reader drains it", () => {
  const t = new TestTerminal();
  t.write("/root/x", `${"x".repeat(MEGA)}\n`);
  t.run("for i in $(seq 50); do cat x; done | wc -l", 10);
  expect(t.out.trim()).toBe("50");
});

it("accepts a long line written one character at a time", () => {
  const pipe = new Pipe(new Kernel({ seed: 1 }), true);
  for (let i = 0; i < MEGA; i++) pipe.write("x");
  pipe.write("\n");
  expect(pipe.row().next()).toMatchObject({ value: { text: "x".repeat(MEGA) } });
});
