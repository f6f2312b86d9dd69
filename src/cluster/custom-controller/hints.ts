/** Explains the cause and fix of common mistakes for which QuickJS's own errors are unhelpful. */
import type { ControllerProblem } from "../../shared/contracts/controller";
import { own } from "../../shared/data/own";

const RECONCILE = "export async function reconcile({ name, namespace }, k8s) { }";
const USE_ES_MODULE = `This file is an ES module, not CommonJS. Write: export const watch = { … }; ${RECONCILE}`;
const NO_IMPORTS = "A controller cannot load other modules: remove require and import, and use k8s.";
const NOT_A_PROMISE =
  "k8s.get and k8s.list return their result, not a promise, so remove .then, .catch or .finally. " +
  "k8s.get returns undefined if the object does not exist.";
export const USE_REQUEUE = "To run again later, return { requeueAfter: seconds }.";

/** By the text of QuickJS's error. */
const HINTS: Readonly<Record<string, string>> = {
  "ReferenceError: setTimeout is not defined": USE_REQUEUE,
  "ReferenceError: setInterval is not defined": USE_REQUEUE,
  "ReferenceError: fetch is not defined": "A controller here reaches only the API server, through k8s.",
  "ReferenceError: k8s is not defined": "It is the second parameter of reconcile.",
  "ReferenceError: module is not defined": USE_ES_MODULE,
  "ReferenceError: exports is not defined": USE_ES_MODULE,
  "ReferenceError: require is not defined": `This file is an ES module, not CommonJS. ${NO_IMPORTS}`,
};

const CALL_OF_NO_METHOD = /^TypeError: (?:not a function|cannot read property '(?:then|catch|finally)' of)/;
const IMPORT_FAILURE = /^\w+Error: could not (?:load|normalize|resolve) module/;
const STRING_OR_COMMENT = /(["'])(?:\\.|(?!\1)[^\\\n])*\1|`(?:\\[^]|[^\\`])*`|\/\/.*|\/\*[^]*?(?:\*\/|$)/g;
const BLOCK_COMMENT = /\/\*[^]*?(?:\*\/|$)/g;
const FENCE = /^\s*(?:```|~~~)/;
const CURLY_QUOTE = /[‘’‚“”„«»]/;
const READ = /(?:\b(\w+)\s*=\s*)?\bk8s\s*\.\s*(?:get|list)\(/g;
const PROMISE_METHOD = String.raw`\s*\.\s*(?:then|catch|finally)\(`;

/** Replaces the matches with spaces, which keeps all positions. */
const blank = (source: string, pattern: RegExp): string =>
  source.replaceAll(pattern, (match) => match.replaceAll(/[^\n]/g, " "));

const lineAt = (code: string, index: number): number => code.slice(0, index).split("\n").length;

/** Returns the index after the `)` that ends the arguments starting at `start`. */
function endOfCall(code: string, start: number): number {
  let [index, depth] = [start, 1];
  for (; depth > 0 && index < code.length; index++)
    depth += Number(code[index] === "(") - Number(code[index] === ")");
  return index;
}

/** True if the line belongs to a call of a promise's method on the result of a read, or on its variable. */
function usesReadAsPromise(source: string, line: number): boolean {
  const code = blank(source, STRING_OR_COMMENT);
  const text = code.split("\n")[line - 1] ?? "";
  const chainedCall = new RegExp(PROMISE_METHOD, "y");
  return [...code.matchAll(READ)].some(({ 0: read, 1: variable, index }) => {
    if (variable !== undefined && new RegExp(String.raw`\b${variable}${PROMISE_METHOD}`).test(text))
      return true;
    chainedCall.lastIndex = endOfCall(code, index + read.length);
    if (!chainedCall.test(code)) return false;
    // QuickJS attributes a call to its last argument.
    return lineAt(code, index) <= line && line <= lineAt(code, endOfCall(code, chainedCall.lastIndex));
  });
}

/** @param error the thrown value as text */
export function hintFor(error: string, source: string, line: number | undefined): string | undefined {
  if (IMPORT_FAILURE.test(error)) return NO_IMPORTS;
  if (line !== undefined && CALL_OF_NO_METHOD.test(error) && usesReadAsPromise(source, line))
    return NOT_A_PROMISE;
  return own(HINTS, error);
}

/** Looks for damage from copying the code out of a chat or a document, in a module that failed to load. */
export function pasteProblem(source: string, failure: ControllerProblem): ControllerProblem | undefined {
  // A fence parses as template literals, so it fails with any error, on any line.
  const fence = blank(source, BLOCK_COMMENT)
    .split("\n")
    .findIndex((text) => FENCE.test(text));
  if (fence >= 0) {
    const message = "this line is a Markdown code fence. Remove the fences, and any text outside them.";
    return { type: "syntax", message, line: fence + 1 };
  }
  if (failure.type !== "syntax" || failure.line === undefined) return undefined;
  const [quote] =
    CURLY_QUOTE.exec(blank(source, STRING_OR_COMMENT).split("\n")[failure.line - 1] ?? "") ?? [];
  if (quote === undefined) return undefined;
  return {
    ...failure,
    message: `${failure.message}. ${quote} is a curly quote: replace all of them with straight quotes, " or '.`,
  };
}

export const missingReconcile = (hasDefaultExport: boolean): string =>
  hasDefaultExport
    ? `a default export is not used. Export watch and reconcile by name, without "default": ${RECONCILE}`
    : `the function reconcile is not exported. Add: ${RECONCILE}`;
