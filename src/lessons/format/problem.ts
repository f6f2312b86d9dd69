/** What is wrong in a lesson's file, told so that whoever wrote it can mend it. The page has the words for each key. */
import type { Takes } from "./properties";

export interface Problems {
  /** The file does not begin with `---`, or the lines between are no YAML: `said`. */
  readonly "no-front-matter": { readonly said: string };
  readonly "other-format": { readonly format: string };
  readonly "missing-field": { readonly field: string };
  readonly "wrong-field": { readonly field: string; readonly takes: string };
  /** `near`: what may have been meant; "" when that is not to be guessed. `known`: all that there are. */
  readonly "unknown-field": { readonly field: string; readonly near: string; readonly known: string };
  readonly "unknown-block": { readonly block: string; readonly near: string; readonly known: string };
  readonly "open-block": { readonly block: string };
  readonly "second-block": { readonly block: string };
  readonly "no-answers": object;
  /** Of several answers exactly one is right. */
  readonly "right-answers": { readonly count: number };
  readonly "same-answer": { readonly text: string };
  readonly "no-condition": { readonly text: string };
  readonly "wrong-condition": { readonly text: string; readonly at: string; readonly near: string };
  readonly "unknown-property": {
    readonly text: string;
    readonly property: string;
    readonly near: string;
    readonly known: string;
  };
  /** The left side is never that; `takes` is what it can be, or that it knows no more and less. */
  readonly "wrong-value": {
    readonly text: string;
    readonly value: string;
    readonly takes: Takes | "no order";
  };
  readonly "unknown-move": { readonly text: string; readonly near: string };
  readonly "wrong-wait": { readonly text: string };
  /** An incident is one step, with checks. */
  readonly "incident-shape": object;
  readonly "no-steps": object;
  /** In characters. */
  readonly "long-file": { readonly length: number; readonly most: number };
  readonly "long-text": { readonly length: number; readonly most: number };
}

export type Problem = {
  [K in keyof Problems]: { readonly line: number; readonly key: K; readonly values: Problems[K] };
}[keyof Problems];

/** Gathers what is wrong, so that one look at a file finds all of it. */
export class Findings {
  readonly problems: Problem[] = [];

  add<K extends keyof Problems>(line: number, key: K, values: Problems[K]): undefined {
    this.problems.push({ line, key, values } as Problem);
    return undefined;
  }
}
