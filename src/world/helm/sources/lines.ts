/** A template's actions, and the lines of its result. */
import { rangesIn } from "../../kit/api";
import { tokenize, type Reads } from "../../kit/kubectl";
import type { ResultLine, TemplateAction } from "../../kit/shared";
import type { Output } from "./trace";

/** Of one line. A loop can write any number, and the page draws each. */
const MAX_PARTS = 200;

export interface TemplateLines {
  readonly actions: readonly TemplateAction[];
  /** Produces the lines on demand, since a result can have millions. */
  result(outputs: readonly Output[]): Iterable<ResultLine>;
}

/** The offsets of each `{{ … }}`. A text that cannot be split into tokens has none. */
function actionOffsets(text: string): readonly (readonly [from: number, to: number])[] {
  const tokens = tokenize(text);
  if (tokens.at(-1)?.type === "error") return [];
  const closing = tokens.filter(({ type }) => type === "close");
  return tokens.filter(({ type }) => type === "open").map(({ at }, i) => [at, (closing[i]?.at ?? at) + 2]);
}

/**
 * @param readsAt the values of the action at an offset
 * @param named the paths under which values are shown
 */
export function templateLines(
  text: string,
  readsAt: (start: number) => Reads,
  named: (reads: Reads) => readonly string[],
): TemplateLines {
  const rangeAt = rangesIn(text);
  const offsets = actionOffsets(text);
  const indexAt = new Map(offsets.map(([from], i) => [from, i]));
  return {
    actions: offsets.map(([start, end]) => {
      const { line, column, endColumn } = rangeAt(start, end);
      return { line, from: column, to: endColumn, values: named(readsAt(start)) };
    }),
    *result(outputs) {
      let open = new OpenLine();
      for (const { start, isAction, text: written, reads } of outputs) {
        const action = isAction ? indexAt.get(start) : undefined;
        const part = action === undefined ? undefined : { action, values: named(reads) };
        let { line } = rangeAt(start);
        for (const [, piece = "", ending] of written.matchAll(/([^\n]*)(\n|$)/g)) {
          // An action that writes nothing is a part too: it shows where a value is missing.
          if (piece !== "" || (written === "" && !open.isBlank)) open.add(piece, line, part);
          if (ending === "") break;
          yield open.close(line);
          open = new OpenLine();
          if (!isAction) line++;
        }
      }
      if (open.text !== "") yield open.close(rangeAt(outputs.at(-1)?.start ?? 0).line);
    },
  };
}

type Part = ResultLine["parts"][number];

/** A line of the result belongs to the template's line that wrote its first visible character. */
class OpenLine {
  text = "";
  #line: number | undefined;
  readonly #parts: Part[] = [];

  get isBlank(): boolean {
    return this.#line === undefined;
  }

  add(piece: string, line: number, part: Omit<Part, "from" | "to"> | undefined): void {
    const visible = piece.trim();
    const from = this.text.length + piece.indexOf(visible);
    if (visible !== "") this.#line ??= line;
    if (part !== undefined && (visible !== "" || piece === "") && this.#parts.length < MAX_PARTS)
      this.#parts.push({ from, to: from + visible.length, ...part });
    this.text += piece;
  }

  close(line: number): ResultLine {
    return { text: this.text.replace(/\r$/, ""), line: this.#line ?? line, parts: this.#parts };
  }
}
