/** kubesec: scores the pod security settings of a manifest. */
import type { Task } from "../kit/kernel";
import { archiveAtGitHub, type Release } from "../kit/releases";
import { at, goFlags, isRecord, recordsIn, textIn, textsIn } from "../kit/shared";
import { reportToolError, programs, readNamed, type ShellIo, type Tool } from "../kit/shell";

/** The real CLI's flags for these commands. Most are ignored. */
const FLAGS = `absolute-path debug exit-code= format,f= kubernetes-version= output,o= rules,r= schema-location=
  template,t=`;

interface Rule {
  readonly id: string;
  readonly selector: string;
  readonly reason: string;
  readonly points: number;
  /** Tests the pod spec or one of its containers. */
  readonly holds: (spec: unknown, container: unknown) => boolean;
}

const security = (value: unknown, field: string): unknown => at(value, `securityContext.${field}`);
const isTrue =
  (path: string) =>
  (spec: unknown): boolean =>
    at(spec, path) === true;
const has =
  (path: string) =>
  (_spec: unknown, container: unknown): boolean =>
    at(container, path) !== undefined;
/** Tests the container's setting, falling back to the pod's. */
const either = (field: string, test: (value: unknown) => boolean) => (spec: unknown, container: unknown) =>
  test(security(container, field) ?? security(spec, field));
const numberAbove = (limit: number) => (value: unknown) => typeof value === "number" && value > limit;

const RULES: readonly Rule[] = [
  {
    id: "CapSysAdmin",
    selector: "containers[] .securityContext .capabilities .add == SYS_ADMIN",
    reason: "CAP_SYS_ADMIN is the most privileged capability and should always be avoided",
    points: -30,
    holds: (_, one) => textsIn(security(one, "capabilities.add")).includes("SYS_ADMIN"),
  },
  {
    id: "Privileged",
    selector: "containers[] .securityContext .privileged == true",
    reason: "Privileged containers can do nearly all that the machine's root can",
    points: -30,
    holds: (_, one) => security(one, "privileged") === true,
  },
  {
    id: "AllowPrivilegeEscalation",
    selector: "containers[] .securityContext .allowPrivilegeEscalation == true",
    reason: "A process may get more rights than its parent has",
    points: -7,
    holds: (_, one) => security(one, "allowPrivilegeEscalation") === true,
  },
  {
    id: "HostPID",
    selector: ".spec .hostPID == true",
    reason: "The pod sees the processes of its machine",
    points: -9,
    holds: isTrue("hostPID"),
  },
  {
    id: "HostIPC",
    selector: ".spec .hostIPC == true",
    reason: "The pod can talk to the processes of its machine",
    points: -9,
    holds: isTrue("hostIPC"),
  },
  {
    id: "HostNetwork",
    selector: ".spec .hostNetwork == true",
    reason: "The pod is in the network of its machine",
    points: -9,
    holds: isTrue("hostNetwork"),
  },
  {
    id: "DockerSock",
    selector: "volumes[] .hostPath .path == /var/run/docker.sock",
    reason: "Whoever has this socket has all containers of the machine",
    points: -9,
    holds: (spec) =>
      recordsIn(at(spec, "volumes")).some((one) => at(one, "hostPath.path") === "/var/run/docker.sock"),
  },
  {
    id: "ServiceAccountName",
    selector: ".spec .serviceAccountName",
    reason: "Service accounts restrict Kubernetes API access and should be configured with least privilege",
    points: 3,
    holds: (spec) => at(spec, "serviceAccountName") !== undefined,
  },
  {
    id: "ApparmorAny",
    selector: "containers[] .securityContext .appArmorProfile",
    reason: "Profiles of AppArmor may protect from what nobody knows yet",
    points: 3,
    holds: either("appArmorProfile", isRecord),
  },
  {
    id: "SeccompAny",
    selector: "containers[] .securityContext .seccompProfile",
    reason: "Seccomp profiles set minimum privilege and secure against unknown threats",
    points: 1,
    holds: either("seccompProfile", isRecord),
  },
  {
    id: "AutomountServiceAccountToken",
    selector: ".spec .automountServiceAccountToken == false",
    reason: "A pod that does not ask the API needs no token for it",
    points: 1,
    holds: (spec) => at(spec, "automountServiceAccountToken") === false,
  },
  {
    id: "CapDropAny",
    selector: "containers[] .securityContext .capabilities .drop",
    reason: "Reducing kernel capabilities available to a container limits its attack surface",
    points: 1,
    holds: has("securityContext.capabilities.drop"),
  },
  {
    id: "CapDropAll",
    selector: 'containers[] .securityContext .capabilities .drop | index("ALL")',
    reason: "Drop all capabilities and add only those required to reduce syscall attack surface",
    points: 1,
    holds: (_, one) => textsIn(security(one, "capabilities.drop")).includes("ALL"),
  },
  {
    id: "ReadOnlyRootFilesystem",
    selector: "containers[] .securityContext .readOnlyRootFilesystem == true",
    reason: "An immutable root filesystem can prevent malicious binaries being added to PATH",
    points: 1,
    holds: (_, one) => security(one, "readOnlyRootFilesystem") === true,
  },
  {
    id: "RunAsNonRoot",
    selector: "containers[] .securityContext .runAsNonRoot == true",
    reason: "Force the running image to run as a non-root user to ensure least privilege",
    points: 1,
    holds: either("runAsNonRoot", (value) => value === true),
  },
  {
    id: "RunAsUser",
    selector: "containers[] .securityContext .runAsUser -gt 10000",
    reason: "Run as a high-UID user to avoid conflicts with the host's user table",
    points: 1,
    holds: either("runAsUser", numberAbove(10_000)),
  },
  {
    id: "RunAsGroup",
    selector: "containers[] .securityContext .runAsGroup -gt 10000",
    reason: "Run as a high-UID group to avoid conflicts with the host's groups",
    points: 1,
    holds: either("runAsGroup", numberAbove(10_000)),
  },
  ...(["limits", "requests"] as const).flatMap((kind) =>
    (["cpu", "memory"] as const).map((what): Rule => ({
      id: `${kind === "limits" ? "Limits" : "Requests"}${what === "cpu" ? "CPU" : "Memory"}`,
      selector: `containers[] .resources .${kind} .${what}`,
      reason:
        kind === "limits"
          ? `Enforcing ${what} limits prevents DOS via resource exhaustion`
          : `Enforcing ${what} requests aids a fair balancing of resources across the cluster`,
      points: 1,
      holds: has(`resources.${kind}.${what}`),
    })),
  ),
];

