import { expect, it } from "vitest";
import { printable, printableJson, printableLines } from "./printable";

it.each([
  "\u001B[2J",
  "\u009B2J\u007F\0",
  "a\r::error::b",
  "a\n  ::error::b",
  "a ###[error]b ##vso[c]",
  "\u202E\u2028\uFFFF\uD800",
])("escapes control sequences in %j", (text) => {
  for (const escaped of [printable(text), printableLines(text), printableJson({ text })])
    expect(escaped).not.toMatch(/[^ -~\n]|^\s*::|##\w*\[/m);
  expect(JSON.parse(printableJson({ text }))).toEqual({ text });
});

it("leaves ordinary text alone", () => {
  const text = "“Käse” 🧀 at [::1]:80 ## C:\\shop";
  expect(printable(text)).toBe(text);
});
