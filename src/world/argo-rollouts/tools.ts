/** `kubectl argo rollouts`: shows a Rollout's progress and promotes it. */
import { namespaceOption } from "../kit/flags";
import type { Task } from "../kit/kernel";
import { binaryAtGitHub, type Release } from "../kit/releases";
import { at, goFlags, KUBECONFIG_FLAGS, readJson, recordsIn, textIn } from "../kit/shared";
import { inColumns, reportToolError, type ShellIo, type Tool } from "../kit/shell";

/** The real CLI's flags for these commands. Most are ignored. */
const FLAGS = `all-namespaces,A cache-dir= full kloglevel,v= loglevel= name= no-color server,s= short
  timeout-seconds= timestamps to-revision= watch,w ${KUBECONFIG_FLAGS}`;

const HASH = "rollouts-pod-template-hash";
const REVISION = "rollout.argoproj.io/revision";
const SIGNS: Readonly<Record<string, string>> = {
  Healthy: "✔",
  Paused: "॥",
  Progressing: "◌",
  Degraded: "✖",
};

type Known = Readonly<Record<string, unknown>>;

function* read(io: ShellIo, what: string): Task<Known> {
  const found = readJson(yield* io.output(`kubectl get ${what} -o json 2>/dev/null`));
  return typeof found === "object" && found !== null ? { ...found } : {};
}

const count = (value: unknown, path: string): number => Number(at(value, path) ?? 0);

/** Whether `object` has an owner reference to `owner`. */
const isOf = (object: unknown, owner: unknown): boolean =>
  recordsIn(at(object, "metadata.ownerReferences")).some((one) => one["uid"] === at(owner, "metadata.uid"));

function facts(rollout: Known, sets: readonly Known[]): string {
  const phase = textIn(rollout["status"], "phase") || "Progressing";
  const steps = recordsIn(at(rollout, "spec.strategy.canary.steps"));
  const index = count(rollout, "status.currentStepIndex");
  const weights = steps
    .slice(0, index + 1)
    .flatMap((step) => ("setWeight" in step ? [Number(step["setWeight"])] : []));
  const isCanary = at(rollout, "spec.strategy.blueGreen") === undefined;
  const desired = count(rollout, "spec.replicas") || 1;
  const updated = count(rollout, "status.updatedReplicas");
  const isWhole = index >= steps.length;
  const stable = textIn(rollout["status"], "stableRS");
  const images = sets
    .filter((set) => count(set, "spec.replicas") > 0)
    .map((set) => {
      const [container] = recordsIn(at(set, "spec.template.spec.containers"));
      const hash = textIn(at(set, "metadata.labels"), HASH);
      return `${textIn(container, "image")} (${hash === stable ? "stable" : isCanary ? "canary" : "preview"})`;
    });
  const rows: readonly (readonly [string, string | number])[] = [
    ["Name:", textIn(rollout["metadata"], "name")],
    ["Namespace:", textIn(rollout["metadata"], "namespace")],
    ["Status:", `${SIGNS[phase] ?? ""} ${phase}`],
    ...(textIn(rollout["status"], "message") === ""
      ? []
      : [["Message:", textIn(rollout["status"], "message")] as const]),
    ["Strategy:", isCanary ? "Canary" : "BlueGreen"],
    ...(isCanary
      ? ([
          ["  Step:", `${index}/${steps.length}`],
          ["  SetWeight:", isWhole ? 100 : (weights.at(-1) ?? 0)],
          ["  ActualWeight:", isWhole ? 100 : Math.floor((updated * 100) / desired)],
        ] as const)
      : []),
    ...images.map((image, i) => [i === 0 ? "Images:" : "", image] as const),
    ["Replicas:", ""],
    ["  Desired:", desired],
    ["  Current:", count(rollout, "status.replicas")],
    ["  Updated:", updated],
    ["  Ready:", count(rollout, "status.readyReplicas")],
    ["  Available:", count(rollout, "status.availableReplicas")],
  ];
  return rows.map(([name, value]) => `${name.padEnd(17)}${value}`.trimEnd()).join("\n");
}

function tree(rollout: Known, sets: readonly Known[], pods: readonly Known[]): string {
  const name = textIn(rollout["metadata"], "name");
  const phase = textIn(rollout["status"], "phase") || "Progressing";
  const stable = textIn(rollout["status"], "stableRS");
  const rows: [string, string, string, string][] = [["NAME", "KIND", "STATUS", "INFO"]];
  rows.push([`⟳ ${name}`, "Rollout", `${SIGNS[phase] ?? ""} ${phase}`, ""]);
  for (const [i, set] of sets.entries()) {
    const [branch, line] = i === sets.length - 1 ? ["└──", "   "] : ["├──", "│  "];
    const revision = textIn(at(set, "metadata.annotations"), REVISION);
    const replicas = count(set, "spec.replicas");
    const state =
      replicas === 0
        ? "• ScaledDown"
        : count(set, "status.availableReplicas") < replicas
          ? "◌ Progressing"
          : "✔ Healthy";
    const isStable = textIn(at(set, "metadata.labels"), HASH) === stable;
    rows.push([`${branch}# revision:${revision}`, "", "", ""]);
    rows.push([
      `${line}└──⧉ ${textIn(set["metadata"], "name")}`,
      "ReplicaSet",
      state,
      isStable ? "stable" : replicas > 0 ? "canary" : "",
    ]);
    const own = pods.filter((pod) => isOf(pod, set));
    for (const [j, pod] of own.entries()) {
      const ready = recordsIn(at(pod, "status.containerStatuses")).filter(
        (one) => one["ready"] === true,
      ).length;
      const total = recordsIn(at(pod, "spec.containers")).length;
      const isGoing = at(pod, "metadata.deletionTimestamp") !== undefined;
      rows.push([
        `${line}   ${j === own.length - 1 ? "└──" : "├──"}□ ${textIn(pod["metadata"], "name")}`,
        "Pod",
        isGoing ? "◌ Terminating" : `${ready === total ? "✔" : "◌"} ${textIn(pod["status"], "phase")}`,
        `ready:${ready}/${total}`,
      ]);
    }
  }
  return inColumns(rows, 2).trimEnd();
}

