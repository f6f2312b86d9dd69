/**
 * Evaluates writes against the Pod Security Standards
 * (`k8s.io/pod-security-admission/{admission/admission,policy/registry}.go`).
 */
import { compareText } from "../../../../shared/text/compare";
import { namespaces } from "../../../api/kinds/namespace";
import { pods } from "../../../api/kinds/pod";
import { invalid } from "../../../api/requests/status";
import type {
  ApiObject,
  Container,
  Labels,
  ObjectMeta,
  Pod,
  PodSpec,
  PodTemplateSpec,
} from "../../../api/types";
import type { Caches } from "../../cache/caches";
import { refuse, type AdmissionAttributes, type AdmissionEnvironment, type Verdict } from "../plugin";
import * as checks from "./checks";
import type { CheckPod, PodSecurityViolation } from "./checks";
import { LEVELS, standardsOf, standardText, type Standard } from "./levels";
import { ownContainers } from "../../../api/objects/restarts";
import { withReason, type PodPart } from "../../../api/requests/failure-reasons";

interface Check {
  readonly check: CheckPod;
  /** The field that it reads, in a container, a volume or the pod's spec. */
  readonly field?: string;
  /** The minor version that introduced the check. */
  readonly since?: number;
}

/** The baseline checks in upstream's order, with the restricted checks that override them. */
const BASELINE: readonly (Check & { readonly stricter?: CheckPod })[] = [
  { check: checks.appArmorProfile, field: "securityContext.appArmorProfile" },
  {
    check: checks.baselineCapabilities,
    field: "securityContext.capabilities.add",
    stricter: checks.restrictedCapabilities,
  },
  { check: checks.hostNamespaces },
  { check: checks.hostPathVolumes, field: "hostPath", stricter: checks.restrictedVolumes },
  { check: checks.hostPorts, field: "ports" },
  { check: checks.hostProbes, since: 34 },
  { check: checks.privileged, field: "securityContext.privileged" },
  {
    check: checks.baselineProcMount,
    field: "securityContext.procMount",
    stricter: checks.restrictedProcMount,
  },
  { check: checks.seLinuxOptions, field: "securityContext.seLinuxOptions" },
  {
    check: checks.baselineSeccomp,
    field: "securityContext.seccompProfile",
    since: 19,
    stricter: checks.restrictedSeccomp,
  },
  { check: checks.sysctls, field: "securityContext.sysctls" },
  { check: checks.windowsHostProcess, field: "securityContext.windowsOptions" },
];
const RESTRICTED: readonly Check[] = [
  { check: checks.allowPrivilegeEscalation, field: "securityContext.allowPrivilegeEscalation", since: 8 },
  { check: checks.restrictedCapabilities, field: "securityContext.capabilities", since: 22 },
  { check: checks.restrictedProcMount, field: "securityContext.procMount", since: 35 },
  { check: checks.restrictedVolumes },
  { check: checks.runAsNonRoot, field: "securityContext.runAsNonRoot" },
  { check: checks.runAsUser, field: "securityContext.runAsUser", since: 23 },
  { check: checks.restrictedSeccomp, field: "securityContext.seccompProfile", since: 19 },
];
const SECCOMP = "seccomp.security.alpha.kubernetes.io/";

function checksOf({ level, version }: Standard): Check[] {
  if (level === "privileged") return [];
  const isThere = ({ since = 0 }: Check): boolean => version >= since;
  const strict = level === "restricted" ? RESTRICTED.filter(isThere) : [];
  const isReplaced = (stricter: CheckPod | undefined): boolean =>
    stricter !== undefined && strict.some(({ check }) => check === stricter);
  return [...BASELINE.filter((entry) => isThere(entry) && !isReplaced(entry.stricter)), ...strict];
}

/** Returns a pod's violations of a standard. */
export const podSecurityViolations = (
  standard: Standard,
  spec: PodSpec,
  meta: ObjectMeta,
): PodSecurityViolation[] =>
  checksOf(standard).flatMap(({ check }) => check(spec, meta, standard.version) ?? []);

/** Locates the first violation, by running its check on each part of the pod alone. */
function violatingPart(standard: Standard, spec: PodSpec): PodPart | undefined {
  const fails = ({ check }: Check, part: PodSpec): boolean => check(part, {}, standard.version) !== undefined;
  const [first, second] = checksOf(standard).filter((one) => fails(one, spec));
  if (first === undefined) return undefined;
  const { check, field: own = "" } = first;
  if (check === checks.hostNamespaces)
    return { field: spec.hostNetwork ? "hostNetwork" : spec.hostPID ? "hostPID" : "hostIPC" };
  // A pod without a securityContext lacks several fields.
  const field = second && own && RESTRICTED.includes(first) ? "securityContext" : own;
  const bare: PodSpec = { ...spec, containers: [], initContainers: [], volumes: [] };
  if (fails(first, bare)) return { field };
  const volume = spec.volumes?.find((one) => fails(first, { ...bare, volumes: [one] }));
  if (volume) return { volume: volume.name, field };
  const container = ownContainers(spec).find((one) => fails(first, { ...bare, containers: [one] }));
  return container && { container: container.name, field };
}

