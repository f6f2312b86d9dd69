import { parseSync, Visitor } from "vite";
import { expect, it } from "vitest";
import { FILES, isProduct, placeOf, textOf } from "./source-files";

const CODE_ELEMENT = /^(?:pre|kbd|samp)$/;
/** Translators skip the text of these. */
const SKIPPED_ELEMENT = /^(?:code|input|textarea)$/;
const MONOSPACE_CLASS = /^className=.*["` ]mono["` ]/s;

/** Finds the HTML elements with monospace text that lack a `translate` attribute. */
function translatableCode(file: string, source: string): string[] {
  const places: string[] = [];
  new Visitor({
    JSXOpeningElement({ name, attributes, start }) {
      if (name.type !== "JSXIdentifier" || !/^[a-z]/.test(name.name) || SKIPPED_ELEMENT.test(name.name))
        return;
      const written = attributes.map((attribute) => source.slice(attribute.start, attribute.end));
      const isCode = CODE_ELEMENT.test(name.name) || written.some((one) => MONOSPACE_CLASS.test(one));
      if (isCode && !written.some((one) => one.startsWith("translate=")))
        places.push(placeOf(file, source, start));
    },
  }).visit(parseSync(file, source).program);
  return places;
}

it('gives names, commands and code translate="no"', () => {
  const files = FILES.filter((file) => isProduct(file) && file.endsWith(".tsx"));
  expect(files.flatMap((file) => translatableCode(file, textOf(file)))).toEqual([]);
});

it.each([
  ["<pre>{yaml}</pre>", 1],
  ['<b className={clsx("mono truncate", more)}>{name}</b>', 1],
  ['<b translate="no" className="mono">{name}</b>', 0],
  ['<code className="mono">{line}</code>', 0],
])("counts the translatable code in %s", (source, count) => {
  expect(translatableCode("sample.tsx", source)).toHaveLength(count);
});
