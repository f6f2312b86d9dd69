/** Argument checks for callers without a type checker. */
import { isRecord } from "../../shared/data/record";
import { describeInput } from "../../shared/text/describe-input";

export function checkArgument(isValid: boolean, name: string, expected: string, value: unknown): void {
  if (!isValid) throw new TypeError(`${name} must be ${expected}, not ${describeInput(value)}`);
}

export function checkOptions(options: object, known: readonly string[]): void {
  checkArgument(isRecord(options), "options", "an object", options);
  const unknown = Object.keys(options).find((name) => !known.includes(name));
  if (unknown !== undefined) throw new TypeError(`unknown option "${unknown}"; expected ${known.join(", ")}`);
}

export function checkTime(name: string, value: number): void {
  checkArgument(Number.isFinite(value) && value >= 0, name, "a finite number of at least 0", value);
}

/** Rejects "-", since a library must not read standard input. */
export function checkPaths(name: string, paths: unknown, of = "files and folders"): void {
  const arePaths = Array.isArray(paths) && paths.every((path) => typeof path === "string" && path !== "-");
  checkArgument(arePaths, name, `an array of ${of}`, paths);
}
