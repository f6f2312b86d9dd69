/** The syntax tree of a Rego module (openpolicyagent.org, "Policy Language"). */

export type Term =
  | { readonly kind: "value"; readonly value: string | number | boolean | null }
  | { readonly kind: "name"; readonly name: string }
  | { readonly kind: "part"; readonly of: Term; readonly at: Term }
  | { readonly kind: "call"; readonly name: string; readonly args: readonly Term[] }
  | { readonly kind: "pair"; readonly sign: string; readonly left: Term; readonly right: Term }
  | { readonly kind: "array" | "set"; readonly items: readonly Term[] }
  | { readonly kind: "object"; readonly entries: readonly (readonly [key: Term, value: Term])[] }
  /** A comprehension, which produces one element per solution of its body. */
  | {
      readonly kind: "each";
      readonly makes: "array" | "set" | "object";
      readonly key?: Term;
      readonly value: Term;
      readonly body: Body;
    };

/** An expression in a rule body. */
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

/** One definition of a rule. */
export interface Rule {
  readonly name: string;
  /** Set for functions. */
  readonly params?: readonly Term[];
  /** The key of a partial set or object rule. */
  readonly key?: Term;
  readonly value?: Term;
  readonly body: Body;
  readonly isDefault: boolean;
  /** The `else` branch. */
  readonly otherwise?: Rule;
}

export interface Module {
  /** `lib.exempt_container` */
  readonly name: string;
  /** Import paths by alias. */
  readonly imports: ReadonlyMap<string, string>;
  readonly rules: ReadonlyMap<string, readonly Rule[]>;
}

/** A syntax error. `row` is 1-based. */
export class RegoSyntaxError extends Error {
  readonly row: number;

  constructor(message: string, row: number) {
    super(message);
    this.row = row;
  }
}

/** Splits a reference such as `data.lib.rule`. Returns undefined if it is not a static path. */
export function pathOf(term: Term): readonly string[] | undefined {
  if (term.kind === "name") return [term.name];
  if (term.kind !== "part" || term.at.kind !== "value" || typeof term.at.value !== "string") return undefined;
  const before = pathOf(term.of);
  return before && [...before, term.at.value];
}
