/** All that comes before the futures: a cluster, what is made up, and the manifests on it. */
import type { Assumption } from "../assumptions";
import { ok, type Result } from "../../shared/result";
import { fromFiles } from "../../server/twin/sources";
import { adaptManifest, isSkippedHook, needsIpv6 } from "./adapt-manifests";
import { containerKey, planStubs } from "./stubs";
import { clusterFor, unchangedCluster, type GeneratedCluster } from "./generated-cluster";
import { generateMissing, titleOf, withDisks } from "./generated-objects";
import { mergeFailures, type MissingPolicy } from "./missing-objects";
import { objectsIn, type Manifest } from "../input/manifests";
import type { TryOptions } from "../input/options";
import { configOf } from "./cluster-config";
import { deployRedacted, type Chosen } from "../secrets/choose";
import { deploy, type Deployed } from "./deploy";

export interface Installed extends Deployed {
  readonly assumptions: readonly Assumption[];
  readonly madeUp: readonly string[];
  readonly untried: readonly { readonly id: string; readonly order: string }[];
  readonly remarks: readonly string[];
}

/** @returns in `Err` what the API server refuses */
export async function install(
  manifests: readonly Manifest[],
  options: Pick<TryOptions, "config" | "managed" | "mayGrow" | "twin" | "external" | "strict">,
): Promise<Result<Chosen<Installed>, string>> {
  const all = objectsIn(manifests);
  const objects = all.filter((object) => !isSkippedHook(object));
  const cluster =
    options.twin === undefined
      ? await clusterFor(objects, options)
      : unchangedCluster(await fromFiles([options.twin]));
  const dual = objects.filter(needsIpv6).map(titleOf).join(", ");
  const remarks = [...cluster.remarks, ...(dual === "" ? [] : [`Tried with IPv4 alone: ${dual}.`])];
  const hooks = all.filter(isSkippedHook).map(titleOf).join(", ");
  if (hooks !== "") remarks.push(`Skipped Helm's delete, rollback and test hooks: ${hooks}.`);
  return deployRedacted(manifests.map(adaptManifest), (some) =>
    deployOn({ ...cluster, remarks }, some, options.config.seed, options),
  );
}

/** Applies manifests, with all that has to be made up for them. */
function deployOn(
  cluster: GeneratedCluster,
  manifests: readonly Manifest[],
  seed: number,
  policy: MissingPolicy,
): Result<Installed, string> {
  const { twin, remarks } = cluster;
  const generated = generateMissing(objectsIn(manifests), twin, policy);
  const { first, operated, excused } = generated;
  const { deeds, modelled } = planStubs(objectsIn(manifests), first);
  const arriveWith = (known: typeof deeds): ReturnType<typeof deploy> =>
    deploy(configOf(withDisks(twin, first), known, seed), manifests, first, known, excused);
  let arrived = arriveWith(deeds);
  const lacking = arrived.ok ? arrived.value.lacking : new Set();
  const strange = modelled.filter(({ namespace, container, image }) =>
    lacking.has(containerKey(namespace, container, image)),
  );
  if (strange.length > 0) arrived = arriveWith([...deeds, ...strange]);
  const assumptions: Assumption[] = [...generated.assumptions, ...cluster.assumptions];
  const untried = [...operated].map(([id, order]) => ({ id, order }));
  if (!arrived.ok) return arrived;
  const troubles = mergeFailures([...generated.failures, ...arrived.value.troubles]);
  const madeUp = [...generated.titles, ...cluster.titles];
  return ok({ ...arrived.value, troubles, madeUp, untried, remarks, assumptions });
}
