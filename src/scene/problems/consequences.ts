/** Links each problem that only follows from another to its cause, and lists it after that cause. */
import { findCondition } from "../../kubernetes/api/objects/meta";
import { isOfEtcdData } from "../../shared/contracts/etcd-data";
import { firstPart } from "../../shared/text/path";
import { runsWorkloads } from "../../shared/contracts/machine-roles";
import type { PodProblemCause, Problem, ProblemKey } from "../model/problems";
import { ELECTED_COMPONENTS, instancesOf } from "./control-plane";
import { withDiagnosis } from "./diagnoses";
import { cutOf, etcdImpairmentOf, faultOn, forwardingImpairmentOf, writeImpairmentOf } from "./impairments";
import type { ProblemInput } from "./input";
import { emptiesUsersService } from "./users-path";

type Problems = readonly Problem[];

/** The states into which a pod gets because its node has failed. */
const OF_LOST_PODS: ReadonlySet<PodProblemCause> = new Set(["not-ready", "terminating", "pending"]);

/** The symptoms that appear while components act on other data than etcd has. */
const OF_STALE_PODS: ReadonlySet<PodProblemCause> = new Set([...OF_LOST_PODS, "undetected", "orphan"]);
const OF_STALE_CLUSTERS: ReadonlySet<ProblemKey> = new Set([
  "node-not-ready",
  "node-not-registered",
  "evictions-held",
  "no-leader",
  "no-route",
  "no-address",
]);

/** These end only with a write to the API. */
const AWAITS_WRITE: ReadonlySet<ProblemKey> = new Set(["node-not-registered", "no-address", "site-pods"]);

const isSame = (a: Problem, b: Problem): boolean =>
  a.key === b.key &&
  a.subject.id === b.subject.id &&
  (a.key !== "fault" || b.key !== "fault" || a.values.fault === b.values.fault);

/** The problem that stops all processes of a machine. */
const haltOf = (all: Problems, host: string): Problem | undefined =>
  all.find(
    ({ key, values }) =>
      (key === "node-down" && values.host === host) ||
      (key === "fault" && values.target === host && ["machine-frozen", "shutdown"].includes(values.fault)),
  );

/** The problem that keeps a process from running. */
const stopOf = (all: Problems, id: string): Problem | undefined =>
  haltOf(all, firstPart(id)) ??
  all.find(
    ({ key, subject, severity }) =>
      subject.id === id &&
      severity !== "progress" &&
      (key === "component-down" || key === "component-frozen"),
  );

const isolationOf = ({ hosts }: ProblemInput, all: Problems, host: string): Problem | undefined =>
  hosts.get(host)?.isCutOff && all.find(({ key, values }) => key === "link-cut" && values.host === host);

/** The problem that keeps a node from being Ready. */
const failureOf = (input: ProblemInput, all: Problems, host: string): Problem | undefined =>
  stopOf(all, `${host}/kubelet`) ??
  isolationOf(input, all, host) ??
  stopOf(all, `${host}/containerd`) ??
  (isSilent(input, host) ? apiFailureOf(input, all, host) : undefined);

const isSilent = ({ cluster }: ProblemInput, host: string): boolean =>
  findCondition(cluster.recorded.nodes.get(host)?.status.conditions, "Ready")?.status === "Unknown";

/** The problem that keeps a machine's components from writing. Those of a master use its own API server. */
function apiFailureOf(input: ProblemInput, all: Problems, host: string): Problem | undefined {
  const cutFromBalancer = (id: string): Problem | undefined =>
    cutOf(input, all, id, ({ kind }) => kind === "load-balancer");
  const ofServer = (id: string): Problem | undefined =>
    stopOf(all, `${id}/kube-apiserver`) ??
    stopOf(all, `${id}/etcd`) ??
    faultOn(all, id, ["certificate-expired"]) ??
    etcdImpairmentOf(input, all, id);
  const masters = input.cluster.machines.masters.map(({ name }) => name);
  const own = masters.includes(host)
    ? ofServer(host)
    : (cutFromBalancer(host) ?? ofEach(masters.map((id) => cutFromBalancer(id) ?? ofServer(id))));
  // The load balancer keeps a client on an API server that is only slow.
  return own ?? lossOfWrites(all) ?? writeImpairmentOf(input, all);
}

