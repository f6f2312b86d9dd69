/** Assembles Helm's template functions from their implementations and signatures. */
import type { Process } from "../../kit/kernel";
import { TemplateError, type Fn } from "../../kit/kubectl";
import { own } from "../../kit/shared";
import { BUILTIN_FUNCTIONS } from "./builtins";
import { DATA_FUNCTIONS } from "./data";
import { dateFunctions } from "./dates";
import { FORMAT_FUNCTIONS } from "./formats";
import { generatorFunctions } from "./generators";
import { CASE_FUNCTIONS } from "./letter-case";
import { LIST_FUNCTIONS } from "./lists";
import { NUMBER_FUNCTIONS } from "./numbers";
import { ALIASES, SIGNATURES } from "./signatures";
import { CallError, TEXT_FUNCTIONS, texts } from "./text";

/** A chart that only mentions such a function still renders. */
function notSimulated(): never {
  throw new CallError("this function is not simulated in Kubarium");
}

/**
 * @param process the source of time and randomness; without it, the output is constant
 * @param engine the functions that need the renderer, such as `include`
 */
export function helmFunctions(
  process: Process | undefined,
  engine: Readonly<Record<string, Fn>>,
): Readonly<Record<string, Fn>> {
  const known: Readonly<Record<string, Fn>> = {
    ...BUILTIN_FUNCTIONS,
    ...TEXT_FUNCTIONS,
    ...Object.fromEntries(Object.entries(CASE_FUNCTIONS).map(([name, change]) => [name, texts(change)])),
    ...NUMBER_FUNCTIONS,
    ...LIST_FUNCTIONS,
    ...DATA_FUNCTIONS,
    ...FORMAT_FUNCTIONS,
    ...dateFunctions(process),
    ...generatorFunctions(process),
    ...engine,
  };
  const define = (name: string): [string, Fn] => {
    const base = ALIASES.get(name) ?? name;
    const run = own(known, name) ?? own(known, base) ?? notSimulated;
    const named: Fn = (args) => {
      try {
        return run(args);
      } catch (e) {
        throw e instanceof CallError ? new TemplateError(`error calling ${name}: ${e.message}`) : e;
      }
    };
    return [name, Object.assign(named, { signature: SIGNATURES.get(base) })];
  };
  return Object.fromEntries([...SIGNATURES.keys(), ...ALIASES.keys()].map(define));
}