function* show(io: ShellIo, name: string, where: string): Task<number> {
  const rollout = yield* read(io, `rollout ${name}${where}`);
  if (rollout["metadata"] === undefined) {
    io.err(`Error: rollout.argoproj.io "${name}" not found\n`);
    return 1;
  }
  const sets = recordsIn((yield* read(io, `replicasets${where}`))["items"])
    .filter((set) => isOf(set, rollout))
    .sort((a, b) => revisionOf(b) - revisionOf(a));
  const pods = recordsIn((yield* read(io, `pods${where}`))["items"]);
  io.out(`${facts(rollout, sets)}\n\n${tree(rollout, sets, pods)}\n`);
  return 0;
}

const revisionOf = (set: unknown): number => Number(textIn(at(set, "metadata.annotations"), REVISION));

function* patched(io: ShellIo, name: string, where: string, body: object, said: string): Task<number> {
  const isStatus = "status" in body ? "--subresource=status" : "";
  const patch = `kubectl patch rollout ${name}${where} ${isStatus} --type=merge`;
  const code = yield* io.runLine(`${patch} -p '${JSON.stringify(body)}' > /dev/null`);
  if (code === 0) io.out(`rollout '${name}' ${said}\n`);
  return code;
}

/** Rolls back to the specified revision, by default the previous one. */
function* undone(io: ShellIo, name: string, where: string, wanted?: string): Task<number> {
  const rollout = yield* read(io, `rollout ${name}${where}`);
  const sets = recordsIn((yield* read(io, `replicasets${where}`))["items"])
    .filter((set) => isOf(set, rollout))
    .sort((a, b) => revisionOf(b) - revisionOf(a));
  const set = wanted === undefined ? sets[1] : sets.find((one) => revisionOf(one) === Number(wanted));
  if (set === undefined) return reportToolError(io, `no revision found for rollout "${name}"`);
  return yield* patched(
    io,
    name,
    where,
    { spec: { template: { spec: at(set, "spec.template.spec") } } },
    "undo",
  );
}

export function* rollouts(io: ShellIo): Task<number> {
  const args = io.args[0] === "rollouts" ? io.args.slice(1) : io.args;
  const flags = goFlags(args, FLAGS);
  const where = namespaceOption(flags);
  const [verb = "", ...rest] = flags.rest;
  const safe = rest
    .filter((word) => !/^(?:rollouts?|ro|image)$/.test(word))
    .map((word) => word.replaceAll(/[^\w./:=@-]/g, ""));
  const [name = ""] = safe;
  if (verb === "version") io.out("kubectl-argo-rollouts: v1.8.3\n");
  else if (verb === "get" && flags.has("watch"))
    return yield* io.run(["watch", "-t", "-n", "1", `kubectl argo rollouts get rollout ${name}${where}`]);
  else if (verb === "get") return yield* show(io, name, where);
  else if (verb === "list") return yield* io.runLine(`kubectl get rollouts${where}`);
  else if (verb === "promote") {
    const full = flags.has("full");
    const status = full ? { promoteFull: true, pauseConditions: null } : { pauseConditions: null };
    return yield* patched(io, name, where, { status }, full ? "fully promoted" : "promoted");
  } else if (verb === "abort") return yield* patched(io, name, where, { status: { abort: true } }, "aborted");
  else if (verb === "retry") return yield* patched(io, name, where, { status: { abort: null } }, "retried");
  else if (verb === "undo") return yield* undone(io, name, where, flags.value("to-revision"));
  else if (verb === "set") {
    const rollout = yield* read(io, `rollout ${name}${where}`);
    const [container = "", image = ""] = (safe[1] ?? "").split("=");
    const containers = recordsIn(at(rollout, "spec.template.spec.containers")).map((one) =>
      one["name"] === container || container === "*" ? { ...one, image } : one,
    );
    return yield* patched(io, name, where, { spec: { template: { spec: { containers } } } }, "image updated");
  } else
    return reportToolError(
      io,
      "Here: kubectl argo rollouts get, list, set image, promote, abort, retry, undo, version",
    );
  return 0;
}

export const TOOLS: Readonly<Record<string, Tool>> = {
  "kubectl-argo": { run: rollouts },
  "kubectl-argo-rollouts": { run: rollouts },
};

export const RELEASES: readonly Release[] = [binaryAtGitHub("kubectl-argo-rollouts")];
