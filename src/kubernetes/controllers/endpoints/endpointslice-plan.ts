/**
 * Fits a Service's endpoints into slices with as few writes as possible
 * (`staging/src/k8s.io/endpointslice/reconciler.go`, reconcileByPortMapping).
 */
import type { EndpointSlice } from "../../api/types";
import { portsKey, type EndpointPort } from "./service-ports";

export type Endpoint = EndpointSlice["endpoints"][number];

/** An endpoint that a Service should have. */
export interface DesiredEndpoint {
  /** Reuses a slice's own object if equal, which makes comparison cheap. */
  endpoint: Endpoint;
  /** The last plan that found it in a slice. */
  foundBy: number;
}

/** Endpoints that have the same ports: they share slices. */
export interface EndpointGroup {
  readonly ports: readonly EndpointPort[];
  /** By `endpointKey`. */
  readonly endpoints: ReadonlyMap<string, DesiredEndpoint>;
}

export interface SliceUpdate {
  readonly slice: EndpointSlice;
  readonly endpoints: readonly Endpoint[];
}

export interface SliceCreation {
  readonly ports: readonly EndpointPort[];
  readonly endpoints: readonly Endpoint[];
}

/** The writes needed to reach the desired state. */
export interface SlicePlan {
  readonly creations: readonly SliceCreation[];
  readonly updates: readonly SliceUpdate[];
  readonly deletions: readonly EndpointSlice[];
}

/** An endpoint's identity: its pod's uid, or else its address. */
export function endpointKey(endpoint: Endpoint): string {
  return endpoint.targetRef?.uid ?? endpoint.addresses[0] ?? "";
}

export function sameEndpoint(a: Endpoint, b: Endpoint): boolean {
  return (
    a.addresses[0] === b.addresses[0] &&
    a.addresses.length === b.addresses.length &&
    a.conditions?.ready === b.conditions?.ready &&
    a.conditions?.serving === b.conditions?.serving &&
    a.conditions?.terminating === b.conditions?.terminating &&
    a.nodeName === b.nodeName &&
    a.zone === b.zone &&
    a.hostname === b.hostname &&
    a.targetRef?.uid === b.targetRef?.uid
  );
}

interface Draft {
  readonly slice: EndpointSlice;
  endpoints: Endpoint[];
  /** Endpoints were added, changed or removed, so the slice needs an update anyway. */
  changed: boolean;
}

/** Plans the slices of one address type. A Service without endpoints keeps one empty slice. */
export function planSlices(
  groups: readonly EndpointGroup[],
  existing: readonly EndpointSlice[],
  limit: number,
): SlicePlan {
  const creations: SliceCreation[] = [];
  const updates: SliceUpdate[] = [];
  const deletions: EndpointSlice[] = [];
  const byPorts = new Map<string, EndpointSlice[]>();
  for (const slice of existing) {
    const key = portsKey(slice.ports ?? []);
    const list = byPorts.get(key);
    if (list === undefined) byPorts.set(key, [slice]);
    else list.push(slice);
  }
  for (const group of groups) {
    const key = portsKey(group.ports);
    planGroup(group, byPorts.get(key) ?? [], limit, creations, updates, deletions);
    byPorts.delete(key);
  }
  for (const slices of byPorts.values()) deletions.push(...slices);
  if (existing.length === deletions.length && creations.length === 0) {
    const placeholder = deletions.findIndex((s) => (s.ports ?? []).length === 0 && s.endpoints.length === 0);
    if (placeholder >= 0) deletions.splice(placeholder, 1);
    else creations.push({ ports: [], endpoints: [] });
  }
  return { creations, updates, deletions };
}

function planGroup(
  group: EndpointGroup,
  slices: readonly EndpointSlice[],
  limit: number,
  creations: SliceCreation[],
  updates: SliceUpdate[],
  deletions: EndpointSlice[],
): void {
  const { drafts, missing } = keepWhatFits(group, slices);
  // First fill the slices that are being written anyway, then the fullest one that fits the remainder.
  for (const draft of drafts) if (draft.changed) fill(draft, missing, limit);
  while (missing.length > 0) {
    const home = bestFit(drafts, missing.length, limit);
    if (home !== undefined) fill(home, missing, limit);
    else creations.push({ ports: group.ports, endpoints: missing.splice(0, limit) });
  }
  for (const draft of drafts) {
    if (draft.endpoints.length === 0) deletions.push(draft.slice);
    else if (draft.changed) updates.push({ slice: draft.slice, endpoints: draft.endpoints });
  }
}

let plans = 0;

/** Removes stale endpoints from the slices, and returns the desired ones that are missing. */
function keepWhatFits(
  { endpoints }: EndpointGroup,
  slices: readonly EndpointSlice[],
): { drafts: Draft[]; missing: Endpoint[] } {
  const plan = ++plans;
  let found = 0;
  const drafts: Draft[] = [];
  for (const slice of slices) {
    const old = slice.endpoints;
    const kept: Endpoint[] = [];
    let changed = false;
    for (let i = 0; i < old.length; i++) {
      const wanted = endpoints.get(endpointKey(old[i]!));
      if (wanted === undefined || wanted.foundBy === plan) {
        changed = true;
        continue;
      }
      wanted.foundBy = plan;
      found++;
      if (wanted.endpoint !== old[i]) {
        if (sameEndpoint(wanted.endpoint, old[i]!)) wanted.endpoint = old[i]!;
        else changed = true;
      }
      kept.push(wanted.endpoint);
    }
    drafts.push({ slice, endpoints: kept, changed });
  }
  const missing: Endpoint[] = [];
  if (found < endpoints.size) {
    for (const wanted of endpoints.values()) if (wanted.foundBy !== plan) missing.push(wanted.endpoint);
  }
  return { drafts, missing };
}

function fill(draft: Draft, missing: Endpoint[], limit: number): void {
  const capacity = limit - draft.endpoints.length;
  if (capacity <= 0 || missing.length === 0) return;
  draft.endpoints.push(...missing.splice(0, capacity));
  draft.changed = true;
}

/** The fullest unchanged slice with capacity for `count` more endpoints. */
function bestFit(drafts: readonly Draft[], count: number, limit: number): Draft | undefined {
  let best: Draft | undefined;
  for (const draft of drafts) {
    if (draft.changed || draft.endpoints.length === 0 || draft.endpoints.length + count > limit) continue;
    if (best === undefined || draft.endpoints.length > best.endpoints.length) best = draft;
  }
  return best;
}