/** The first cause, if there is one for each item. */
const ofEach = (causes: readonly (Problem | undefined)[]): Problem | undefined =>
  causes.includes(undefined) ? undefined : causes[0];

const lossOfWrites = (all: Problems): Problem | undefined =>
  all.find(({ key }) => key === "no-quorum" || key === "no-api");

function causeOfPods(input: ProblemInput, all: Problems, problem: Problem<"pods">): Problem | undefined {
  const { pods, hosts, cluster } = input;
  const { cause } = problem.values;
  const first = pods.get(problem.subject.id);
  if (first === undefined) return undefined;
  if (cause === "no-scheduler") {
    const instances = instancesOf(input, "kube-scheduler");
    // The problem's own message names a scheduler that the user has stopped.
    if (instances.some(({ stopped }) => stopped)) return undefined;
    return lossOfWrites(all) ?? ofEach(instances.map(({ id }) => stopOf(all, id)));
  }
  if (cause === "unschedulable") {
    const workers = [...hosts.values()].filter(({ kind }) =>
      runsWorkloads(kind, cluster.config.controlPlane),
    );
    return ofEach(
      workers.map(({ id, node }) =>
        node?.word === "Ready" ? faultOn(all, id, ["disk-full"]) : failureOf(input, all, id),
      ),
    );
  }
  const alike = [...pods.values()].filter(
    (pod) =>
      pod === first ||
      (first.workload !== "" &&
        pod.workload === first.workload &&
        pod.look === first.look &&
        pod.word === first.word &&
        pod.unresponsive === first.unresponsive),
  );
  if (cause === "undetected") return ofEach(alike.map(({ node }) => haltOf(all, node)));
  if (cause === "failed")
    return ofEach(
      alike.map(({ namespace, name, node }) =>
        cluster.recorded.pods.get(`${namespace}/${name}`)?.status.reason === "Evicted"
          ? faultOn(all, node, ["disk-full"])
          : undefined,
      ),
    );
  if (!OF_LOST_PODS.has(cause) || problem.values.blocker) return undefined;
  const awaitsWrite = cause === "terminating" || first.node === "";
  return (
    ofEach(alike.map(({ node }) => failureOf(input, all, node))) ??
    (awaitsWrite ? lossOfWrites(all) : undefined)
  );
}

function causeOfComponent(
  input: ProblemInput,
  all: Problems,
  { values: { host, name } }: Problem<"component-down">,
): Problem | undefined {
  const process = input.hosts.get(host)?.processes.find((one) => one.name === name);
  if (process === undefined || process.stopped) return undefined;
  if (process.waitsFor) return stopOf(all, `${host}/${process.waitsFor}`);
  // Only these two can restart it.
  const agents = name === "kubelet" || name === "containerd" ? [] : ["kubelet", "containerd"];
  // A leader exits when it cannot renew its Lease. An error of its own would have a diagnosis.
  const loss = ELECTED_COMPONENTS.includes(name) ? lossOfWrites(all) : undefined;
  return agents.map((agent) => stopOf(all, `${host}/${agent}`)).find(Boolean) ?? loss;
}

/** The direct cause, if the state leaves no doubt about it. */
function causeOf(input: ProblemInput, all: Problems, problem: Problem): Problem | undefined {
  const { follows, subject } = problem;
  if (follows) return all.find((other) => isSame(other, follows));
  if (problem.link || problem.diagnosis || problem.severity === "progress") return undefined;
  switch (problem.key) {
    case "node-down": {
      const { zone } = input.hosts.get(subject.id) ?? {};
      return all.find(
        ({ key, values }) => key === "fault" && values.fault === "zone-outage" && values.target === zone,
      );
    }
    case "node-not-ready":
    case "evictions-held":
      return failureOf(input, all, subject.id);
    case "node-condition":
      return problem.values.condition === "DiskPressure"
        ? faultOn(all, subject.id, ["disk-full"])
        : undefined;
    case "slow-writes":
    case "electing":
      return writeImpairmentOf(input, all);
    case "component-down":
      return causeOfComponent(input, all, problem);
    case "etcd-members":
      return instancesOf(input, "etcd")
        .map(({ id, host }) => stopOf(all, id) ?? isolationOf(input, all, host))
        .find(Boolean);
    case "no-leader":
      return ofEach(
        instancesOf(input, problem.values.name).map(
          ({ id, host }) =>
            stopOf(all, id) ?? isolationOf(input, all, host) ?? apiFailureOf(input, all, host),
        ),
      );
    case "pods":
      return causeOfPods(input, all, problem);
    case "requests": {
      const { key, name = "" } = input.traffic.cause ?? {};
      if (key === undefined && problem.values.policies.length === 0)
        return forwardingImpairmentOf(input, all);
      if (key === "no-endpoints") {
        const emptying = all.filter((one) => emptiesUsersService(input, one));
        return ofEach(emptying.map((one) => causeOf(input, all, one)));
      }
      if (key !== "machine-down" && key !== "machine-unreachable") return undefined;
      return haltOf(all, name) ?? isolationOf(input, all, name) ?? cutOf(input, all, name, () => true);
    }
    default:
      return AWAITS_WRITE.has(problem.key) ? lossOfWrites(all) : undefined;
  }
}

