import { expect, it } from "vitest";
import { offScaleInCode, offScaleInCss, SCALES } from "./css-scales";
import { FILES, isProduct, textOf } from "./source-files";

/** Lower this as style sheets are replaced by Tailwind classes; never raise it. */
const MAX_CSS_LINES = 15_000;

it("does not exceed the limit on lines of hand-written CSS", () => {
  const sheets = FILES.filter((file) => file.endsWith(".css"));
  const lines = sheets.reduce((sum, file) => sum + textOf(file).trimEnd().split("\n").length, 0);
  expect(sheets).toContain("src/app/ui/pages/main.css");
  expect(lines, "style new markup with Tailwind classes").toBeLessThanOrEqual(MAX_CSS_LINES);
});

it.each([
  ["font-size", 24],
  ["font-weight", 5],
  ["border-radius", 12],
  ["z-index", 10],
])("limits the scale of %s to %i values", (property, limit) => {
  expect(SCALES[property]?.size).toBeLessThanOrEqual(limit);
});

it.each([
  ["a { font-size: var(--size-sm) !important; border-top-left-radius: 0; z-index: var(--layer-top) }", 0],
  ["@font-face { font-weight: 100 800; } /* z-index: 3; */ a { --caption-font: 20px; }", 0],
  ["a { font-size: 13px; font-weight: 640; border-top-left-radius: 3px; z-index: 5 }", 4],
  ["a { font-size: var(--size-new); font: 600 1em var(--sans); @apply text-sm rounded-[7px]; }", 3],
])("counts the values outside the scales in the style sheet %j", (css, count) => {
  expect(offScaleInCss(css)).toHaveLength(count);
});

it.each([
  ['<p className="z-top rounded-l-em-sm text-sm/tight text-[1em]! font-bold text-(--mut)" />', 0],
  ["<p className={`text-(length:--em) ${a}`} style={{ fontSize: `${a}px` }} /> // rounded to z-5", 0],
  ['<p className="z-5 -z-[5] phone:text-[13px]! text-base text-2xl/tight font-[640] font-light" />', 7],
  ["<p className={`rounded ${a} rounded-xl rounded-t-[3px] text-(length:--own) [font-size:9px]`} />", 5],
  ['<p style={{ fontSize: "9px", borderRadius: "var(--corner-sm)", cssText: "top:0;z-index:9" }} />', 2],
])("counts the values outside the scales in the code %j", (code, count) => {
  expect(offScaleInCode("a.tsx", code)).toHaveLength(count);
});

/** These write into documents that do not load the theme. */
const OTHER_DOCUMENTS =
  /\/(?:export\/handout-|embed\/embed-code|browser\/sanitized-page|components\/flow-diagram)/;

it("takes each font size, weight, radius and layer from the theme's scales", () => {
  const found = FILES.filter((file) => file.startsWith("src/app/ui/") && !OTHER_DOCUMENTS.test(file)).flatMap(
    (file) => {
      const values = file.endsWith(".css")
        ? offScaleInCss(textOf(file))
        : isProduct(file)
          ? offScaleInCode(file, textOf(file))
          : [];
      return values.map((value) => `${file}: ${value}`);
    },
  );
  expect(found, "see src/app/ui/core/theme/README.md").toEqual([]);
});

/** Flattens the arguments of pseudo-classes, and keeps only the parts that test the element itself. */
function withoutArguments(selector: string): string {
  const shorter = selector
    .replace(/\[[^\]]*\]/g, "")
    .replace(/(:[\w-]+)\(([^()]*)\)/, (_, name: string, list: string) =>
      name === ":has" ? name : name + subjectsOf(list).join(""),
    );
  return shorter === selector ? selector : withoutArguments(shorter);
}

const compoundsOf = (selector: string): string[] => selector.trim().split(/[\s>+~,]+/);
const subjectsOf = (list: string): string[] => list.split(",").flatMap((one) => compoundsOf(one).slice(-1));

/** Lists the selectors that test the work area with `:has()`, also through nesting. */
function hasRulesOnWork(css: string): string[] {
  const parents: string[] = [];
  const found: string[] = [];
  for (const [, text = "", end] of css.replace(/\/\*.*?\*\//gs, "").matchAll(/([^{};]*)([{};])/g)) {
    if (end === "}") parents.pop();
    if (end !== "{") continue;
    const own = text.trim().startsWith("@") ? "&" : text;
    const selector = withoutArguments(own).replaceAll("&", parents.at(-1) ?? "");
    parents.push(subjectsOf(selector).join(""));
    if (compoundsOf(selector).some((part) => /\.work(?![\w-])/.test(part) && part.includes(":has")))
      found.push(text.trim());
  }
  return found;
}

it.each([
  [".work:has(> .a) .b {}", 1],
  [".work:where([data-a], .b):not(\n:has(.c .d)\n) {}", 1],
  [".a .work { color: red; @media (width < 1px) { &:has(.b) {} } }", 1],
  [".work > .a:has(.b), .workers:has(.b) {} .work { & .a { &:has(.b) {} } }", 0],
])("counts the :has() rules on the work area in %j", (css, count) => {
  expect(hasRulesOnWork(css)).toHaveLength(count);
});

it("has no :has() on the work area, where each change would restyle the whole page", () => {
  const rules = FILES.filter((file) => file.endsWith(".css")).flatMap((file) =>
    hasRulesOnWork(textOf(file)).map((rule) => `${file}: ${rule}`),
  );
  expect(rules, "use an attribute: see useWorkFlags").toEqual([]);
});

it("declares the order of the layers in each style sheet that uses one", () => {
  const firstLayerOf = (file: string): string | undefined => /^@layer .*/m.exec(textOf(file))?.[0];
  const order = firstLayerOf("src/app/ui/pages/main.css");
  const sheets = FILES.filter((file) => /^src\/app\/ui\/.*\.css$/.test(file));
  expect(sheets.filter((file) => (firstLayerOf(file) ?? order) !== order)).toEqual([]);
});

it("defines the keyframes of each animation", () => {
  const texts = FILES.filter((file) => file.startsWith("src/app/") && !file.endsWith(".test.ts")).map(textOf);
  const namesAfter = (pattern: RegExp): string[] => texts.flatMap((text) => text.match(pattern) ?? []);
  const defined = namesAfter(/(?<=@keyframes )[a-z-]+/g);
  const used = namesAfter(/(?<=^ +animation: |animate-\[)[a-z-]+/gm);
  expect(used).toContain("reading");
  expect(used.filter((name) => !defined.includes(name))).toEqual([]);
});
