import { describe, expect, it } from "vitest";
import { LineEditor, columns, commonPrefix, keysOf, TAB } from "./line-editor";

function typed(keys: string, history: readonly string[] = []): LineEditor {
  const line = new LineEditor();
  line.setHistory(history);
  for (const key of keysOf(keys)) line.key(key);
  return line;
}

const shown = ({ text, cursor }: LineEditor): string => `${text.slice(0, cursor)}|${text.slice(cursor)}`;

describe("LineEditor", () => {
  it.each([
    ["kubectl", "kubectl|"],
    ["ab\u001B[D\u001B[Dx", "x|ab"],
    ["ab\u0001x\u0005y", "xaby|"],
    ["one two\u0017", "one |"],
    ["one two\u0017\u0019\u0019", "one twotwo|"],
    ["one two\u0001\u000B", "|"],
    ["one two\u0001\u001B[1;5C\u000B", "one|"],
    ["one two\u0015", "|"],
    // Ctrl+Y restores what Ctrl+U, K or W cut last, at the cursor. Backspace and an empty cut leave that alone.
    ["one two\u001B[D\u0015", "|o"],
    ["one two\u001B[D\u0015\u0005\u0019", "oone tw|"],
    ["one two\u001Bb\u000B\u0001\u0019", "two|one "],
    ["one two\u0017\u0017\u0019", "one |"],
    ["one two\u0017\u007F\u000B\u0019", "onetwo|"],
    ["a\u0019", "a|"],
    ["abc\u0001\u001B[C", "a|bc"],
    ["abc\u0002\u0002\u0006", "ab|c"],
    ["abc\u001B[C\u001B[H\u001B[D", "|abc"],
    ["abc\u001B[H\u001B[F", "abc|"],
    ["one two  \u001B[1;5D", "one |two  "],
    ["one\u007F\u007Fx", "ox|"],
    ["ab\u0001\u001B[3~", "|b"],
    ["ab\u0001\u0004", "|b"],
    ["a\u001Bb\u001Bfb", "ab|"],
    ["ä🚀\u0001", "|ä🚀"],
  ])("turns the keys %j into the line %s", (keys, line) => {
    expect(shown(typed(keys))).toBe(line);
  });

  it.each([
    ["\u001B[A", "two|"],
    ["\u001B[A\u001B[A\u001B[A", "one|"],
    ["dra\u001B[A\u001B[Bft", "draft|"],
    ["\u0012on\u0005", "one|"],
    ["\u001B[A\u001B[A\u001B[B", "two|"],
    ["\u0010\u0010\u000E", "two|"],
    ["\u0012on\u007F\u0005", "two|"],
    ["\u0012o\u0012\u0012\u0005", "one|"],
    ["\u0012o\u0012\u001B[D", "on|e"],
  ])("walks and searches the history: %j shows %s", (keys, line) => {
    expect(shown(typed(keys, ["one", "two"]))).toBe(line);
  });

  it("shows a search match, and runs it on Enter", () => {
    const line = typed("\u0012get", ["kubectl get pods", "ls"]);
    expect([line.search?.wanted, line.found]).toEqual(["get", "kubectl get pods"]);
    expect(line.key("\r")).toEqual({ t: "line", line: "kubectl get pods" });
    const other = typed("x\u0012nothing", ["ls"]);
    expect(other.found).toBe("");
    other.key("\u0003");
    expect([other.search, other.text]).toEqual([null, "x"]);
  });

  it.each([
    ["\t", "complete"],
    ["\u0003", "interrupt"],
    ["\u0004", "end"],
    ["\u000C", "clear"],
    ["\r", "line"],
    ["\u001B[99z", undefined],
  ])("maps %j to its event", (key, event) => {
    expect(new LineEditor().key(key)?.t).toBe(event);
  });

  it("omits blank lines and consecutive duplicates from the history", () => {
    const line = new LineEditor();
    for (const l of ["a", "a", " ", "b"]) line.addToHistory(l);
    expect(line.history).toEqual(["a", "b"]);
  });
});

it("splits a paste into keys", () => {
  expect(keysOf("a\tb\t")).toEqual(["a", TAB, "b", "\t"]);
  expect(keysOf("a\u001B[Ab\u001BOC\r🚀")).toEqual(["a", "\u001B[A", "b", "\u001BOC", "\r", "🚀"]);
});

it("finds the common prefix of words, and lists them in columns", () => {
  expect(commonPrefix(["pods", "podtemplates", "pod"])).toBe("pod");
  expect(commonPrefix([])).toBe("");
  expect(columns(["a", "bb", "ccc", "d"], 10)).toEqual(["a    ccc", "bb   d"]);
});
