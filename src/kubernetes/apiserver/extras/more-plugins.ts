/** Admission plugins that are disabled by default (`plugin/pkg/admission`). */
import { isRecord } from "../../../shared/data/record";
import { namespaces } from "../../api/kinds/namespace";
import { pods } from "../../api/kinds/pod";
import type { PodSpec } from "../../api/types";
import type { Task } from "../../../machine/kernel/task";
import { refuse, type AdmissionAttributes, type AdmissionPlugin, type Verdict } from "../admission/plugin";
import { ensure, make } from "../hooks/bootstrap";
import type { Server } from "../server";

const isNewPod: AdmissionPlugin["handles"] = (def, subresource, operation) =>
  def === pods && subresource === "" && operation === "CREATE";

const isPodSpec = (value: unknown): value is PodSpec => isRecord(value) && Array.isArray(value["containers"]);

/** Mutates a new pod's spec, unless `change` returns undefined. */
function changed(attributes: AdmissionAttributes, change: (spec: PodSpec) => PodSpec | undefined): void {
  const { object } = attributes;
  const spec =
    object !== undefined && "spec" in object && isPodSpec(object.spec) ? change(object.spec) : undefined;
  if (object !== undefined && spec !== undefined) attributes.object = Object.assign({}, object, { spec });
}

/** Forces image pulls, so that a pod cannot use a cached image without credentials. */
const alwaysPullImages: AdmissionPlugin = {
  name: "AlwaysPullImages",
  handles: isNewPod,
  admit(attributes) {
    const pulled = <T extends object>(one: T) => ({ ...one, imagePullPolicy: "Always" });
    changed(attributes, (spec) => ({
      ...spec,
      containers: spec.containers.map(pulled),
      ...(spec.initContainers && { initContainers: spec.initContainers.map(pulled) }),
    }));
    return undefined;
  },
};

const alwaysDeny: AdmissionPlugin = {
  name: "AlwaysDeny",
  handles: () => true,
  admit: (attributes) => refuse(attributes, "admission control is denying all modifications"),
};

/** Creates the request's namespace if it is missing. */
const namespaceAutoProvision = (server: () => Server): AdmissionPlugin => ({
  name: "NamespaceAutoProvision",
  handles: (def, subresource, operation) => def.namespaced && subresource === "" && operation === "CREATE",
  *admit({ namespace }): Task<Verdict> {
    yield* ensure(server(), { def: namespaces, object: make(namespaces, { name: namespace }) });
    return undefined;
  },
});

const NODE_SELECTOR = "scheduler.alpha.kubernetes.io/node-selector";

/** Applies a namespace's node selector annotation to its pods. */
const podNodeSelector: AdmissionPlugin = {
  name: "PodNodeSelector",
  handles: isNewPod,
  admit(attributes, { caches }) {
    const holder = caches.find(namespaces, "", attributes.namespace);
    const annotation = holder?.metadata.annotations?.[NODE_SELECTOR] ?? "";
    const wanted = new Map(
      annotation.split(",").flatMap((pair) => {
        const [key = "", value = ""] = pair.split("=");
        return key.trim() === "" ? [] : [[key.trim(), value.trim()] as const];
      }),
    );
    let conflicts = false;
    changed(attributes, (spec) => {
      const own = spec.nodeSelector ?? {};
      conflicts = Array.from(wanted).some(([key, value]) => (own[key] ?? value) !== value);
      const nodeSelector = { ...own, ...Object.fromEntries(wanted) };
      return conflicts || wanted.size === 0 ? undefined : { ...spec, nodeSelector };
    });
    if (!conflicts) return undefined;
    return refuse(attributes, "pod node label selector conflicts with its namespace node label selector");
  },
};

export const morePlugins = (server: () => Server): readonly AdmissionPlugin[] => [
  namespaceAutoProvision(server),
  alwaysPullImages,
  podNodeSelector,
  alwaysDeny,
];