const inFull = (violations: readonly PodSecurityViolation[]): string =>
  violations.map(({ reason, detail }) => `${reason} (${detail})`).join(", ");

export function evaluatePodSecurity(
  attributes: AdmissionAttributes,
  { caches }: AdmissionEnvironment,
  labels: Labels,
): Verdict {
  const { def, object, old, notes } = attributes;
  if (def === namespaces) return judgeNamespace(attributes, caches, labels);
  const { enforce, warn } = standardsOf(labels);
  const found = def === pods ? (object as Pod) : templateOf(object as ApiObject);
  if (found?.spec === undefined) return undefined;
  const { spec, metadata = {} } = found;
  if (def === pods) {
    if (old !== undefined && !isSignificant(found as Pod, old as Pod)) return undefined;
    const violations = podSecurityViolations(enforce, spec, metadata);
    if (violations.length > 0) {
      const why = `violates PodSecurity ${JSON.stringify(standardText(enforce))}: ${inFull(violations)}`;
      const part = violatingPart(enforce, spec);
      return withReason(refuse(attributes, why), { type: "pod-security", level: enforce.level, part });
    }
  }
  const warnViolations = podSecurityViolations(warn, spec, metadata);
  if (warnViolations.length > 0)
    notes?.warnings.push(
      `would violate PodSecurity ${JSON.stringify(standardText(warn))}: ${inFull(warnViolations)}`,
    );
  return undefined;
}

function templateOf(object: ApiObject): PodTemplateSpec | undefined {
  interface WithTemplate {
    readonly template?: PodTemplateSpec;
    readonly spec?: {
      readonly template?: PodTemplateSpec;
      readonly jobTemplate?: { readonly spec?: WithTemplate };
    };
  }
  const { template, spec } = object as unknown as WithTemplate;
  return template ?? spec?.template ?? spec?.jobTemplate?.spec?.template;
}

/** A pod update needs re-evaluation only if it changes images or profiles. */
function isSignificant(pod: Pod, old: Pod): boolean {
  const profiles = ({ metadata }: Pod): string =>
    Object.entries(metadata.annotations ?? {})
      .flatMap(([key, value]) => (key.includes(SECCOMP) ? [`${key}=${value}`] : []))
      .join();
  const images = ({ spec }: Pod): string =>
    [...(spec.initContainers ?? []), ...spec.containers, ...((spec.ephemeralContainers ?? []) as Container[])]
      .map(({ name, image }) => `${name}=${image}`)
      .join();
  return images(pod) !== images(old) || profiles(pod) !== profiles(old);
}

function judgeNamespace(
  { object, old, operation, notes }: AdmissionAttributes,
  caches: Caches,
  labels: Labels,
): Verdict {
  const name = object?.metadata.name ?? "";
  const { enforce, errors } = standardsOf(labels);
  const before = standardsOf(old?.metadata.labels ?? {});
  const isNews = JSON.stringify(errors) !== JSON.stringify(before.errors);
  if (errors.length > 0 && (operation === "CREATE" || isNews)) return invalid("", "Namespace", name, errors);
  const isStricter =
    enforce.version !== before.enforce.version ||
    LEVELS.indexOf(enforce.level) > LEVELS.indexOf(before.enforce.level);
  if (operation === "CREATE" || enforce.level === "privileged" || !isStricter) return undefined;
  notes?.warnings.push(...warningsOfPods(caches, name, enforce));
  return undefined;
}

/** Warnings about existing pods that would now be rejected: one line per set of violations. */
function warningsOfPods(caches: Caches, namespace: string, standard: Standard): string[] {
  const byReasons = new Map<string, string[]>();
  for (const object of caches.of(pods).inNamespace(namespace)) {
    const { spec, metadata } = object as Pod;
    const reasons = podSecurityViolations(standard, spec, metadata).map(({ reason }) => reason);
    if (reasons.length === 0) continue;
    const key = reasons.join(", ");
    byReasons.set(key, [...(byReasons.get(key) ?? []), metadata.name]);
  }
  if (byReasons.size === 0) return [];
  const lines = [...byReasons].map(([reasons, found]) => {
    const [first = ""] = found.sort(compareText);
    const others = found.length - 1;
    const more = others === 0 ? "" : ` (and ${others} other ${others === 1 ? "pod" : "pods"})`;
    return `${first}${more}: ${reasons}`;
  });
  const level = JSON.stringify(standardText(standard));
  return [
    `existing pods in namespace ${JSON.stringify(namespace)} violate the new PodSecurity enforce level ${level}`,
    ...lines.sort(compareText),
  ];
}
