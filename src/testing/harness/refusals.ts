import { expect, it } from "vitest";
import type { ApiObject } from "../../kubernetes/api/types";
import { createErrors } from "./kinds";

/** Tests that each object fails validation with exactly these errors, in order, matched by prefix. */
export function refuses(
  rows: readonly (readonly [what: string, object: ApiObject, ...errors: string[]])[],
): void {
  it.each(rows.map(([what, object, ...errors]) => ({ what, object, errors })))(
    "rejects $what",
    ({ object, errors }) => {
      const found = createErrors(object);
      expect(found.map((error, i) => error.slice(0, errors[i]?.length))).toEqual(errors);
    },
  );
}
