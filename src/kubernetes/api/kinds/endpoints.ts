import { ageColumn, column, nameColumn } from "../columns";
import { deepEqual } from "../../../shared/data/deep-equal";
import { lazyRules } from "../lazy-rules";
import { NONE } from "../printing/cells";
import { defineResource } from "../resource";
import type { Endpoints } from "../types";

type Subset = NonNullable<Endpoints["subsets"]>[number];

/** Endpoints shown before `+ N more...`. */
const SHOWN_MAX = 3;

/** The label that disables EndpointSlice mirroring. */
export const SKIP_MIRROR = "endpointslice.kubernetes.io/skip-mirror";

const DEPRECATED = "v1 Endpoints is deprecated in v1.33+; use discovery.k8s.io/v1 EndpointSlice";

function endpointsCell(endpoints: Endpoints): string {
  const list: string[] = [];
  for (const subset of endpoints.subsets ?? []) {
    const ports = subset.ports ?? [];
    for (const { ip } of subset.addresses ?? []) {
      if (ports.length === 0) list.push(ip);
      for (const { port } of ports) list.push(`${ip}:${port}`);
    }
  }
  // Addresses that are not ready leave the cell empty.
  return moreCell(list, endpoints.subsets?.length ? "" : NONE);
}

/** Prints the first three items and a count of the rest. */
export function moreCell(list: readonly string[], empty: string): string {
  if (list.length === 0) return empty;
  const shown = list.slice(0, SHOWN_MAX).join(",");
  return list.length > SHOWN_MAX ? `${shown} + ${list.length - SHOWN_MAX} more...` : shown;
}

function defaultSubset(subset: Subset): Subset {
  if (subset.ports === undefined || subset.ports.every((p) => p.protocol !== undefined)) return subset;
  return { ...subset, ports: subset.ports.map((p) => ({ ...p, protocol: p.protocol ?? "TCP" })) };
}

export const endpoints = defineResource<Endpoints>({
  group: "",
  version: "v1",
  kind: "Endpoints",
  resource: "endpoints",
  shortNames: ["ep"],
  namespaced: true,
  allowCreateOnUpdate: true,
  storagePrefix: "/registry/services/endpoints",
  columns: [
    nameColumn(),
    column("Endpoints", endpointsCell, { description: "Addresses and ports that take traffic." }),
    ageColumn(),
  ],
  defaults(obj) {
    const subsets = obj.subsets?.map(defaultSubset);
    return subsets === undefined || subsets.every((s, i) => s === obj.subsets?.[i])
      ? obj
      : { ...obj, subsets };
  },
  validate: (obj) => lazyRules.ifLoaded?.endpoints.validate(obj) ?? [],
  validateUpdate: (next, prev) =>
    deepEqual(next.subsets, prev.subsets) ? [] : (lazyRules.ifLoaded?.endpoints.validate(next) ?? []),
  deprecation: DEPRECATED,
});
