/** What does not work because something is missing here, not in the manifests. */
import { whyPod } from "../../scene/why/pod";
import { sourceOf, type Source } from "../../scene/source";
import { conditionHolds, controllerOf } from "../../sim/api/objects/meta";
import { selectsPod } from "../../sim/api/objects/policy-selection";
import type { Container, ContainerStatus, Pod, PodSpec, StoredObject } from "../../sim/api/types";
import type { Cluster } from "../../sim/cluster/cluster";
import type { TwinDeed } from "../../shared/twin";
import { imageOf } from "../../sim/node/runtime/image-catalog";
import type { Fields } from "../../twin/reading/objects";
import { isModelled } from "../../twin/repair/models";
import { containersOf, templateOf } from "../../twin/repair/templates";
import { idOf } from "../input/manifests";
import { storedOf } from "./generated-objects";

/** Names a container of a manifest, in whatever pod it is. */
export const containerKey = (namespace: string, name: string, image = ""): string =>
  `${namespace}/${name}/${image}`;

/** Shells say by these exit codes that there is no such program. */
const NOT_FOUND: ReadonlySet<number | undefined> = new Set([126, 127]);

const isLost = ({ state, lastState }: ContainerStatus): boolean =>
  [state, lastState].some((one) => NOT_FOUND.has(one?.terminated?.exitCode));

/** Containers whose scripts or probes need what is not there: that is our ignorance. */
export function* lackingIn(cluster: Cluster): Generator<string> {
  const { recorded } = cluster;
  const probed = new Set(
    [...recorded.events.values()].flatMap(
      ({ reason, message = "", involvedObject: { namespace, name, fieldPath } }) =>
        reason === "Unhealthy" && /not found\W*(?:in \$PATH.*)?$/.test(message)
          ? [`${namespace}/${name}/${fieldPath}`]
          : [],
    ),
  );
  const source = sourceOf(cluster, undefined);
  for (const pod of recorded.pods.values()) {
    const { metadata, spec, status } = pod;
    for (const { name, image } of spec.containers) {
      const one = status.containerStatuses?.find((container) => container.name === name);
      const isProbed = probed.has(`${metadata.namespace}/${metadata.name}/spec.containers{${name}}`);
      if (isProbed || (one !== undefined && isLost(one))) yield containerKey(metadata.namespace, name, image);
    }
    const errands = [
      ...(spec.initContainers ?? []),
      ...(spec.restartPolicy === "Always" ? [] : spec.containers),
    ];
    const statuses = [...(status.initContainerStatuses ?? []), ...(status.containerStatuses ?? [])];
    const stuck = errands.find(
      ({ name }) => statuses.find((one) => one.name === name)?.state?.terminated?.exitCode !== 0,
    );
    if (stuck === undefined || source === undefined || isOwnFault(source, pod, stuck)) continue;
    yield containerKey(metadata.namespace, stuck.name, stuck.image);
  }
  // A Job that gives up takes pods along that would still try: nobody can say why it failed.
  const owners = new Set([...recorded.pods.values()].map((pod) => controllerOf(pod)?.uid));
  for (const { metadata, spec, status } of recorded.jobs.values())
    if (conditionHolds(status.conditions, "Failed") && !owners.has(metadata.uid))
      for (const { name, image } of spec.template.spec?.containers ?? [])
        yield containerKey(metadata.namespace, name, image);
}

