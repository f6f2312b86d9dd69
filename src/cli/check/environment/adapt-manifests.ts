/** Removes fields that the simulated cluster does not support, and Helm hooks that an install does not run. */
import { at, isRecord, textIn } from "../../../shared/data/record";
import type { Fields } from "../../../engine/twin/reading/objects";
import { isReadable, listOf, objectsIn, type Manifest } from "../input/manifests";

const isIpv6 = (address: unknown): boolean => typeof address === "string" && address.includes(":");

export function needsIpv6({ apiVersion, kind, spec }: Fields): boolean {
  if (apiVersion !== "v1" || kind !== "Service" || !isRecord(spec)) return false;
  const { ipFamilyPolicy, ipFamilies, clusterIP, clusterIPs } = spec;
  const families = [ipFamilies].flat();
  // Two families with a single stack are invalid in any cluster.
  if (families.length > 1 && (ipFamilyPolicy ?? "SingleStack") === "SingleStack") return false;
  return (
    ipFamilyPolicy === "RequireDualStack" ||
    families.includes("IPv6") ||
    [clusterIP, clusterIPs].flat().some(isIpv6)
  );
}

/** The fields to remove from the object's spec. */
function unsupportedFields(object: Fields): readonly string[] {
  // Operators do not run here, so no conversion webhook would respond.
  if (object["kind"] === "CustomResourceDefinition" && at(object, "spec.conversion.strategy") === "Webhook")
    return ["conversion"];
  if (!needsIpv6(object)) return [];
  return [
    "ipFamilyPolicy",
    "ipFamilies",
    ...(at(object, "spec.clusterIP") === "None" ? [] : ["clusterIP", "clusterIPs"]),
  ];
}

/** `test-success` and `test-failure` are the names of Helm 2. */
const SKIPPED_EVENTS = /^(?:(?:pre|post)-(?:delete|rollback)|test(?:-success|-failure)?)$/;

/** Whether the object is a Helm hook that runs neither on install nor on upgrade. */
export const isSkippedHook = (object: Fields): boolean =>
  textIn(at(object, "metadata.annotations"), "helm.sh/hook")
    .split(",")
    .every((event) => SKIPPED_EVENTS.test(event.trim().toLowerCase()));

export function adaptManifest(manifest: Manifest): Manifest {
  const objects = objectsIn([manifest]);
  const isUnchanged = objects.every(
    (object) => unsupportedFields(object).length === 0 && !isSkippedHook(object),
  );
  if (isUnchanged || !isReadable(manifest)) return manifest;
  const installed = objects.filter((object) => !isSkippedHook(object));
  const items = installed.map((object) => {
    const { spec } = object;
    const removed = Object.fromEntries(unsupportedFields(object).map((field) => [field, undefined]));
    return isRecord(spec) ? { ...object, spec: { ...spec, ...removed } } : object;
  });
  return listOf(manifest.place, items);
}
