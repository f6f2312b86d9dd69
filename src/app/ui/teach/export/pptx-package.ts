/** Corrects the defects of PptxGenJS's packages, most of which make PowerPoint offer a repair. */
import { strFromU8, strToU8, unzipSync, zipSync } from "fflate";

type Parts = Map<string, Uint8Array>;

/** In inches. */
export type Placement = Readonly<Record<"x" | "y" | "w" | "h", number>>;

const EMU_PER_INCH = 914_400;
const CONTENT_TYPES = "[Content_Types].xml";

function edit(parts: Parts, name: string, change: (xml: string) => string): void {
  const part = parts.get(name);
  if (part) parts.set(name, strToU8(change(strFromU8(part))));
}

/** The library repeats a paragraph's properties before each run, but the schema allows them only as its first child. */
const dropRepeatedProperties = (xml: string): string =>
  xml.replaceAll(/(<\/a:r>)<a:pPr\b[^>]*?(?:\/>|>.*?<\/a:pPr>)/gs, "$1");

/** The library declares a slide master for each slide but writes one, and declares the invalid type `image/jpg`. */
function dropUnusedTypes(xml: string, names: readonly string[]): string {
  return xml
    .replaceAll(/<Override PartName="\/([^"]+)"[^>]*>/g, (tag, part: string) =>
      names.includes(part) ? tag : "",
    )
    .replaceAll(/<Default Extension="([^"]+)"[^>]*>/g, (tag, extension: string) =>
      names.some((name) => name.endsWith(`.${extension}`)) ? tag : "",
    );
}

/** In PowerPoint's own files, each master has its own theme. The library shares one with the notes master. */
function addNotesTheme(parts: Parts): void {
  const theme = parts.get("ppt/theme/theme1.xml");
  if (!theme) return;
  const toCopy = (xml: string): string => xml.replace("theme1.xml", "theme2.xml");
  parts.set("ppt/theme/theme2.xml", theme);
  edit(parts, "ppt/notesMasters/_rels/notesMaster1.xml.rels", toCopy);
  edit(parts, CONTENT_TYPES, (xml) =>
    xml.replace(/<Override PartName="\/ppt\/theme\/theme1\.xml"[^>]*>/, (tag) => tag + toCopy(tag)),
  );
}

/** The library puts each placeholder where the layout has it, even if a label needs some of that space. */
function movePlaceholders(xml: string, placements: readonly Placement[]): string {
  const remaining = [...placements];
  return xml.replaceAll(/(<p:ph\b.*?)<a:off [^>]*>\s*<a:ext [^>]*>/gs, (shape, start: string) => {
    const to = remaining.shift();
    if (!to) return shape;
    const [x, y, w, h] = [to.x, to.y, to.w, to.h].map((inches) => Math.round(inches * EMU_PER_INCH));
    return `${start}<a:off x="${x}" y="${y}"/><a:ext cx="${w}" cy="${h}"/>`;
  });
}

/** The library gives a table an id that another shape may have. */
function renumberShapes(xml: string): string {
  let id = 0;
  return xml.replaceAll(/<p:cNvPr id="\d+"/g, () => `<p:cNvPr id="${++id}"`);
}

/** The library marks notes and layouts as en-US, whatever the language of the runs. */
function markLanguage(xml: string, lang: string): string {
  const { language, region } = new Intl.Locale(lang).maximize();
  return xml.replaceAll(/(<a:\w+[^<>]* lang=")en-US/g, `$1${language}-${region}`);
}

/** @param placements for each slide, those of its placeholders in order */
export function repairPackage(
  zip: Uint8Array,
  placements: readonly (readonly Placement[])[],
  lang: string,
): Uint8Array<ArrayBuffer> {
  // Folders are not parts.
  const parts: Parts = new Map(Object.entries(unzipSync(zip, { filter: ({ name }) => !name.endsWith("/") })));
  addNotesTheme(parts);
  for (const [at, ofSlide] of placements.entries())
    edit(parts, `ppt/slides/slide${at + 1}.xml`, (xml) => renumberShapes(movePlaceholders(xml, ofSlide)));
  const names = [...parts.keys()];
  edit(parts, CONTENT_TYPES, (xml) => dropUnusedTypes(xml, names));
  for (const name of names)
    if (name.endsWith(".xml")) edit(parts, name, (xml) => markLanguage(dropRepeatedProperties(xml), lang));
  // The pictures, which are nearly all of the file, are already compressed.
  return zipSync(Object.fromEntries(parts), { level: 0 });
}
