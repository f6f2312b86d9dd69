/** Pod repairs: drops state that kubelets recompute, and applies what admission would have done. */
import { APPARMOR_CONTAINER } from "../../../shared/kubernetes/profile-annotations";
import { isPodTerminal } from "../../../kubernetes/api/objects/meta";
import { TOKEN_PATH, tokenVolume } from "../../../kubernetes/api/objects/token-volume";
import { qosClass } from "../../../kubernetes/api/objects/qos";
import { pods } from "../../../kubernetes/api/kinds/pod";
import type { Container, Pod, PodSpec, Volume } from "../../../kubernetes/api/types";
import { containersOf, templateOf, withTemplate } from "./templates";
import type { Repair } from "./twin-draft";

/**
 * No container exists at power-on, so pods that may not restart would count as failed. The phase is kept, because
 * running pods are not checked for fit again.
 */
export const dropContainerStatuses: Repair = (cluster) => ({
  put: cluster
    .of(pods)
    .flatMap((pod) => (isPodTerminal(pod) ? [] : [{ ...pod, status: beforePowerOn(pod) }])),
});

function beforePowerOn({ spec, status }: Pod): Pod["status"] {
  const { phase, startTime, conditions, reason, message } = status;
  // The API server rejects status updates for a pod whose QoS class does not match its spec.
  const kept = { phase, qosClass: qosClass(spec), startTime, conditions, reason, message };
  return Object.fromEntries(Object.entries(kept).filter(([, value]) => value !== undefined));
}

/** Tokens come from the twin's own API server. Old clusters had them in Secrets. */
export const renewTokens: Repair = (cluster) => ({
  put: cluster.of(pods).flatMap((pod) => {
    const { spec } = pod;
    const mounted = new Set(
      [...(spec.initContainers ?? []), ...spec.containers].flatMap(({ volumeMounts = [] }) =>
        volumeMounts.flatMap(({ name, mountPath }) => (mountPath === TOKEN_PATH ? [name] : [])),
      ),
    );
    const isToken = ({ name, secret, projected }: Volume): boolean =>
      mounted.has(name) && (secret !== undefined || projected !== undefined);
    if (spec.volumes?.some(isToken) !== true) return [];
    return [
      {
        ...pod,
        spec: { ...spec, volumes: spec.volumes.map((one) => (isToken(one) ? tokenVolume(one.name) : one)) },
      },
    ];
  }),
});

/** A twin has no device drivers, so pods with resource claims would wait forever. */
export const dropResourceClaims: Repair = (cluster) => ({
  put: cluster.all.flatMap((object) => {
    const template = templateOf(object);
    if (template?.spec?.resourceClaims === undefined) return [];
    const { resourceClaims: _claims, containers, initContainers, ...rest } = template.spec;
    const plain = ({
      resources: { claims: _own, ...resources } = {},
      ...container
    }: Container): Container => ({ ...container, resources });
    const spec = {
      ...rest,
      containers: containers.map(plain),
      ...(initContainers && { initContainers: initContainers.map(plain) }),
    };
    return [withTemplate(object, { ...template, spec })];
  }),
});

/** The machines lack their local seccomp and AppArmor profiles, so use the runtime's defaults. */
export const replaceLocalProfiles: Repair = (cluster) => ({
  put: cluster.all.flatMap((object) => {
    const template = templateOf(object);
    if (template?.spec === undefined) return [];
    const { containers, initContainers } = template.spec;
    const annotations = Object.entries(template.metadata?.annotations ?? {});
    if (!annotations.some(namesProfile) && ![template.spec, ...containersOf(template.spec)].some(hasProfile))
      return [];
    const noted = annotations.map((one) => (namesProfile(one) ? [one[0], "runtime/default"] : one));
    const metadata = { ...template.metadata, annotations: Object.fromEntries(noted) };
    const spec = {
      ...withoutProfile(template.spec),
      containers: containers.map(withoutProfile),
      ...(initContainers && { initContainers: initContainers.map(withoutProfile) }),
    };
    const updated = withTemplate(object, { ...template, ...(noted.length > 0 && { metadata }), spec });
    return [
      object.kind === "Pod" && noted.length > 0
        ? { ...updated, metadata: { ...updated.metadata, ...metadata } }
        : updated,
    ];
  }),
});

/** Older manifests set the profile in an annotation. */
const namesProfile = ([key, value]: readonly [string, string]): boolean =>
  key.startsWith(APPARMOR_CONTAINER) && value.startsWith("localhost/");

const PROFILES = ["seccompProfile", "appArmorProfile"] as const;

const profilesOf = ({ securityContext }: PodSpec | Container): readonly string[] =>
  PROFILES.filter((field) => securityContext?.[field]?.type === "Localhost");

const hasProfile = (one: PodSpec | Container): boolean => profilesOf(one).length > 0;

function withoutProfile<T extends PodSpec | Container>(one: T): T {
  const defaults = Object.fromEntries(profilesOf(one).map((field) => [field, { type: "RuntimeDefault" }]));
  return hasProfile(one) ? { ...one, securityContext: { ...one.securityContext, ...defaults } } : one;
}
