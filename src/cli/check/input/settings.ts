/** `.kubarium.yaml`: the flags of a repository. */
import { existsSync } from "node:fs";
import { UserError } from "../../../shared/user-error";
import { isRecord } from "../../../shared/data/record";
import { readVersioned } from "./versioned-file";

export const SETTINGS_FILE = ".kubarium.yaml";
const VERSION = 1;

interface Flag {
  readonly type: "string" | "boolean";
  readonly multiple?: boolean;
  /** The reason why only the command line may set it. */
  readonly notInFile?: string;
}

/** @returns the settings as command line arguments; none without a file. @throws if it is invalid */
export function argumentsIn(file: string, flags: Readonly<Record<string, Flag>>): readonly string[] {
  if (!existsSync(file)) {
    const misnamed = file.replace(/\.yaml$/, ".yml");
    if (existsSync(misnamed))
      throw new UserError(`${misnamed} is not a supported file name. Rename it to ${file}.`);
    return [];
  }
  const word = (key: string, value: unknown): string => {
    if (typeof value === "number" || (typeof value === "string" && value !== "")) return String(value);
    throw new UserError(`${file}: ${key} must be a string or a number, not ${JSON.stringify(value)}`);
  };
  const words = (key: string, value: unknown): readonly string[] =>
    [value ?? []]
      .flat()
      .flatMap((one) =>
        key === "at-least" && isRecord(one)
          ? Object.entries(one).map(([name, number]) => `${name}=${word(`${key} of ${name}`, number)}`)
          : word(key, one),
      );
  const { files = [], ...settings } = readVersioned(file, VERSION);
  const keys = Object.keys(flags).filter((key) => flags[key]?.notInFile === undefined);
  const args = Object.entries(settings).flatMap(([key, value]) => {
    const flag = Object.hasOwn(flags, key) ? flags[key] : undefined;
    if (flag === undefined)
      throw new UserError(`${file}: unknown key "${key}"; expected version, files, ${keys.join(", ")}`);
    if (flag.notInFile !== undefined)
      throw new UserError(`${file}: ${key} is not allowed, because ${flag.notInFile}.`);
    // A key whose entries are all commented out.
    if (value === null) return [];
    if (flag.type === "string")
      return (flag.multiple ? words(key, value) : [word(key, value)]).map((one) => `--${key}=${one}`);
    if (typeof value !== "boolean")
      throw new UserError(`${file}: ${key} must be true or false, without quotes`);
    return value ? [`--${key}`] : [];
  });
  return [...args, "--", ...words("files", files)];
}
