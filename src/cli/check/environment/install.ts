/** Prepares the scenarios: builds a cluster, generates missing objects and deploys the manifests. */
import { ok, type Result } from "../../../shared/result";
import { fromFiles } from "../../support/twin-sources";
import { adaptManifest, isSkippedHook, needsIpv6 } from "./adapt-manifests";
import { stubAssumptions } from "./stubs";
import { clusterFor, unchangedCluster, type GeneratedCluster } from "./generated-cluster";
import { generateMissing, titleOf, withDisks } from "./generated-objects";
import { mergeFailures, type MissingPolicy } from "./missing-objects";
import { objectsIn, type Manifest } from "../input/manifests";
import type { TryOptions } from "../input/options";
import { deployRedacted, type WithSecretsUsed } from "../secrets/choose";
import { deployWithStubs, type Deployed } from "./deploy";

export interface Installed extends Deployed {
  readonly madeUp: readonly string[];
  readonly untried: readonly { readonly id: string; readonly order: string }[];
}

/** @returns an `Err` with the API server's message if a manifest is rejected */
export async function install(
  manifests: readonly Manifest[],
  options: Pick<TryOptions, "config" | "managed" | "mayGrow" | "twin" | "external" | "strict">,
): Promise<Result<WithSecretsUsed<Installed>, string>> {
  const all = objectsIn(manifests);
  const objects = all.filter((object) => !isSkippedHook(object));
  const cluster =
    options.twin === undefined
      ? await clusterFor(objects, options)
      : unchangedCluster(await fromFiles([options.twin]));
  const dual = objects.filter(needsIpv6).map(titleOf).join(", ");
  const remarks = [...cluster.remarks, ...(dual === "" ? [] : [`Tested with IPv4 only: ${dual}.`])];
  const hooks = all.filter(isSkippedHook).map(titleOf).join(", ");
  if (hooks !== "") remarks.push(`Skipped Helm's delete, rollback and test hooks: ${hooks}.`);
  const result = deployRedacted(manifests.map(adaptManifest), (some) =>
    deployOn({ ...cluster, remarks }, some, options.config.seed, options),
  );
  if (!result.ok) return result;
  const { arrived, secrets } = result.value;
  const stubbed = stubAssumptions(arrived.containers, arrived.stubs, secrets === "real");
  return ok({ ...result.value, arrived: { ...arrived, assumptions: [...stubbed, ...arrived.assumptions] } });
}

/** Applies manifests, together with the objects that have to be generated for them. */
function deployOn(
  cluster: GeneratedCluster,
  manifests: readonly Manifest[],
  seed: number,
  policy: MissingPolicy,
): Result<Installed, string> {
  const { twin } = cluster;
  const generated = generateMissing(objectsIn(manifests), twin, policy);
  const { first, operated, excused } = generated;
  const arrived = deployWithStubs(withDisks(twin, first), seed, manifests, first, excused);
  const untried = [...operated].map(([id, order]) => ({ id, order }));
  if (!arrived.ok) return arrived;
  const assumptions = [...arrived.value.assumptions, ...generated.assumptions, ...cluster.assumptions];
  const remarks = [...cluster.remarks, ...arrived.value.remarks];
  const troubles = mergeFailures([...generated.failures, ...arrived.value.troubles]);
  const madeUp = [...generated.titles, ...cluster.titles];
  return ok({ ...arrived.value, troubles, madeUp, untried, remarks, assumptions });
}
