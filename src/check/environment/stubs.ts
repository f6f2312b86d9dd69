/** What does not work because something is missing here, not in the manifests. */
import { whyPod } from "../../scene/why/pod";
import { sourceOf, type Source } from "../../scene/source";
import { conditionHolds, controllerOf } from "../../sim/api/objects/meta";
import { selectsPod } from "../../sim/api/objects/policy-selection";
import type { Container, ContainerStatus, Pod } from "../../sim/api/types";
import type { Cluster } from "../../sim/cluster/cluster";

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
