/** `--runtime-config=batch/v1=false` (apiserver `pkg/server/resourceconfig`). Versions that are off here stay off. */
import { err, ok, type Result } from "../../../shared/result";
import { resources } from "../../api/registry";
import type { ResourceDefinition } from "../../api/resource";

/** The words that mean a kind, the narrowest first. */
function wordsFor({ group, version, resource }: ResourceDefinition): readonly string[] {
  const stage = /alpha|beta/.exec(version)?.[0] ?? "ga";
  const versions = group === "" ? ["v1", "/v1", "api/v1"] : [`${group}/${version}`];
  return [...versions.map((one) => `${one}/${resource}`), ...versions, `api/${stage}`, "api/all"];
}

/** @returns the kinds that are not to be served */
export function readRuntimeConfig(list: string): Result<ReadonlySet<ResourceDefinition>, string> {
  const said = new Map<string, boolean>();
  for (const pair of list.match(/[^,]+/g) ?? []) {
    const [key = "", value = ""] = pair.trim().split("=");
    if (!/^(?:|1|0|t|f|true|false)$/i.test(value))
      return err(
        `invalid value of ${key}: ${value}, err: strconv.ParseBool: parsing "${value}": invalid syntax`,
      );
    said.set(key, !/^[0f]/i.test(value));
  }
  const isOff = (def: ResourceDefinition): boolean =>
    said.get(wordsFor(def).find((word) => said.has(word)) ?? "") === false;
  return ok(new Set(resources.filter(isOff)));
}
