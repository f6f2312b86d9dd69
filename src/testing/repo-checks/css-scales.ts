/** Finds the font sizes, weights, radii and layers that are not from the theme's scales. */
import { parseAst } from "vite";
import { isNode, textOf, walk } from "./source-files";

const TOKENS = textOf("src/app/ui/core/theme/tokens.css");
const CLASSES = textOf("src/app/ui/core/theme/scales.css");

const tokens = (prefix: string): string[] =>
  [...TOKENS.matchAll(new RegExp(String.raw`(--${prefix}-[\w-]+):`, "g"))].map(([, name]) => `var(${name})`);

/** The base sizes of the map, the bars, the caption and the pictures. */
const BASES = ["--text", "--bar-font", "--caption-font", "--em"];

/** Fitted text has formulas, since a token could not read the element's own variables. */
const FORMULAS = [...CLASSES.matchAll(/--text-(?:fitted|by-length): (.*);/g)].map(([, value = ""]) => value);

/** The values that each property may have. */
export const SCALES: Readonly<Record<string, ReadonlySet<string>>> = {
  "font-size": new Set([...tokens("size"), ...BASES.map((name) => `var(${name})`), ...FORMULAS, "1em"]),
  "font-weight": new Set(tokens("weight")),
  "border-radius": new Set([...tokens("corner"), "0", "inherit"]),
  "z-index": new Set(tokens("layer")),
};

const DECLARATION = /(?<![\w-])(font|font-size|font-weight|border[\w-]*-radius|z-index): ?([^;}\]]+)/g;

/** The shorthand `font` has no scale, so that it hides no value. */
function offScaleDeclarations(text: string): string[] {
  return [...text.replace(/\s+/g, " ").matchAll(DECLARATION)].flatMap(([all, property = "", value = ""]) => {
    const scale = SCALES[property.endsWith("radius") ? "border-radius" : property];
    return scale?.has(value.replace("!important", "").trim()) ? [] : [all];
  });
}

const OFF_SCALE_CLASSES: readonly RegExp[] = [
  /^-?z-[\d[(]/,
  /^text-(?:base|\dxl|\[(?!1em\]|#|color))/,
  new RegExp(String.raw`^text-\(length:(?!(?:${BASES.join("|")})\))`),
  /^font-(?:\[\d|thin|extralight|light|extrabold|black)/,
  /^rounded(?:-[trblse]{1,2})?(?:$|-[[(]|-\d?xl)/,
];

const VARIANTS = /^(?:(?:[^:[(]|\[\S*?\]|\(\S*?\))+:)+/;

const offScaleClasses = (text: string): string[] =>
  text.split(/\s+/).filter((word) => {
    const name = word.replace(VARIANTS, "").replace(/!$/, "");
    return OFF_SCALE_CLASSES.some((pattern) => pattern.test(name));
  });

export function offScaleInCss(css: string): string[] {
  const rules = css.replace(/\/\*.*?\*\/|@font-face \{.*?\}/gs, "");
  const applied = [...rules.matchAll(/@apply ([^;]*)/g)].flatMap(([, classes = ""]) =>
    offScaleClasses(classes),
  );
  return [...offScaleDeclarations(rules), ...applied];
}

const STYLE_KEY = /^(?:font|fontSize|fontWeight|borderRadius|zIndex)$/;

/** Checks class names and styles. A size that the code computes for a layout is exempt. */
export function offScaleInCode(file: string, source: string): string[] {
  const found: string[] = [];
  walk(parseAst(source, { lang: file.endsWith("x") ? "tsx" : "ts" }), ({ type, key, value, start, end }) => {
    if (type === "Literal" && typeof value === "string")
      found.push(...offScaleClasses(value), ...offScaleDeclarations(value));
    if (type === "TemplateElement") {
      const text = source.slice(start, Number(end)).replace(/^[`}]|`$|\S*\$\{$/g, "");
      found.push(...offScaleClasses(text), ...offScaleDeclarations(text));
    }
    const name = type === "Property" && isNode(key) ? String(key["name"]) : "";
    if (STYLE_KEY.test(name) && isNode(value) && typeof value["value"] === "string")
      found.push(...offScaleDeclarations(`${name.replace(/[A-Z]/, "-$&").toLowerCase()}: ${value["value"]}`));
  });
  return found;
}
