/** Where each object was written. */
import { LineCounter, isMap, isSeq, parseAllDocuments } from "yaml";
import { idOf, objectsIn, PIPED, type Manifest } from "./manifests";

export interface Location {
  readonly file: string;
  /** From 1. Helm does not say in which line of a template an object begins. */
  readonly line?: number;
}

/** @returns by the ids of the objects; of a pipe only those whose template Helm names */
export function locationsOf(manifests: readonly Manifest[]): ReadonlyMap<string, Location> {
  const found = new Map<string, Location>();
  for (const { place, text } of manifests) {
    const lineCounter = new LineCounter();
    let from = 0;
    for (const { contents, range } of parseAllDocuments(text, { lineCounter })) {
      const own = text.slice(from, range[2]);
      from = range[2];
      const [, template] = /^# Source: (.*\S)/m.exec(own) ?? [];
      const items = isMap(contents) ? contents.get("items") : undefined;
      for (const [i, object] of objectsIn([{ place, text: own }]).entries()) {
        const item = isSeq(items) ? items.items[i] : undefined;
        const { line } = lineCounter.linePos((isMap(item) ? item : contents)?.range?.[0] ?? 0);
        if (place !== PIPED) found.set(idOf(object), { file: place, line });
        else if (template !== undefined) found.set(idOf(object), { file: template });
      }
    }
  }
  return found;
}
