/** Arbitrary input must get a response, without a crash, hang or leak. */
import { fc } from "../../testing/harness/property";
import { describe, expect, it } from "vitest";
import { parseScript } from "../../machine/shell/parser";
import { cursorAt } from "./completion";
import { goesOn, readsOnly } from "./read-only";
import { TestTerminal } from "./test-terminal";

const WORDS = "echo cat grep sed awk head sort xargs tr cut ls watch vi s/a/b/ E - -n -1 .. x";
const SIGNS =
  "' \" \\ $ $( ) ` << <<E >> > < 2>&1 ; && || | " +
  "{ } ( ) ! for i in while until do done if then fi true read break $(( )) / * [ ] ~ = é 🚀 # &";
const piece = fc.constantFrom(...WORDS.split(" "), ...SIGNS.split(" "), "\n", " ");
const line = fc.array(piece, { maxLength: 14 }).map((parts) => parts.join(" "));
const tight = fc.array(piece, { maxLength: 14 }).map((parts) => parts.join(""));

it("parses arbitrary input without throwing", async () => {
  await fc.assert(
    fc.property(fc.oneof(line, tight, fc.string({ unit: "binary" })), (text) => {
      const script = parseScript(text);
      // A line with a syntax error is not executed.
      if (!script.ok) expect([readsOnly(text), goesOn(text)]).toEqual([true, false]);
      expect(text.length).toBeGreaterThanOrEqual(cursorAt(text).prefix.length);
    }),
    { numRuns: 1000 },
  );
});

it("runs arbitrary input and stops on Ctrl+C", async () => {
  await fc.assert(
    fc.property(fc.oneof(line, tight), (text) => {
      const t = new TestTerminal();
      t.type(text);
      t.wait(5);
      if (t.code === undefined) t.input({ kind: "interrupt" });
      t.wait(1);
      expect(t.code).toBeTypeOf("number");
      // Background jobs keep running.
      const hasBackgroundJob = /^\[\d+\] \d+$/m.test(t.out + t.err);
      if (!hasBackgroundJob) expect([...t.host.processes.keys()]).toEqual(["bash-1"]);
    }),
    { numRuns: 150 },
  );
});

describe("patterns with exponential backtracking", () => {
  const MANY = "a".repeat(5000);
  it.each([
    ["grep -E '^(a+)+$' x", 1],
    ["grep -o 'a*\\(a*a*\\)*z' x", 1],
    ["sed -E 's/^(a|aa)+$/x/g' x | wc -c", 0],
    ["awk '/^(a+)+$/ {print $1}' x", 0],
    [`awk '${" ".repeat(3000)}x' x`, 0],
    [`awk '{print ${'\\"'.repeat(3000)}}' x`, 2],
    [`awk '{print ${"$1 , ".repeat(3000)}"}' x`, 2],
    [`ls ${"*a".repeat(2000)}b`, 2],
    [`ls ${"[a-z]*".repeat(500)}B`, 2],
    ["echo $(seq 20000 | tr -d 0-9; cat x) | wc -l", 0],
    [`kubectl apply -f '${"*a".repeat(2000)}b.yaml'`, 1],
  ])("case %#", (line, code) => {
    const t = new TestTerminal();
    t.write("/root/x", `${MANY}b\n`);
    t.write(`/root/${MANY}`, "");
    t.run(line, 60);
    expect(t.code).toBe(code);
  });
});