/** True if the problem arises, without a fault of its own, because the components disagree with etcd. */
function isSymptomOf(cause: Problem, problem: Problem, { pods, hosts }: ProblemInput): boolean {
  if (problem.link || problem.diagnosis || problem.severity === "progress") return false;
  const stale = cause.key === "stale-cache" ? cause.values : undefined;
  const isWide = stale === undefined || ["kube-apiserver", "kube-controller-manager"].includes(stale.name);
  switch (problem.key) {
    case "pods": {
      // The subject of a system pod is its process or its machine.
      const node = pods.get(problem.subject.id)?.node ?? firstPart(problem.subject.id);
      const owner =
        node === "" ? stale?.name === "kube-scheduler" : stale?.processes.includes(`${node}/kubelet`);
      const { cause: state } = problem.values;
      const isNodeLost =
        state === "unschedulable" && [...hosts.values()].some((host) => host.node?.word === "NotReady");
      return (isWide || owner === true) && (OF_STALE_PODS.has(state) || isNodeLost);
    }
    case "component-down":
      return problem.values.name === "kube-proxy" && cause.key === "etcd-empty";
    case "several-leaders":
    case "etcd-members":
      return cause.key === "etcd-split";
    case "requests":
      return (
        (isWide || stale.processes.some((id) => /\/(?:kubelet|kube-proxy)$/.test(id))) &&
        problem.values.policies.length === 0 &&
        !problem.values.source
      );
    default:
      return isWide && OF_STALE_CLUSTERS.has(problem.key);
  }
}

/** The first problem in a chain of causes. A problem in a cycle counts as its own cause. */
function rootOf(causes: ReadonlyMap<Problem, Problem | undefined>, problem: Problem): Problem {
  const chain = new Set([problem]);
  let root = problem;
  for (let cause = causes.get(root); cause; cause = causes.get(root)) {
    if (chain.has(cause)) return problem;
    chain.add((root = cause));
  }
  return root;
}

function asConsequence(problem: Problem, follows: Problem): Problem {
  const { link: _a, diagnosis: _b, check: _c, observedAt: _d, similar: _e, ...symptom } = problem;
  return symptom.key === "pods" && symptom.values.cause === "orphan" && isOfEtcdData(follows)
    ? { ...symptom, values: { ...symptom.values, isUnknown: true }, follows }
    : { ...symptom, follows };
}

/**
 * Diagnoses the causes, and lists their consequences after them. A cause is as severe as its worst consequence.
 * @param sort orders a list worst first, and truncates it
 */
export function explainProblems(
  input: ProblemInput,
  all: Problems,
  sort: (problems: Problems) => Problems,
): Problems {
  const ofData = all.find((problem) => isOfEtcdData(problem) && problem.key !== "etcd-peer-url");
  const causes = new Map(
    all.map((problem) => [
      problem,
      causeOf(input, all, problem) ?? (ofData && isSymptomOf(ofData, problem, input) ? ofData : undefined),
    ]),
  );
  const families = Map.groupBy(all, (problem) => rootOf(causes, problem));
  const roots = [...families].map(([root, family]): Problem => {
    const { follows: _absent, ...own } = root;
    return family.some(({ severity }) => severity === "error") ? { ...own, severity: "error" } : own;
  });
  const consequences = all.filter((problem) => !families.has(problem));
  return sort(roots).flatMap((root) => {
    const follows = withDiagnosis(input, root);
    const own = consequences.filter((problem) => isSame(rootOf(causes, problem), root));
    return [follows, ...sort(own).map((problem) => asConsequence(problem, follows))];
  });
}
