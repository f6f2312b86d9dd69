/** Target discovery from static lists and from the API, using the pod's service account (`discovery/kubernetes`). */
import {
  endpoints,
  endpointSlices,
  isPodReady,
  nodes,
  pods,
  services,
  type ApiObject,
  type Pod,
  type ResourceDefinition,
} from "../kit/api";
import { Informer, type RestClient } from "../kit/client";
import { podClient } from "../kit/pod-client";
import type { Call } from "../kit/runtime";
import { at, recordsIn, textsIn } from "../kit/shared";
import { labelName, labelsIn, wordAt, type Job } from "./config";
import type { Labels } from "./store";

/** Adds the meta label prefix, which this file omits elsewhere, and maps `address` to `__address__`. */
const prefixed = ({ address = "", ...labels }: Labels): Labels => ({
  __address__: address,
  ...Object.fromEntries(Object.entries(labels).map(([name, value]) => [`__meta_kubernetes_${name}`, value])),
});

function metaOf(role: string, object: ApiObject | undefined): Labels {
  if (object === undefined) return {};
  const { name = "", namespace, labels, annotations } = object.metadata;
  const made: Record<string, string> = { [`${role}_name`]: name, ...(namespace && { namespace }) };
  for (const [kind, all] of Object.entries({ label: labels, annotation: annotations }))
    for (const [key, value] of Object.entries(all ?? {})) {
      made[`${role}_${kind}_${labelName(key)}`] = value;
      made[`${role}_${kind}present_${labelName(key)}`] = "true";
    }
  return made;
}

function ofPod(pod: Pod): Labels {
  const owner = pod.metadata.ownerReferences?.find(({ controller }) => controller === true);
  return labelsIn({
    ...metaOf("pod", pod),
    pod_ip: pod.status.podIP,
    pod_ready: isPodReady(pod),
    pod_phase: pod.status.phase,
    pod_node_name: pod.spec.nodeName,
    pod_host_ip: pod.status.hostIP,
    pod_uid: pod.metadata.uid,
    pod_controller_kind: owner?.kind,
    pod_controller_name: owner?.name,
  });
}

/** One target per container port, and one per container without ports. */
const portsOf = ({ spec, status }: Pod): readonly Labels[] =>
  [...spec.containers, ...(spec.initContainers ?? [])].flatMap(({ name, image, ports = [] }, i) =>
    (ports.length === 0 ? [undefined] : ports).map((port) =>
      labelsIn({
        address: port === undefined ? status.podIP : `${status.podIP}:${port.containerPort}`,
        pod_container_name: name,
        pod_container_image: image,
        pod_container_init: i >= spec.containers.length,
        pod_container_port_name: port?.name,
        pod_container_port_number: port?.containerPort,
        pod_container_port_protocol: port?.protocol,
      }),
    ),
  );

/** Targets for a Service's endpoints, plus their pods' additional ports. */
function behind(shared: Labels, found: readonly (readonly [Labels, Pod | undefined])[]): readonly Labels[] {
  const named = new Set(found.map(([{ address }]) => address));
  const others = [...new Set(found.map(([, pod]) => pod))].flatMap((pod) =>
    (pod?.status.podIP === undefined ? [] : portsOf(pod))
      .filter(({ address = "" }) => address.includes(":") && !named.has(address))
      .map((port) => [port, pod] as const),
  );
  return [...found, ...others].map(([labels, pod]) => ({
    ...shared,
    ...(pod && { ...ofPod(pod), ...portsOf(pod).find(({ address }) => address === labels["address"]) }),
    ...labels,
  }));
}

type See = <T extends ApiObject>(def: ResourceDefinition<T>) => Informer<T>;

function podAt(see: See, address: unknown): Pod | undefined {
  const key = `${wordAt(address, "targetRef.namespace")}/${wordAt(address, "targetRef.name")}`;
  return wordAt(address, "targetRef.kind") === "Pod" ? see(pods).get(key) : undefined;
}

