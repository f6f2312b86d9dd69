/** The checks before an upgrade (cmd/kubeadm/app/phases/upgrade: health.go, policy.go). */
import { readJson } from "../../../../shared/data/read-json";
import { at, listIn } from "../../../../shared/data/record";
import type { GoFlags } from "../../../../shared/programs/go-flags";
import { conditionStatus } from "../../../../kubernetes/api/objects/meta";
import { EPOCH_SECONDS } from "../../../../shared/pki/authorities";
import type { Node } from "../../../../kubernetes/api/types";
import { minorOf } from "../../../../shared/kubernetes/version";
import type { Task } from "../../../../machine/kernel/task";
import { MS } from "../../../../machine/kernel/time";
import type { ShellIo } from "../../../../machine/userland/shell/shell-io";
import { compareVersions } from "../../../../machine/userland/tools/kube-packages";
import { CONTROL_PLANE, manifestPath } from "./upgrade-pods";

const CONTROL_PLANE_LABEL = "node-role.kubernetes.io/control-plane";
const MAX_KUBELET_SKEW = 3;
/** The time that kubeadm waits for the Job, as Go prints it. */
const JOB_TIMEOUT = "1m0s";
/** Slightly longer than the timeout. The Job fails after this long, and is deleted as long after it has ended. */
const JOB_DEADLINE_SECONDS = 65;

/** Undefined if the request failed; kubectl has then printed its error. */
export function* listNodes(io: ShellIo): Task<readonly Node[] | undefined> {
  const items = at(readJson(yield* io.output("kubectl get nodes -o json")), "items");
  // The items come from the API server, so the cast is safe.
  const nodes = listIn(items) as readonly Node[];
  return nodes.length === 0 ? undefined : nodes;
}

/** Runs a Job, which needs the controllers, the scheduler and a kubelet. @returns the error */
function* runTestJob(io: ShellIo): Task<string | undefined> {
  const name = `upgrade-health-check-${EPOCH_SECONDS * 1000 + Math.floor(io.process.wallTime / MS)}`;
  const pod = {
    restartPolicy: "Never",
    tolerations: [{ key: CONTROL_PLANE_LABEL, effect: "NoSchedule" }],
    containers: [{ name: "upgrade-health-check", image: "registry.k8s.io/pause:3.10.2", args: ["-v"] }],
  };
  const spec = {
    backoffLimit: 0,
    activeDeadlineSeconds: JOB_DEADLINE_SECONDS,
    ttlSecondsAfterFinished: JOB_DEADLINE_SECONDS,
    template: { spec: pod },
  };
  const job = JSON.stringify({ apiVersion: "batch/v1", kind: "Job", metadata: { name }, spec });
  const code = yield* io.runLine(
    `echo '${job}' | kubectl create -n kube-system -f - > /dev/null && kubectl wait -n kube-system job/${name} ` +
      `--for=condition=Complete --timeout=${JOB_TIMEOUT} > /dev/null 2>&1`,
  );
  if (code === 0) return undefined;
  const subject = `Job "${name}" in the namespace "kube-system"`;
  return `${subject} did not complete in ${JOB_TIMEOUT}: no condition of type Complete`;
}

