/**
 * Computes Service ports and their endpoints. The results are cached and shared by all nodes
 * (`pkg/proxy/serviceport.go`, `pkg/proxy/topology.go`).
 */
import { sameItems } from "../../../shared/data/deep-equal";
import type { EndpointSlice, Service } from "../../api/types";
import { parseCidr, type Block } from "../../api/notation/cidr";
import { SECOND, type Micros } from "../../../machine/kernel/time";
import { distinct, endpointsOf, usable, type Endpoint } from "./endpoints";

/** One port of a Service. */
export interface ServicePortInfo {
  /** `namespace/name:port`. */
  readonly name: string;
  readonly clusterIps: readonly string[];
  readonly port: number;
  readonly targetPort: number | string;
  /** "" if the port is unnamed. */
  readonly portName: string;
  readonly protocol: string;
  /** 0 if unset. */
  readonly nodePort: number;
  /** 0 if unset. */
  readonly healthCheckPort: number;
  readonly externalIps: readonly string[];
  readonly loadBalancerIps: readonly string[];
  /** The only sources that may reach `loadBalancerIps`; undefined: any. */
  readonly guarded: { readonly sources: readonly Block[]; readonly ranges: readonly string[] } | undefined;
  readonly all: readonly Endpoint[];
  /** The endpoints for the Cluster traffic policy. */
  readonly cluster: readonly Endpoint[];
  readonly externalLocal: boolean;
  readonly internalLocal: boolean;
  /** The session affinity timeout; 0 if disabled. */
  readonly affinity: Micros;
}

interface Made {
  readonly slices: readonly EndpointSlice[];
  readonly ports: readonly ServicePortInfo[];
}

/** Cached versions per Service. Nodes observe a change at different times. */
const REMEMBERED = 4;
const known = new WeakMap<Service, Made[]>();

/** Memoized by object identity. `slices` must be in a stable order. */
export function servicePorts(service: Service, slices: readonly EndpointSlice[]): readonly ServicePortInfo[] {
  const versions = known.get(service) ?? [];
  for (const made of versions) if (sameItems(made.slices, slices)) return made.ports;
  const ports = computeServicePorts(service, slices);
  known.set(service, [{ slices, ports }, ...versions.slice(0, REMEMBERED - 1)]);
  return ports;
}

const DEFAULT_AFFINITY_SECONDS = 10_800;

/** Bypasses the cache: kube-proxy compares cached results by identity to decide whether to rewrite its rules. */
export function computeServicePorts(service: Service, slices: readonly EndpointSlice[]): ServicePortInfo[] {
  const { spec, metadata, status } = service;
  const clusterIps = (spec.clusterIPs ?? [spec.clusterIP]).filter((ip): ip is string => isIp(ip));
  if (clusterIps.length === 0 || spec.type === "ExternalName") return [];
  const loadBalancerIps = (status.loadBalancer?.ingress ?? []).map((i) => i.ip).filter(isIp);
  const seconds = spec.sessionAffinityConfig?.clientIP?.timeoutSeconds ?? DEFAULT_AFFINITY_SECONDS;
  const sources = (spec.loadBalancerSourceRanges ?? []).flatMap((text) => parseCidr(text.trim()) ?? []);
  const ranges = (spec.loadBalancerSourceRanges ?? []).map((text) => text.trim());
  const guarded = sources.length === 0 ? undefined : { sources, ranges };
  return (spec.ports ?? []).map((port): ServicePortInfo => {
    const all = distinct(slices.flatMap((slice) => endpointsOf(slice).get(port.name ?? "") ?? []));
    return {
      name: `${metadata.namespace}/${metadata.name}:${port.name ?? port.port}`,
      clusterIps,
      port: port.port,
      targetPort: port.targetPort ?? port.port,
      portName: port.name ?? "",
      protocol: port.protocol ?? "TCP",
      nodePort: port.nodePort ?? 0,
      healthCheckPort: spec.healthCheckNodePort ?? 0,
      externalIps: spec.externalIPs ?? [],
      loadBalancerIps,
      guarded,
      all,
      cluster: usable(all),
      externalLocal: spec.externalTrafficPolicy === "Local",
      internalLocal: spec.internalTrafficPolicy === "Local",
      affinity: spec.sessionAffinity === "ClientIP" ? seconds * SECOND : 0,
    };
  });
}

function isIp(ip: string | undefined): ip is string {
  return ip !== undefined && ip !== "" && ip !== "None";
}
