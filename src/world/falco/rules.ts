/** Loads Falco rules. A later definition replaces an earlier one of the same name. */
import { err, isRecord, ok, recordsIn, type Result } from "../kit/shared";
import { programs, type Files } from "../kit/shell";
import { ConditionError, readCondition, type Condition } from "./condition";
import { isField } from "./event";

export interface Rule {
  readonly name: string;
  readonly holds: Condition;
  readonly output: string;
  /** For example, `Warning`. */
  readonly priority: string;
}

const PRIORITIES = "emergency alert critical error warning notice informational debug".split(" ");

const textOf = (value: unknown): string => (typeof value === "string" ? value : "");

function itemsOf(value: unknown, lists: ReadonlyMap<string, readonly string[]>): readonly string[] {
  return Array.isArray(value) ? value.flatMap((item) => lists.get(String(item)) ?? [String(item)]) : [];
}

/** Expands directories to the files that they contain. */
function pathsOf(files: Files, names: readonly string[]): readonly string[] {
  return names.flatMap((name) =>
    files.read(name) === undefined
      ? (files.list(name) ?? []).filter((file) => /\.ya?ml$/.test(file)).map((file) => `${name}/${file}`)
      : [name],
  );
}

/** Reads rule files in order, or returns Falco's error message. */
export function readRules(files: Files, names: readonly string[]): Result<readonly Rule[], string> {
  const macros = new Map<string, string>();
  const lists = new Map<string, readonly string[]>();
  const rules = new Map<string, Readonly<Record<string, unknown>>>();
  for (const path of pathsOf(files, names)) {
    const read = programs.get().yaml.read(files.read(path) ?? "");
    if (!read.ok)
      return err(`${path}: Invalid\n1 Errors:\nLOAD_ERR_YAML_PARSE (Error parsing YAML): ${read.error}`);
    if (read.value !== null && !Array.isArray(read.value))
      return err(
        `${path}: Invalid\n1 Errors:\nLOAD_ERR_YAML_VALIDATE: Rules content is not yaml array of objects`,
      );
    for (const item of recordsIn(read.value)) {
      const { macro, list, rule, append } = item;
      if (typeof macro === "string")
        macros.set(macro, (append === true ? `${macros.get(macro) ?? ""} ` : "") + textOf(item["condition"]));
      else if (typeof list === "string")
        lists.set(list, [
          ...(append === true ? (lists.get(list) ?? []) : []),
          ...itemsOf(item["items"], lists),
        ]);
      else if (typeof rule === "string") {
        const before = rules.get(rule);
        const isMore = isRecord(item["override"]) || append === true || item["condition"] === undefined;
        const condition =
          append === true
            ? `${textOf(before?.["condition"])} ${textOf(item["condition"])}`
            : item["condition"];
        rules.set(rule, {
          ...(isMore && before),
          ...item,
          ...(condition !== undefined && { condition }),
        });
      }
    }
  }
  const found: Rule[] = [];
  for (const [name, { condition, output, priority, enabled }] of rules) {
    if (enabled === false) continue;
    for (const [key, value] of Object.entries({ condition, output, priority }))
      if (value === undefined)
        return err(`LOAD_ERR_YAML_VALIDATE: Item has no mapping for key '${key}' in rule '${name}'`);
    const level = PRIORITIES.find((one) => one.startsWith(textOf(priority).toLowerCase()));
    if (level === undefined)
      return err(`LOAD_ERR_YAML_VALIDATE: Invalid priority '${textOf(priority)}' in rule '${name}'`);
    try {
      const holds = readCondition(textOf(condition), { macros, lists, isField });
      found.push({
        name,
        holds,
        output: textOf(output).trim(),
        priority: level[0]?.toUpperCase() + level.slice(1),
      });
    } catch (error) {
      if (!(error instanceof ConditionError)) throw error;
      return err(`LOAD_ERR_COMPILE_CONDITION (Error compiling condition): rule '${name}': ${error.message}`);
    }
  }
  return ok(found);
}