const ROLES: Readonly<Record<string, (see: See) => readonly Labels[]>> = {
  node: (see) =>
    see(nodes)
      .list()
      .map((node) => {
        const all = recordsIn(at(node, "status.addresses")).map((one) => [
          `node_address_${wordAt(one, "type")}`,
          one["address"],
        ]);
        const known = labelsIn(Object.fromEntries(all));
        const port = wordAt(node, "status.daemonEndpoints.kubeletEndpoint.Port", "10250");
        return { ...metaOf("node", node), ...known, address: `${known["node_address_InternalIP"]}:${port}` };
      }),
  pod: (see) =>
    see(pods)
      .list()
      .flatMap((pod) => (pod.status.podIP ? portsOf(pod).map((port) => ({ ...ofPod(pod), ...port })) : [])),
  service: (see) =>
    see(services)
      .list()
      .flatMap((service) =>
        (service.spec.ports ?? []).map(({ name, port, protocol }) =>
          labelsIn({
            ...metaOf("service", service),
            address: `${service.metadata.name}.${service.metadata.namespace}.svc:${port}`,
            service_type: service.spec.type,
            service_cluster_ip: service.spec.clusterIP,
            service_port_name: name,
            service_port_number: port,
            service_port_protocol: protocol,
          }),
        ),
      ),
  endpoints: (see) =>
    see(endpoints)
      .list()
      .flatMap((whole) => {
        const found = (whole.subsets ?? []).flatMap(
          ({ ports = [], addresses = [], notReadyAddresses = [] }) =>
            ports.flatMap((port) =>
              [...addresses, ...notReadyAddresses].map((one, i) => {
                const labels = labelsIn({
                  address: `${one.ip}:${port.port}`,
                  endpoint_port_name: port.name,
                  endpoint_port_protocol: port.protocol,
                  endpoint_ready: i < addresses.length,
                  endpoint_node_name: one.nodeName,
                  endpoint_address_target_kind: one.targetRef?.kind,
                  endpoint_address_target_name: one.targetRef?.name,
                });
                return [labels, podAt(see, one)] as const;
              }),
            ),
        );
        const service = see(services).get(`${whole.metadata.namespace}/${whole.metadata.name}`);
        return behind({ ...metaOf("endpoints", whole), ...metaOf("service", service) }, found);
      }),
  endpointslice: (see) =>
    see(endpointSlices)
      .list()
      .flatMap((slice) => {
        const found = (slice.ports ?? []).flatMap((port) =>
          (slice.endpoints ?? []).map((one) => {
            const labels = labelsIn({
              address: `${one.addresses[0]}:${port.port}`,
              endpointslice_port: port.port,
              endpointslice_port_name: port.name,
              endpointslice_port_protocol: port.protocol,
              endpointslice_endpoint_conditions_ready: one.conditions?.ready,
              endpointslice_endpoint_node_name: one.nodeName,
              endpointslice_address_target_kind: one.targetRef?.kind,
              endpointslice_address_target_name: one.targetRef?.name,
            });
            return [labels, podAt(see, one)] as const;
          }),
        );
        const { namespace, labels } = slice.metadata;
        const service = see(services).get(`${namespace}/${labels?.["kubernetes.io/service-name"]}`);
        return behind({ ...metaOf("endpointslice", slice), ...metaOf("service", service) }, found);
      }),
};

export class Discovery {
  /** Set on any change, and cleared by the consumer. */
  isNew = true;
  readonly #call: Call;
  readonly #warn: (text: string) => void;
  readonly #informers = new Map<string, unknown>();
  #client: RestClient | undefined;

  constructor(call: Call, warn: (text: string) => void) {
    this.#call = call;
    this.#warn = warn;
  }

  /** A job's targets before relabeling. */
  targetsOf({ said }: Job, unheeded: Set<string>): readonly Labels[] {
    const listed = recordsIn(said["static_configs"]).flatMap(({ targets, labels }) =>
      textsIn(targets).map((__address__) => ({ ...labelsIn(labels), __address__ })),
    );
    const found = recordsIn(said["kubernetes_sd_configs"]).flatMap((source) => {
      const role = wordAt(source, "role");
      const find = Object.hasOwn(ROLES, role) ? ROLES[role] : undefined;
      if (find === undefined) unheeded.add(`the role "${role}"`);
      for (const key of ["api_server", "kubeconfig_file", "attach_metadata"])
        if (source[key]) unheeded.add(key);
      const client = (this.#client ??= podClient(this.#call, "Prometheus"));
      if (client === undefined) this.#warn("Cannot create service discovery: the pod has no token");
      if (find === undefined || client === undefined) return [];
      const home =
        at(source, "namespaces.own_namespace") === true ? [this.#call.context.sandbox.namespace] : [];
      const names = role === "node" ? [] : [...textsIn(at(source, "namespaces.names")), ...home];
      return (names.length === 0 ? [undefined] : names).flatMap((namespace) =>
        find((def) => this.#follow(client, def, namespace, source)),
      );
    });
    return [...listed, ...found.map(prefixed)];
  }

  #follow<T extends ApiObject>(
    client: RestClient,
    def: ResourceDefinition<T>,
    namespace: string | undefined,
    source: object,
  ): Informer<T> {
    const selector = recordsIn(at(source, "selectors")).find(({ role }) => role === def.kind.toLowerCase());
    const [labelSelector, fieldSelector] = ["label", "field"].map(
      (key) => wordAt(selector, key) || undefined,
    );
    const key = [def.kind, namespace, labelSelector, fieldSelector].join("\n");
    // The key determines the informer's type.
    const known = this.#informers.get(key) as Informer<T> | undefined;
    if (known !== undefined) return known;
    const logFailure = (type: string, why: string): void => this.#warn(`failed to list ${type}: ${why}`);
    const informer = new Informer(client, def, { namespace, labelSelector, fieldSelector, logFailure });
    const changed = (): void => void (this.isNew = true);
    informer.addHandler({ onAdd: changed, onUpdate: changed, onDelete: changed });
    informer.start(client.process);
    this.#informers.set(key, informer);
    return informer;
  }
}
