import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import path from "node:path";
import { runnerImport } from "vite";
import { expect, it, onTestFinished } from "vitest";
import { rawText } from "./text.mjs";

it("imports a CRLF file as text with LF", async () => {
  const root = mkdtempSync(path.join(tmpdir(), "kubarium-text-"));
  onTestFinished(() => rmSync(root, { recursive: true }));
  writeFileSync(path.join(root, "lesson.md"), "# One\r\n\r\nTwo\r\n");
  writeFileSync(path.join(root, "main.js"), 'export { default as text } from "./lesson.md?raw";');
  const { module } = await runnerImport<{ text: string }>("/main.js", { root, plugins: [rawText()] });
  expect(module.text).toBe("# One\n\nTwo\n");
});
