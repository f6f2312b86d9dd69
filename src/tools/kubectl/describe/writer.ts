import { compareCodePoints } from "../../../shared/text/compare";
import { escapeTerminal } from "../print/escaped";
import { Tabwriter } from "../print/tabwriter";

/** Writes indented text with tab-aligned columns (kubectl `pkg/describe/interface.go` PrefixWriter). */
export class Writer {
  readonly #columns = new Tabwriter({ minWidth: 0, padding: 2, remember: false });
  #text = "";
  #done = "";

  /** Writes text, indenting its first line by two spaces per level. */
  write(level: number, text: string): void {
    this.#text += "  ".repeat(level) + escapeTerminal(text);
  }

  line(level: number, text: string): void {
    this.write(level, `${text}\n`);
  }

  /** Ends the current block, so that later lines are aligned independently. */
  flush(): void {
    this.#columns.write(this.#text);
    this.#done += this.#columns.flush();
    this.#text = "";
  }

  /** The output so far, without aligning pending tabs. */
  get raw(): string {
    return this.#done + this.#text;
  }

  toString(): string {
    this.flush();
    return this.#done;
  }
}

/** Writes a title followed by one value per line, aligned in a column. */
export function pairs(w: Writer, title: string, values: readonly string[]): void {
  w.write(0, `${title}:\t`);
  if (values.length === 0) {
    w.line(0, "<none>");
    return;
  }
  values.forEach((value, i) => w.line(0, i === 0 ? value : `\t${value}`));
}

/** Returns a map's keys in Go string order. */
export function sortedKeys(map: Readonly<Record<string, unknown>> | undefined): string[] {
  return Object.keys(map ?? {}).sort(compareCodePoints);
}

export function labels(w: Writer, title: string, map: Readonly<Record<string, string>> | undefined): void {
  pairs(
    w,
    title,
    sortedKeys(map).map((key) => `${key}=${map?.[key]}`),
  );
}

/** Annotations omitted from the output. */
const HIDDEN_ANNOTATIONS = new Set(["kubectl.kubernetes.io/last-applied-configuration"]);
export const LONG_ANNOTATION = 140;

export function annotations(
  w: Writer,
  title: string,
  map: Readonly<Record<string, string>> | undefined,
): void {
  w.write(0, `${title}:\t`);
  const keys = sortedKeys(map).filter((key) => !HIDDEN_ANNOTATIONS.has(key));
  if (keys.length === 0) {
    w.line(0, "<none>");
    return;
  }
  keys.forEach((key, i) => {
    if (i > 0) w.write(0, "\t");
    const value = (map?.[key] ?? "").replace(/\n$/, "");
    if (value.length + key.length + 2 <= LONG_ANNOTATION && !value.includes("\n")) {
      w.line(0, `${key}: ${value}`);
      return;
    }
    w.line(0, `${key}:`);
    for (const part of value.split("\n")) w.line(0, `\t  ${shorten(part, LONG_ANNOTATION - 2)}`);
  });
}

export function shorten(text: string, length: number): string {
  return text.length > length ? `${text.slice(0, length)}...` : text;
}

/** Formats labels on one line, or `<none>` if there are none (apimachinery `labels.FormatLabels`). */
export function inlineLabels(map: Readonly<Record<string, string>> | undefined): string {
  const text = sortedKeys(map)
    .map((key) => `${key}=${map?.[key]}`)
    .join(",");
  return text === "" ? "<none>" : text;
}

/** Formats a list like Go: `[a b]`. */
export function goList(values: readonly unknown[] | undefined): string {
  return `[${(values ?? []).join(" ")}]`;
}

export function bool(value: boolean | undefined): string {
  return value === undefined ? "<unset>" : value ? "True" : "False";
}
