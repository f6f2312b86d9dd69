/** Schema patterns, which use Go's regular expression syntax. */
import { compileExpression, ExpressionError, type Expression } from "../../../shared/text/expression";
import { memoize } from "../../../shared/data/memoize";

/** Returns the compiled pattern or its syntax error. */
export const patternOf: (text: string) => Expression | ExpressionError = memoize(512, read);

function read(text: string): Expression | ExpressionError {
  try {
    return compileExpression(text);
  } catch (e) {
    if (e instanceof ExpressionError) return e;
    throw e;
  }
}
