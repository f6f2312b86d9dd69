/** `--runtime-config=batch/v1=false` (apiserver `pkg/server/resourceconfig`). */
import { err, ok, type Result } from "../../../shared/result";
import { resources } from "../../api/registry";
import type { ResourceDefinition } from "../../api/resource";
import type { Extras } from "./extras";

/** The keys that match a resource, most specific first. */
function wordsFor({ group, version, resource }: ResourceDefinition): readonly string[] {
  const stage = /alpha|beta/.exec(version)?.[0] ?? "ga";
  const versions = group === "" ? ["v1", "/v1", "api/v1"] : [`${group}/${version}`];
  return [...versions.map((one) => `${one}/${resource}`), ...versions, `api/${stage}`, "api/all"];
}

/** Groups that upstream recognizes but does not serve by default. */
const OTHER_GROUPS = new Set([
  "api",
  "extensions",
  "imagepolicy.k8s.io",
  "internal.apiserver.k8s.io",
  "storagemigration.k8s.io",
]);

/** Returns upstream's error for an invalid key. Alpha and beta versions are not checked. */
function problemOf(key: string): string | undefined {
  const [group = "", version] = key.split("/");
  if (version === undefined || OTHER_GROUPS.has(group)) return undefined;
  const own = resources.filter((def) => def.group === (group === "v1" ? "" : group));
  if (own.length === 0) return `unknown api groups ${group}`;
  const isKnown =
    group === "v1" || /^v\d(?:alpha|beta)\d$/.test(version) || own.some((def) => def.version === version);
  return isKnown ? undefined : `group version ${group}/${version} that has not been registered`;
}

export function readRuntimeConfig(
  flags: ReadonlyMap<string, string>,
): Result<Pick<Extras, "unserved" | "unsimulated">, string> {
  const list = flags.get("runtime-config") ?? "";
  const overrides = new Map<string, boolean>();
  for (const pair of list.match(/[^,]+/g) ?? []) {
    const [key = "", value = ""] = pair.trim().split("=");
    if (!/^(?:|1|0|t|f|true|false)$/i.test(value))
      return err(
        `invalid value of ${key}: ${value}, err: strconv.ParseBool: parsing "${value}": invalid syntax`,
      );
    const problem = problemOf(key);
    if (problem !== undefined) return err(problem);
    overrides.set(key, !/^[0f]/i.test(value));
  }
  const isOff = (def: ResourceDefinition): boolean =>
    overrides.get(wordsFor(def).find((word) => overrides.has(word)) ?? "") === false;
  const unserved = new Set(resources.filter(isOff));
  const flow =
    ["flowcontrol.apiserver.k8s.io/v1", "api/ga", "api/all"].find((word) => overrides.has(word)) ?? "";
  if (overrides.get(flow) === false && flags.get("enable-priority-and-fairness") !== "false")
    return err(`--runtime-config=${flow}=false conflicts with --enable-priority-and-fairness=true`);
  const missing = [...overrides].flatMap(([key, isOn]) =>
    isOn && /alpha|beta|^api\/all$/.test(key) ? [key] : [],
  );
  const unsimulated =
    "Kubarium simulates no alpha or beta versions of the API: " +
    `--runtime-config adds none for ${missing.join(", ")}`;
  return ok({ ...(unserved.size > 0 && { unserved }), ...(missing.length > 0 && { unsimulated }) });
}