/** Runs the health checks, printing ignored failures as warnings. @returns an error for any other failures */
export function* checkHealth(io: ShellIo, nodes: readonly Node[], flags: GoFlags): Task<string | undefined> {
  io.out("[upgrade] Running cluster health checks\n");
  const runsJob = !flags.has("dry-run") && nodes.some(({ spec }) => spec.unschedulable !== true);
  const notReady = nodes
    .filter(({ metadata }) => metadata.labels?.[CONTROL_PLANE_LABEL] !== undefined)
    .filter(({ status }) => conditionStatus(status.conditions, "Ready") !== "True")
    .map(({ metadata }) => metadata.name);
  const missing = CONTROL_PLANE.map(manifestPath).filter((path) => !io.files.isFile(path));
  const failures = {
    CreateJob: runsJob && (yield* runTestJob(io)),
    ControlPlaneNodesReady:
      notReady.length > 0 && `there are NotReady control-planes in the cluster: [${notReady.join(" ")}]`,
    StaticPodManifest: missing.length > 0 && `Manifest files not found: [${missing.join(" ")}]`,
  };
  const ignored = new Set(
    flags.all("ignore-preflight-errors").flatMap((list) => list.toLowerCase().split(",")),
  );
  let errors = "";
  for (const [check, message] of Object.entries(failures)) {
    if (!message) continue;
    if (ignored.has("all") || ignored.has(check.toLowerCase())) io.err(`\t[WARNING ${check}]: ${message}\n`);
    else errors += `\t[ERROR ${check}]: ${message}\n`;
  }
  if (errors === "") return undefined;
  const hint =
    "If you know what you are doing, you can make a check non-fatal with `--ignore-preflight-errors=...`";
  return `[preflight] Some fatal errors occurred:\n${errors}[preflight] ${hint}`;
}

interface Versions {
  readonly current: string;
  readonly target: string;
  readonly kubeadm: string;
}

const minorNumber = (version: string): number => Number(version.split(".")[1]);

function skewErrors(
  { current, target, kubeadm }: Versions,
  nodes: readonly Node[],
): Record<"fatal" | "forcible", string[]> {
  const [fatal, forcible]: [string[], string[]] = [[], []];
  const minor = minorNumber(target);
  const subject = `Specified version to upgrade to "${target}"`;
  const limit = "only 1 minor version at a time";
  if (minor > minorNumber(current) + 1) fatal.push(`${subject} is too high; kubeadm can upgrade ${limit}`);
  if (minor < minorNumber(current) - 1)
    fatal.push(`Specified version to downgrade to "${target}" is too low; kubeadm can downgrade ${limit}`);
  if (minor > minorNumber(kubeadm))
    fatal.push(
      `${subject} is at least one minor release higher than the kubeadm minor release ` +
        `(${minor} > ${minorNumber(kubeadm)}). Such an upgrade is not supported`,
    );
  else if (compareVersions(kubeadm, target) < 0)
    forcible.push(
      `${subject} is higher than the kubeadm version "${kubeadm}". ` +
        "Upgrade kubeadm first using the tool you used to install kubeadm",
    );
  else if (minor < minorNumber(kubeadm))
    forcible.push(
      `Kubeadm version ${kubeadm} can only be used to upgrade to Kubernetes version ${minorOf(kubeadm)}`,
    );
  const kubelets = new Set(nodes.flatMap(({ status }) => status.nodeInfo?.kubeletVersion ?? []));
  const tooOld = [...kubelets].filter((version) => minor > minorNumber(version) + MAX_KUBELET_SKEW);
  if (tooOld.length > 0)
    forcible.push(
      `There are kubelets in this cluster that are too old that have these versions [${tooOld.join(" ")}]`,
    );
  return { fatal, forcible };
}

/** Enforces the version skew policy. @returns the error */
export function checkVersions(
  io: ShellIo,
  versions: Versions,
  nodes: readonly Node[],
  isForced: boolean,
): string | undefined {
  const { fatal, forcible } = skewErrors(versions, nodes);
  const list = (errors: readonly string[]): string =>
    `\n\n${errors.map((error) => `\t- ${error}\n`).join("")}`;
  const invalid = "the version argument is invalid due to these";
  if (fatal.length > 0)
    return (
      `${invalid} fatal errors:${list(fatal)}\n` +
      "Please fix the misalignments highlighted above and try upgrading again"
    );
  if (forcible.length === 0) return undefined;
  if (!isForced) return `${invalid} errors:${list(forcible)}\nCan be bypassed if you pass the --force flag`;
  const found = `Found ${forcible.length} potential version compatibility errors`;
  io.out(`[upgrade/preflight] ${found} but skipping since the --force flag is set: ${list(forcible)}`);
  return undefined;
}
