/** Every command line must let virtual time advance and be interruptible with Ctrl+C. */
import { expect, it } from "vitest";
import { TestTerminal } from "../../../tools/terminal/test-terminal";

/** Fixtures that put a long string in `$x` and many lines in `f`. */
const LONG = "x=$(seq 150000 | tr -d '\\n')";
const MANY = "seq 200000 > f";

it.each([
  "while :; do :; done",
  "for ((;;)); do x=$((x + 1)); done",
  "f() { f; f; }; f 2> /dev/null",
  `${LONG}; while :; do y=\${x//1/one}; done`,
  `${LONG}; while :; do [[ $x == *1*2*3*4*a ]]; done`,
  `${LONG}; while :; do [[ $x =~ (1?){20}a ]]; done`,
  "while :; do echo $(( (-1) ** 1000000000000 )); done > /dev/null",
  "seq 1000000000 > /dev/null",
  "yes > /dev/null",
  "yes | sort",
  "yes | while read -r x; do :; done",
  "cat /dev/zero | tr a b > /dev/null",
  "cat /dev/urandom | base64 | grep -c x",
  "awk 'BEGIN { while (1) n++ }'",
  "awk 'function f() { while (1) n++ } BEGIN { f() }'",
  "yes | awk '{ for (i = 0; i < 1000; i++) n++ }'",
  "echo x | sed ':a; ba'",
  "echo x | sed ':a; s/$/x/; ta'",
  "jq -n 'range(1e12)' > /dev/null",
  "yes 1 | xargs -n1 true",
  `${MANY}; while :; do sort -k1n f; done > /dev/null`,
  `${MANY}; tac f > g; while :; do diff f g; done > /dev/null`,
  `${MANY}; while :; do set -- $(cat f); done`,
  "eval \"$(yes 'x=1' | head -n 200000)\"; while :; do :; done",
])("%s", (line) => {
  const t = new TestTerminal();
  t.type(line);
  t.wait(0.02);
  expect(t.code).toBeUndefined();
  t.input({ kind: "interrupt" });
  t.wait(0.02);
  expect(t.code).toBe(130);
});

it.each([
  ["echo {1..1000000000}", "bash: brace expansion: failed to allocate memory for 1000000000 elements\n"],
  ["printf '%1000000000d' 1", "bash: printf: %1000000000d: the width exceeds Kubarium's limit\n"],
  [`${LONG}; [[ $x =~ (1?){500}a ]]`, "bash: the search exceeds Kubarium's step limit\n"],
  [`${LONG}; echo $x | grep -E '(1?){500}a'`, "grep: the search exceeds Kubarium's step limit\n"],
  ["jq -n '[range(1e12)]'", "jq: error (at <unknown>): the filter exceeds Kubarium's step limit\n"],
  ["x=$(yes)", "bash: out of memory\n"],
])("rejects %s", (line, err) => {
  const t = new TestTerminal();
  t.run(line, 20);
  expect(t.err).toBe(err);
});
