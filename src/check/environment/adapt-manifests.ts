/** What the owner's cluster takes and this one does not is changed, so that the rest can be tried. */
import { at, isRecord } from "../../shared/record";
import type { Fields } from "../../twin/reading/objects";
import { isReadable, listOf, objectsIn, type Manifest } from "../input/manifests";

const isIpv6 = (address: unknown): boolean => typeof address === "string" && address.includes(":");

export function needsIpv6({ apiVersion, kind, spec }: Fields): boolean {
  if (apiVersion !== "v1" || kind !== "Service" || !isRecord(spec)) return false;
  const { ipFamilyPolicy, ipFamilies, clusterIP, clusterIPs } = spec;
  const families = [ipFamilies].flat();
  // No cluster takes two families for a single stack.
  if (families.length > 1 && (ipFamilyPolicy ?? "SingleStack") === "SingleStack") return false;
  return (
    ipFamilyPolicy === "RequireDualStack" ||
    families.includes("IPv6") ||
    [clusterIP, clusterIPs].flat().some(isIpv6)
  );
}

/** The fields of its spec that are left out. */
function unfitIn(one: Fields): readonly string[] {
  // Nobody runs operators, so nobody is asked to convert their kinds.
  if (one["kind"] === "CustomResourceDefinition" && at(one, "spec.conversion.strategy") === "Webhook")
    return ["conversion"];
  if (!needsIpv6(one)) return [];
  return [
    "ipFamilyPolicy",
    "ipFamilies",
    ...(at(one, "spec.clusterIP") === "None" ? [] : ["clusterIP", "clusterIPs"]),
  ];
}

export function adaptManifest(manifest: Manifest): Manifest {
  const objects = objectsIn([manifest]);
  if (objects.every((one) => unfitIn(one).length === 0) || !isReadable(manifest)) return manifest;
  const items = objects.map((one) => {
    const { spec } = one;
    const gone = Object.fromEntries(unfitIn(one).map((field) => [field, undefined]));
    return isRecord(spec) ? { ...one, spec: { ...spec, ...gone } } : one;
  });
  return listOf(manifest.place, items);
}
