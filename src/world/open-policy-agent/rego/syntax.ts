/** The syntax tree of a Rego module (openpolicyagent.org, "Policy Language"). */

export type Term =
  | { readonly kind: "value"; readonly value: string | number | boolean | null }
  | { readonly kind: "name"; readonly name: string }
  | { readonly kind: "part"; readonly of: Term; readonly at: Term }
  | { readonly kind: "call"; readonly name: string; readonly args: readonly Term[] }
  | { readonly kind: "pair"; readonly sign: string; readonly left: Term; readonly right: Term }
  | { readonly kind: "array" | "set"; readonly items: readonly Term[] }
  | { readonly kind: "object"; readonly entries: readonly (readonly [key: Term, value: Term])[] }
  /** A comprehension: what it makes of each way in which its body holds. */
  | {
      readonly kind: "each";
      readonly makes: "array" | "set" | "object";
      readonly key?: Term;
      readonly value: Term;
      readonly body: Body;
    };

/** One of the things that have to hold. */
export type Line =
  | { readonly kind: "holds" | "not"; readonly term: Term }
  /** Declares local variables that shadow outer ones. */
  | { readonly kind: "some"; readonly names: readonly string[] }
  | {
      readonly kind: "every";
      readonly key: Term | undefined;
      readonly value: Term;
      readonly of: Term;
      readonly body: Body;
    };

export type Body = readonly Line[];

/** One way in which a rule can hold. */
export interface Rule {
  readonly name: string;
  /** Of a function. */
  readonly params?: readonly Term[];
  /** Of a rule that collects: each key that it finds. */
  readonly key?: Term;
  readonly value?: Term;
  readonly body: Body;
  readonly isDefault: boolean;
  /** What is tried when this one does not hold. */
  readonly otherwise?: Rule;
}

export interface Module {
  /** `lib.exempt_container` */
  readonly name: string;
  /** What short names stand for. */
  readonly imports: ReadonlyMap<string, string>;
  readonly rules: ReadonlyMap<string, readonly Rule[]>;
}

/** A fault in a text; `row` counts from 1. */
export class RegoSyntaxError extends Error {
  readonly row: number;

  constructor(message: string, row: number) {
    super(message);
    this.row = row;
  }
}

/** `data.lib.rule` in its parts; undefined: there is more to it than names. */
export function pathOf(term: Term): readonly string[] | undefined {
  if (term.kind === "name") return [term.name];
  if (term.kind !== "part" || term.at.kind !== "value" || typeof term.at.value !== "string") return undefined;
  const before = pathOf(term.of);
  return before && [...before, term.at.value];
}
