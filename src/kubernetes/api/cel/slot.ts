import { Lazy } from "../../../shared/lazy";
import type { Result } from "../../../shared/result";
import type { Schema } from "../custom/schema";
import type { FieldError } from "../field-error";

/** The CEL implementation. Loaded lazily, because few objects use CEL. */
export interface Cel {
  /** Returns the compile error of an expression with these declared variables. */
  problem(text: string, names: readonly string[]): string | undefined;
  value(text: string, scope: (name: string) => unknown): Result<unknown, string>;
  /** Validates an object against a schema's rules; `old` is its previous version. */
  ruleErrors(object: unknown, old: unknown, schema: Schema): FieldError[];
  /** Validates the rules themselves. `field` is the schema's path. */
  schemaRuleProblems(schema: Schema, field: string): FieldError[];
}

export const cel = new Lazy<Cel>("the CEL interpreter");
