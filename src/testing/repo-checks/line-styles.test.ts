import { expect, it } from "vitest";
import { FILES, textOf } from "./source-files";

const LINE_STYLE = /dash-?array|setLineDash|<marker\b|marker-?(?:end|start)|<polygon\b/i;

const ALLOWED = [
  "views/shared/kit/",
  // Mermaid's own syntax.
  "views/objects/mermaid.ts",
  // The series of a chart are not lines between parts.
  "panels/gap-chart/",
  "learn/controller-editor/tests/",
].map((path) => `src/app/ui/${path}`);

it("keeps arrowheads and dash patterns in the kit", () => {
  const files = FILES.filter((file) => /^src\/app\/ui\/.*(?<!\.test)\.(?:tsx?|css)$/.test(file));
  const styled = files.filter((file) => LINE_STYLE.test(textOf(file)));
  expect(styled).toContain("src/app/ui/views/shared/kit/arrow.css");
  const elsewhere = styled.filter((file) => !ALLOWED.some((path) => file.startsWith(path)));
  expect(elsewhere, "draw a line with the kit's Arrow").toEqual([]);
});
