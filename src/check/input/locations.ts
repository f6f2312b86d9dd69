/** Where each object was written. */
import { idOf, objectsIn, PIPED, type Manifest } from "./manifests";

export interface Location {
  readonly file: string;
  /** From 1. Helm does not say in which line of a template an object begins. */
  readonly line?: number;
}

/** Where each object of a document begins: at its item of a list, or else where the document does. */
function startsIn(lines: readonly string[], count: number): readonly number[] {
  const [item] = lines.flatMap((line) => /^(?: *- | +\{)/.exec(line)?.[0] ?? []);
  const items = lines.flatMap((line, i) => (item !== undefined && line.startsWith(item) ? [i] : []));
  const top = lines.findIndex((line) => !/^(?:---)?\s*(?:#|$)/.test(line));
  return count > 1 && items.length === count ? items : Array.from({ length: count }, () => top);
}

/** @returns by the ids of the objects; of a pipe only those whose template Helm names */
export function locationsOf(manifests: readonly Manifest[]): ReadonlyMap<string, Location> {
  const found = new Map<string, Location>();
  for (const { place, text } of manifests) {
    let first = 1;
    for (const document of text.split(/^(?=---(?:\s|$))/m)) {
      const lines = document.split("\n");
      const [, template] = /^# Source: (.*\S)/m.exec(document) ?? [];
      const objects = objectsIn([{ place, text: document }]);
      const starts = startsIn(lines, objects.length);
      for (const [i, object] of objects.entries()) {
        if (place !== PIPED) found.set(idOf(object), { file: place, line: first + (starts[i] ?? 0) });
        else if (template !== undefined) found.set(idOf(object), { file: template });
      }
      first += lines.length - 1;
    }
  }
  return found;
}
