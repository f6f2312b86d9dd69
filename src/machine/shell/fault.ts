import type { ScriptError } from "./script";

/** Signals invalid or incomplete input in the lexer and parser. It is always caught by `parseScript`. */
export class ScriptFault extends Error {
  readonly error: ScriptError;

  constructor(error: ScriptError) {
    super(error.message);
    this.error = error;
  }
}

export const INCOMPLETE: ScriptError = {
  incomplete: true,
  message: "syntax error: unexpected end of file",
};

export const TOO_DEEP: ScriptError = { incomplete: false, message: "nested too deep" };

/** @param token the unexpected operator or word */
export function unexpected(token: string): ScriptError {
  const shown = token === "\n" ? "newline" : token;
  return { incomplete: false, message: `syntax error near unexpected token \`${shown}'` };
}
