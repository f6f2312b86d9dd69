/** Errors in a lesson or a deck, with the details that its author needs. The UI has a message for each key. */
import type { PropertyType } from "./properties";

export interface Problems {
  /** The file does not start with `---`, or the YAML is invalid; `said` is the parser's error. */
  readonly "no-front-matter": { readonly said: string };
  readonly "other-format": { readonly format: string };
  readonly "missing-field": { readonly field: string };
  readonly "wrong-field": { readonly field: string; readonly takes: string; readonly near?: string };
  /** `near` is a suggestion, or "" if there is none. `known` lists all valid names. */
  readonly "unknown-field": { readonly field: string; readonly near: string; readonly known: string };
  readonly "unknown-block": { readonly block: string; readonly near: string; readonly known: string };
  readonly "open-block": { readonly block: string };
  readonly "indented-fence": { readonly block: string };
  readonly "second-block": { readonly block: string };
  readonly "no-answers": object;
  /** The block is no YAML mapping; `said` is the parser's error, or the value. */
  readonly "cluster-shape": { readonly said: string };
  readonly "follow-up-shape": object;
  /** Exactly one answer must be correct. */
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
  /** A type mismatch. `takes` is the left side's type, or "no order" if it cannot be ordered. */
  readonly "wrong-value": {
    readonly text: string;
    readonly value: string;
    readonly takes: PropertyType | "no order";
  };
  readonly "unknown-move": { readonly text: string; readonly near: string };
  readonly "unknown-target": { readonly text: string; readonly near: string; readonly known: string };
  readonly "unknown-evidence": { readonly text: string; readonly near: string; readonly known: string };
  readonly "mark-without-command": object;
  readonly "not-read-only": { readonly text: string; readonly known: string };
  readonly "wrong-wait": { readonly text: string };
  readonly "earlier-output": { readonly text: string };
  readonly "timed-wait": { readonly word: string };
  readonly "timed-mistake": { readonly word: string };
  /** A condition that does not end a list item. */
  readonly "check-shape": object;
  readonly "open-here-document": { readonly word: string };
  /** An incident is one step, with checks. */
  readonly "incident-shape": object;
  readonly "no-steps": object;
  // Only in labs.
  readonly "lab-title": { readonly max: number };
  readonly "chart-name": object;
  readonly "no-tasks": object;
  readonly "task-id": { readonly id: string };
  readonly "task-id-twice": { readonly id: string };
  readonly "no-test": object;
  readonly "no-expectation": object;
  readonly "second-apply": object;
  readonly "few-workers": { readonly least: number };
  readonly "not-in-test": { readonly text: string; readonly word: string };
  readonly "unknown-placeholder": { readonly name: string; readonly near: string };
  readonly "long-test": { readonly minutes: number };
  readonly "block-twice": { readonly block: string };
  readonly "misplaced-block": { readonly block: string; readonly belongsInTask: boolean };
  readonly "file-name": { readonly block: string; readonly name: string };
  // Only in incidents and their catalogs.
  readonly "cause-line": { readonly text: string };
  readonly "no-faults": object;
  readonly "fault-id": { readonly id: string };
  readonly "fault-id-twice": { readonly id: string };
  readonly "missing-block": { readonly block: string };
  readonly "belongs-to-fault": { readonly block: string };
  readonly "vary-line": { readonly most: number };
  readonly "clue-shape": object;
  readonly "belongs-to-application": { readonly block: string };
  readonly "application-name": { readonly name: string };
  readonly "unknown-application": { readonly name: string };
  readonly "change-shape": object;
  readonly "chain-link": object;
  readonly "chain-length": { readonly least: number; readonly most: number };
  readonly "pair-line": object;
  readonly "unknown-fault": { readonly id: string; readonly near: string };
  readonly "pair-name": { readonly name: string };
  readonly "fault-is-last": { readonly id: string };
  readonly "only-in-lab": { readonly text: string };
  // Only in decks.
  readonly "no-heading": object;
  readonly "repeated-block": { readonly block: string };
  readonly "beside-session": { readonly block: string };
  readonly "no-previous": object;
  readonly "no-such-slide": { readonly title: string };
  readonly "broken-previous": { readonly title: string };
  readonly "second-front-matter": object;
  readonly "long-chain": { readonly most: number };
  readonly "unknown-instant": { readonly text: string; readonly near: string };
  readonly "unknown-option": { readonly text: string; readonly near: string; readonly known: string };
  readonly "misplaced-step": { readonly kind: "start" | "captions" };
  readonly "command-in-step": { readonly text: string };
  readonly "second-code": object;
  readonly "too-many": {
    readonly what:
      | "slides"
      | "steps"
      | "answers"
      | "objects"
      | "days"
      | "tasks"
      | "faults"
      | "variants"
      | "values"
      | "changes"
      | "pairs"
      | "applications";
    readonly most: number;
  };
  /** Lengths are in characters. */
  readonly "long-file": { readonly length: number; readonly most: number };
  readonly "long-text": { readonly length: number; readonly most: number };
}

export type Problem = {
  [K in keyof Problems]: { readonly line: number; readonly key: K; readonly values: Problems[K] };
}[keyof Problems] & {
  /** The rest has been parsed as its author means it, so a stored or linked lesson or slide can play. */
  readonly isPlayable?: true;
};

export const preventsPlaying = (problems: readonly Problem[]): boolean =>
  problems.some(({ isPlayable }) => !isPlayable);

/** True if a lab or a catalog opens in spite of these problems. */
export const areOnlyLongTexts = (problems: readonly Problem[]): boolean =>
  problems.every(({ key, isPlayable }) => isPlayable && key === "long-text");

/** Collects problems, so that one pass reports them all. */
export class ProblemCollector {
  readonly problems: Problem[] = [];

  add<K extends keyof Problems>(line: number, key: K, values: Problems[K]): undefined {
    this.problems.push({ line, key, values } as Problem);
    return undefined;
  }

  addPlayable<K extends keyof Problems>(line: number, key: K, values: Problems[K]): void {
    this.problems.push({ line, key, values, isPlayable: true } as Problem);
  }
}
