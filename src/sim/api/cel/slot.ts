import { Lazy } from "../../../shared/lazy";
import type { Result } from "../../../shared/result";
import type { Schema } from "../custom/schema";
import type { FieldError } from "../field-error";

/** What reads expressions: few objects have any. */
export interface Cel {
  /** Why an expression makes no sense where only these names are known. */
  problem(text: string, names: readonly string[]): string | undefined;
  value(text: string, scope: (name: string) => unknown): Result<unknown, string>;
  /** Validates an object against a schema's rules; `old` is its previous version. */
  ruleErrors(object: unknown, old: unknown, schema: Schema): FieldError[];
  /** What is wrong with the rules themselves; `field`: where the schema stands. */
  schemaRuleProblems(schema: Schema, field: string): FieldError[];
}

export const cel = new Lazy<Cel>("what reads CEL");