/** How programs say that there is no such name. */
const NO_NAME =
  /(?:can't (?:find|resolve)|bad address|resolve host:?|translate host name|Unknown MySQL server host) ['"]?([\w.-]+)/;

/** And that no name server answers. */
const NO_NAME_SERVER = /no servers could be reached/;

/** And the API server, that somebody has no right. */
const NO_RIGHT = /\(Forbidden\): .*User "system:serviceaccount:/;

/** And that there is no such file. */
const NO_FILE = /['" ](\/[^'":]+)['"]?: No such file or directory/;

/**
 * Does it want a Service or a file that the manifests should have brought, or does one of their policies stop it? Other
 * sites and disks say nothing.
 */
function isOwnFault(source: Source, pod: Pod, { volumeMounts = [] }: Container): boolean {
  const pods = source.pods();
  const namespaces = new Set(pods.map(({ metadata }) => metadata.namespace));
  return whyPod(source, pod).reasons.some(({ key, values }) => {
    if (key === "stopped") return true;
    if (key !== "last-words") return false;
    if (NO_RIGHT.test(values.text)) return true;
    if (NO_NAME_SERVER.test(values.text)) return isWalledIn(source, pod);
    const [, file] = NO_FILE.exec(values.text) ?? [];
    if (file !== undefined) return !volumeMounts.some(({ mountPath }) => file.startsWith(mountPath));
    const [, name] = NO_NAME.exec(values.text) ?? [];
    const parts = name?.split(".") ?? [];
    // A pod of a Service without an address of its own.
    if (parts.length > 1 && pods.some(({ metadata }) => metadata.name === parts[0])) parts.shift();
    const [service, namespace, kind = "svc"] = parts;
    const { services } = source.cluster.recorded;
    // It stands for another site.
    if (services.get(`${namespace ?? pod.metadata.namespace}/${service}`)?.spec.type === "ExternalName")
      return false;
    return name !== undefined && kind === "svc" && (namespace === undefined || namespaces.has(namespace));
  });
}

const isWalledIn = ({ cluster }: Source, pod: Pod): boolean =>
  [...cluster.recorded.networkPolicies.values()].some(
    (policy) => policy.spec.policyTypes?.includes("Egress") === true && selectsPod(policy, pod),
  );

/** Stubs for the containers without a model, and fallback stubs for those with one. */
export function planStubs(
  manifests: readonly Fields[],
  generated: readonly Fields[],
): Record<"deeds" | "modelled", readonly TwinDeed[]> {
  const own = storedOf(manifests);
  const ids = new Set(generated.map(idOf));
  return {
    deeds: own.flatMap((object) => stubsOf(object, (...one) => !runsAsItIs(object, ...one, ids))),
    modelled: own.flatMap((object) => stubsOf(object, (...one) => runsAsItIs(object, ...one, ids))),
  };
}

/** Of containers of which `isMeant` it is taken that they work. */
function stubsOf(
  object: StoredObject,
  isMeant: (spec: PodSpec, container: Container) => boolean,
): readonly TwinDeed[] {
  const spec = templateOf(object)?.spec;
  const { namespace = "default" } = object.metadata;
  return containersOf(spec).flatMap((container) => {
    if (spec === undefined || !isMeant(spec, container)) return [];
    const { name, image = "", restartPolicy } = container;
    const ends = restartPolicy !== "Always" && spec.initContainers?.includes(container) === true;
    const told = { namespace, container: name, image };
    return [ends ? { ...told, does: "ends", exitCode: 0 } : { ...told, does: "runs" }];
  });
}

/** A program that is modelled here, and reads nothing that was made up. */
function runsAsItIs(
  { metadata: { namespace = "default" } }: StoredObject,
  spec: PodSpec,
  container: Container,
  made: ReadonlySet<string>,
): boolean {
  if (!isKnown(container, spec)) return false;
  if (imageOf({ image: container.image ?? "" })?.isPrivate === true) return false;
  const mounted = new Set(container.volumeMounts?.map(({ name }) => name));
  return !spec.volumes?.some(
    ({ name, configMap }) => mounted.has(name) && made.has(`ConfigMap/${namespace}/${configMap?.name}`),
  );
}

/** Something that an image which is modelled can do: a program of its own, or a script. */
function isKnown(container: Container, spec: PodSpec): boolean {
  const isErrand =
    spec.initContainers?.includes(container) === true || (spec.restartPolicy ?? "Always") !== "Always";
  return isModelled({ ...container, command: [] }, isErrand ? { ...spec, initContainers: [] } : spec);
}
