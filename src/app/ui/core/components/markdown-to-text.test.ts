import { expect, test } from "vitest";
import { markdownToText } from "./markdown-to-text";

test("strips Markdown syntax", () => {
  expect(markdownToText("Now: choose **Delete**, or type `kubectl delete`.\n\nThen *wait*.")).toBe(
    "Now: choose Delete, or type kubectl delete. Then wait.",
  );
});

test("separates list items and table cells with spaces", () => {
  expect(markdownToText("- **one**\n- two\n\n| a | b |\n| - | - |\n| 1 | *2* |")).toBe("one two a b 1 2");
});
