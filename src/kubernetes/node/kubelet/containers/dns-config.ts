import type { Pod } from "../../../api/types";
import type { DnsConfig } from "../../runtime/cri/types";
import type { KubeletOptions } from "../options";

export function clusterDnsOf({ clusterDns }: KubeletOptions): string {
  return clusterDns ?? "10.96.0.10";
}

export function clusterDomainOf({ clusterDomain }: KubeletOptions): string {
  return clusterDomain ?? "cluster.local";
}

/** Builds a pod's resolv.conf (`pkg/kubelet/network/dns/dns.go` GetPodDNS). Without servers, the host's apply. */
export function dnsConfigOf(pod: Pod, options: KubeletOptions): DnsConfig {
  const { dnsPolicy, dnsConfig, hostNetwork } = pod.spec;
  const policy = dnsPolicy ?? "ClusterFirst";
  const cluster = policy === "ClusterFirstWithHostNet" || (policy === "ClusterFirst" && hostNetwork !== true);
  const domain = clusterDomainOf(options);
  const servers = cluster ? [clusterDnsOf(options)] : [];
  const searches = cluster ? [`${pod.metadata.namespace}.svc.${domain}`, `svc.${domain}`, domain] : [];
  const ndots = dnsConfig?.options?.find((o) => o.name === "ndots")?.value;
  const others = (dnsConfig?.options ?? [])
    .filter(({ name }) => name !== "ndots")
    .map(({ name = "", value }) => (value === undefined || value === "" ? name : `${name}:${value}`));
  return {
    ...(others.length > 0 ? { options: others } : {}),
    servers: [...servers, ...(dnsConfig?.nameservers ?? [])],
    searches: [...searches, ...(dnsConfig?.searches ?? [])],
    ndots: ndots === undefined ? (cluster ? 5 : 1) : Number(ndots),
  };
}