/** Paths to the pod spec in different kinds. */
const PLACES = ["spec.jobTemplate.spec.template.spec", "spec.template.spec", "spec"];

const shown = ({ id, selector, reason, points }: Rule): object => ({ id, selector, reason, points });

function judged(object: Readonly<Record<string, unknown>>, fileName: string): object {
  const kind = textIn(object, "kind");
  const metadata = at(object, "metadata");
  const name = `${kind}/${textIn(metadata, "name")}.${textIn(metadata, "namespace") || "default"}`;
  const spec = PLACES.map((path) => at(object, path)).find(
    (one) => recordsIn(at(one, "containers")).length > 0,
  );
  if (spec === undefined)
    return {
      object: name,
      valid: false,
      fileName,
      message: "This resource kind is not supported by kubesec",
      score: 0,
      scoring: {},
    };
  const containers = recordsIn(at(spec, "containers"));
  const [met, open] = [true, false].map((wish) =>
    RULES.filter((rule) => containers.some((one) => rule.holds(spec, one)) === wish),
  );
  const critical = (met ?? []).filter(({ points }) => points < 0);
  const passed = (met ?? []).filter(({ points }) => points > 0);
  const score = (met ?? []).reduce((sum, { points }) => sum + points, 0);
  const advise = (open ?? []).filter(({ points }) => points > 0);
  return {
    object: name,
    valid: true,
    fileName,
    message: `${score < 0 ? "Failed" : "Passed"} with a score of ${score} points`,
    score,
    scoring: {
      ...(critical.length > 0 && { critical: critical.map(shown) }),
      ...(passed.length > 0 && { passed: passed.map(shown) }),
      ...(advise.length > 0 && { advise: advise.map(shown) }),
    },
  };
}

export function* kubesec(io: ShellIo): Task<number> {
  const [verb = "", file] = goFlags(io.args, FLAGS).rest;
  if (verb === "version") {
    io.out("version 2.14.2\n");
    return 0;
  }
  if (verb !== "scan" || file === undefined) return reportToolError(io, "Here: kubesec scan FILE");
  const isInput = file === "-" || file === "/dev/stdin";
  const text = isInput ? yield* io.input.rest() : readNamed(io, file);
  if (text === undefined) return 1;
  const objects = text
    .split(/^---.*$/m)
    .map((part) => programs.get().yaml.read(part))
    .flatMap((read) => (read.ok && isRecord(read.value) ? [read.value] : []));
  const all = objects.map((object) => judged(object, isInput ? "STDIN" : file));
  io.out(`${JSON.stringify(all, null, 2)}\n`);
  return all.some((one) => "score" in one && Number(one.score) < 0) ? 2 : 0;
}

export const TOOLS: Readonly<Record<string, Tool>> = {
  kubesec: { run: kubesec, help: ["scan FILE", "scans a manifest for security risks"] },
};

export const RELEASES: readonly Release[] = [archiveAtGitHub("kubesec")];
