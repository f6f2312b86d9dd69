import { expect, it } from "vitest";
import { FILES, textOf } from "./source-files";

/** Lower this as style sheets are replaced by Tailwind classes; never raise it. */
const MAX_CSS_LINES = 5190;

/** The drawings in `views` are exempt. */
const PANEL_CSS = /^src\/app\/ui\/(?!views\/).*\.css$/;

it("does not exceed the limit on lines of hand-written CSS", () => {
  const sheets = FILES.filter((file) => PANEL_CSS.test(file));
  const lines = sheets.reduce((sum, file) => sum + textOf(file).trimEnd().split("\n").length, 0);
  expect(sheets).toContain("src/app/ui/pages/main.css");
  expect(lines, "style new markup with Tailwind classes").toBeLessThanOrEqual(MAX_CSS_LINES);
});
