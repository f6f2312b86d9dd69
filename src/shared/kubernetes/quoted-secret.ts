import { HIDDEN } from "../secrets/spans";

/** The API server quotes a patch that it cannot decode, and a value of the wrong type. */
export const withoutQuotedValues = (message: string): string =>
  message
    .replace(/(patch: Invalid value: )".*"/s, `$1"${HIDDEN}"`)
    .replace(/(\{Value:).*\}/s, `$1${HIDDEN}}`);
