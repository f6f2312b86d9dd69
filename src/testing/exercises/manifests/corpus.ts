/** Collects the manifests that the exercises, lessons, lectures and labs write or download, one document each. */
import sites from "virtual:sites";
import { splitDocuments } from "../../../kubernetes/api/text/yaml";
import { compareText } from "../../../shared/text/compare";

export interface Manifest {
  /** The file that holds it. */
  readonly origin: string;
  readonly text: string;
}

const SOURCES = import.meta.glob<string>(
  ["../**/*.txt", "../../../world/**/*.txt", "../../../app/lessons/**/*.md", "!**/de/**"],
  {
    query: "?raw",
    import: "default",
    eager: true,
  },
);

/** A here-document, which may be indented as a whole, a fenced block of YAML, or a lab's file or solution. */
const BLOCK =
  /<<-?\s*["']?(\w+)[^\n]*\n([^]*?)\n( *)\1$|^( *)```(?:ya?ml|file |solution )[^\n]*\n([^]*?)\n *```/gm;

/** The argument of `echo` or `printf`. */
const PRINTED = /\b(?:echo|printf) '([^']*apiVersion[^']*)'/g;

function textsIn(source: string): string[] {
  const blocks = [...source.matchAll(BLOCK)].map(([, , here, hereIndent, fenceIndent, fenced]) => {
    const indent = hereIndent ?? fenceIndent ?? "";
    const lines = (here ?? fenced ?? "")
      .split("\n")
      .map((line) => line.slice(line.startsWith(indent) ? indent.length : 0));
    return `${lines.join("\n")}\n`;
  });
  return [...blocks, ...[...source.matchAll(PRINTED)].map(([, text = ""]) => text.replaceAll("\\n", "\n"))];
}

export const isDefinition = ({ text }: Manifest): boolean => /^kind: CustomResourceDefinition$/m.test(text);

/** In the order of their files, without repetitions. */
export function allManifests(): readonly Manifest[] {
  const files = [
    ...Object.entries(SOURCES).map(([origin, source]) => [origin, textsIn(source)] as const),
    ...Object.entries(sites).flatMap(([url, text]) =>
      /\.(?:ya?ml|json)$/.test(url) ? [[url, [text]] as const] : [],
    ),
  ];
  const byText = new Map<string, Manifest>();
  for (const [origin, texts] of files.sort(([a], [b]) => compareText(a, b)))
    for (const text of texts.flatMap(splitDocuments))
      if (/"?(?:kind|apiVersion)"?:/.test(text) && !byText.has(text)) byText.set(text, { origin, text });
  return [...byText.values()];
}
