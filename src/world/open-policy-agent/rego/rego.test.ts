import { describe, expect, it } from "vitest";
import { Policy, RegoError } from "./evaluate";
import { readModule } from "./reader";
import { RegoSyntaxError } from "./syntax";
import { textOf } from "./values";

const LIBRARY = `package lib.texts
is_short(text) { count(text) < limit }
limit = 4`;

/** Evaluates and formats the `answer` rule. Returns `-` if it is undefined. */
function answer(rules: string, input: unknown = {}): string {
  const modules = [`package test\nimport data.lib.texts\n${rules}`, LIBRARY].map((text) => readModule(text));
  const value = new Policy(modules, input, { inventory: { a: 1 } }).evaluateRule("test", "answer");
  return value === undefined ? "-" : textOf(value);
}

const POD = {
  containers: [
    { name: "web", image: "nginx" },
    { name: "log", image: "quay.io/fluent" },
  ],
  labels: { a: "1" },
};

describe("Rego", () => {
  it.each([
    ["an existing field", "answer = input.labels.a", '"1"'],
    ["a missing field", "answer = input.labels.b", "-"],
    ["every container", "answer[name] { name := input.containers[_].name }", '{"log", "web"}'],
    ["set difference", 'answer = {"a", "b"} - {x | input.labels[x]}', '{"b"}'],
    [
      "negation",
      'answer[c.name] { c := input.containers[_]; not startswith(c.image, "quay.io/") }',
      '{"web"}',
    ],
    ["negation with an undefined argument", "answer { not count(input.none) > 1 }", "-"],
    ["a default", "default answer = false\nanswer { input.labels.b }", "false"],
    ["an else branch", 'answer = "a" { input.none } else = "b" { input.labels.a == "1" }', '"b"'],
    [
      "a function with multiple definitions",
      'f("a") = 1\nf(x) = 2 { x != "a" }\nanswer = [f("a"), f("b")]',
      "[1, 2]",
    ],
    [
      "a library, by alias and by full path",
      'answer = [x | x := ["a", "long"][_]; texts.is_short(x); data.lib.texts.limit == 4]',
      '["a"]',
    ],
    ["a variable bound by a later expression", "answer = y { y == x + 1; x := 1; y := 2 }", "2"],
    ["an invalid pattern", 'answer = regex.split("(", "a")', "-"],
    ["an invalid base", "answer = format_int(1, 99)", "-"],
    ["array destructuring", 'answer = b { [a, b] := split("x/y", "/"); a == "x" }', '"y"'],
    ["an object comprehension", "answer = {c.name: i | c := input.containers[i]}", '{"log": 1, "web": 0}'],
    [
      "version 1: if, contains, in, every",
      "answer contains n if {\n some i, c in input.containers\n n := c.name\n every x in [i] { x < 1 }\n}",
      '{"web"}',
    ],
    ["some shadows an outer variable", "x = 5\nanswer = [x | some x; x = [1, 2][_]]", "[1, 2]"],
    [
      "sprintf with Go's verbs",
      'answer = sprintf("%v of %s, %d%%, %v", [{"a"}, "b", 3, ["c"]])',
      String.raw`"{\"a\"} of b, 3%, [\"c\"]"`,
    ],
    ["quantities", 'answer = units.parse_bytes("1Ki") + units.parse("500m")', "1024.5"],
    ["data.inventory", "answer = data.inventory.a", "1"],
  ])("%s", (_, rules, expected) => {
    expect(answer(rules, POD)).toBe(expected);
  });

  it("reports the location of syntax errors, and unknown names", () => {
    const wrong = (): unknown => readModule("package a\n\nb { c = }");
    expect(wrong).toThrow(RegoSyntaxError);
    expect(wrong).toThrow("unexpected } token");
    expect(() => answer("answer = nosuch(1)")).toThrow(
      new RegoError("rego_type_error: undefined function nosuch"),
    );
    expect(() => answer("answer { a == 1 }")).toThrow("rego_unsafe_var_error: var a is unsafe");
    expect(() => answer("answer = f(1)\nf(x) = f(x)")).toThrow("rego_recursion_error");
  });
});

it("rejects terms that are nested too deeply", () => {
  expect(() => readModule(`package a x = ${"[".repeat(5000)}`)).toThrow(RegoSyntaxError);
});

it.each([
  `a := ${"1 + ".repeat(2000)}1`,
  `a { ${"true\n".repeat(3000)} }`,
  `a := [${"1, ".repeat(3000)}]`,
  `a := input${".b".repeat(20_000)}`,
  `import data${".b".repeat(20_000)}`,
])("rejects rules that are too long to evaluate: %#", (rules) => {
  expect(() => readModule(`package a\n${rules}`)).toThrow(RegoSyntaxError);
});

it.each(["[$, $]", '{"a": $, "b": $}', 'concat("", [$, $])', "[x | [1, 2][_]; x := $]"])(
  "rejects a value that grows exponentially: %s",
  (twice) => {
    const rules = Array.from({ length: 40 }, (_, i) => `a${i + 1} := ${twice.replaceAll("$", `a${i}`)}`);
    expect(() => answer(`a0 := "x"\n${rules.join("\n")}\nanswer := a40`)).toThrow("no values as large");
  },
);

it.each(["; ", " + "])("cancels ten nested loops, joined by %j", (sign) => {
  const loops = Array.from({ length: 10 }, () => "l[_]").join(sign);
  expect(() => answer(`l := [0, 1, 2, 3, 4, 5, 6, 7, 8, 9]\nanswer := [1 | ${loops}]`)).toThrow("cancelled");
});
