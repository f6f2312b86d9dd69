/** Which containers of a dump were parts of the system that have a program of their own here. */
import type { ImageProgram } from "../../node/runtime/container-context";
import { COREFILE, parseCorefile } from "../../node/dns/corefile";
import { corednsProgram } from "../../node/dns/coredns";
import { kubeProxyProgram } from "../../node/kube-proxy/kube-proxy";
import { metricsServerProgram } from "../../node/metrics-server/metrics-server";
import type { Pod, Service } from "../../api/types";
import { ADDRESSES, type ClusterNetwork } from "../topology";
import { expectedPorts } from "../../node/runtime/stand-in";

const DNS_PORTS = [53, 5353];

/** The Service that pods ask for names. */
export const dnsService = (services: readonly Service[]): Service | undefined =>
  services
    .filter(({ spec }) => spec.selector !== undefined && spec.ports?.some(({ port }) => port === 53))
    .find(({ metadata }) => /^(?:kube-system|openshift-dns)$/.test(metadata.namespace));

/** The name of the container that answers them; undefined: the pod is another one. */
function dnsContainer({ metadata, spec }: Pod, service: Service | undefined): string | undefined {
  // Some dumps have no Services.
  if (service === undefined) return spec.containers.find(({ name }) => name === "coredns")?.name;
  if (metadata.namespace !== service.metadata.namespace) return undefined;
  const isMeant = Object.entries(service.spec.selector ?? {}).every(
    ([key, value]) => metadata.labels?.[key] === value,
  );
  if (!isMeant) return undefined;
  const answering = spec.containers.find(({ ports }) =>
    ports?.some(({ containerPort }) => DNS_PORTS.includes(containerPort)),
  );
  return (answering ?? spec.containers[0])?.name;
}

/** What runs in place of a container of a pod; undefined: it is no part of the system. */
export function systemPart(
  pod: Pod,
  container: string,
  dns: Service | undefined,
  network: ClusterNetwork,
): ImageProgram | undefined {
  const api = { ip: network.api, port: 443 };
  if (container === "kube-proxy")
    return () =>
      kubeProxyProgram({
        apiServer: { ip: ADDRESSES.loadBalancer, port: ADDRESSES.apiPort },
        clusterCidr: network.pods,
      });
  if (container === "metrics-server")
    return (context) => metricsServerProgram({ apiServer: api, port: expectedPorts(context.container)?.[0] });
  if (container !== dnsContainer(pod, dns)) return undefined;
  return ({ container: config, files }) =>
    corednsProgram({
      apiServer: api,
      port: DNS_PORTS.find((port) => expectedPorts(config)?.includes(port)),
      corefile: () => {
        const text = files.read("/etc/coredns/Corefile");
        return text !== undefined && isUsable(text) ? text : COREFILE;
      },
    });
}

/** Dumps hide some of them, or they ask for plugins that nobody has here. */
function isUsable(text: string): boolean {
  return text.includes("kubernetes") && parseCorefile(text, "").ok;
}
