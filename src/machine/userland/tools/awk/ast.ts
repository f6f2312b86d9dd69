import type { Value } from "./values";

/** An assignable expression (lvalue). */
export type Place =
  | { readonly t: "variable"; readonly name: string }
  | { readonly t: "field"; readonly of: Expression }
  | { readonly t: "item"; readonly name: string; readonly keys: readonly Expression[] };

export type Expression =
  | Place
  | { readonly t: "value"; readonly value: Value }
  | { readonly t: "pattern"; readonly source: string }
  | { readonly t: "binary"; readonly op: string; readonly left: Expression; readonly right: Expression }
  | { readonly t: "unary"; readonly op: string; readonly of: Expression }
  | { readonly t: "change"; readonly place: Place; readonly by: number; readonly before: boolean }
  | { readonly t: "assign"; readonly place: Place; readonly op: string; readonly value: Expression }
  | { readonly t: "choice"; readonly test: Expression; readonly yes: Expression; readonly no: Expression }
  | { readonly t: "in"; readonly keys: readonly Expression[]; readonly name: string }
  | { readonly t: "call"; readonly name: string; readonly args: readonly Expression[] }
  /** Reads a line from the main input, a file (`<`) or a command (`|`). */
  | {
      readonly t: "getline";
      readonly into: Place | undefined;
      readonly from: "" | "<" | "|";
      readonly name: Expression | undefined;
    };

/** An output redirection. */
export interface Target {
  readonly kind: ">" | ">>" | "|";
  readonly name: Expression;
}

export type Statement =
  | { readonly t: "expression"; readonly of: Expression }
  | {
      readonly t: "print";
      readonly args: readonly Expression[];
      readonly formatted: boolean;
      readonly to: Target | undefined;
    }
  | { readonly t: "block"; readonly body: readonly Statement[] }
  | {
      readonly t: "if";
      readonly test: Expression;
      readonly yes: Statement;
      readonly no: Statement | undefined;
    }
  | {
      readonly t: "loop";
      readonly start: Statement | undefined;
      readonly test: Expression | undefined;
      readonly step: Statement | undefined;
      readonly body: Statement;
      /** True for `do … while`. */
      readonly bodyFirst: boolean;
    }
  | { readonly t: "each"; readonly variable: string; readonly list: string; readonly body: Statement }
  | { readonly t: "delete"; readonly name: string; readonly keys: readonly Expression[] }
  | { readonly t: "leave"; readonly how: "next" | "break" | "continue" }
  | { readonly t: "exit" | "return"; readonly value: Expression | undefined };

export interface Rule {
  readonly when: "BEGIN" | "END" | Expression | readonly [Expression, Expression] | undefined;
  /** If undefined, the default action prints the record. */
  readonly body: Statement | undefined;
}

export interface AwkFunction {
  readonly params: readonly string[];
  readonly body: Statement;
}

export interface Program {
  readonly rules: readonly Rule[];
  readonly functions: ReadonlyMap<string, AwkFunction>;
}
