/** Finds the user's workloads that the cluster's problems concern. */
import type { Problem } from "../../../../scene/model/problems";
import { isInSystemNamespace } from "../../../../shared/kubernetes/system-namespace";
import type { Scene } from "../../../worker/protocol/protocol";
import { addOnNamespaces, workloadIdOf } from "./focus";

export interface ProblemFocus {
  /** Worst first. Empty if no workload is at the end of the broken links. */
  readonly workloads: readonly string[];
  /** That of the worst problem. */
  readonly namespace: string;
}

/** The workloads behind a Service, or behind the Services of an Ingress or Gateway. */
function servedBy(scene: Scene, id: string): string[] {
  const { pods = [], backends = [] } = scene.services[id] ?? {};
  return [...pods, ...backends.flatMap((backend) => scene.services[backend]?.pods ?? [])];
}

/** The pods or workloads that a `KIND/NAMESPACE/NAME` stands for. */
function behind(scene: Scene, id: string): string[] {
  const [kind, ...key] = id.split("/");
  if (kind === "Service") return servedBy(scene, key.join("/"));
  if (kind === "PersistentVolumeClaim") return [scene.volumes[["Volume", ...key].join("/")]?.pod ?? ""];
  return [id, ...servedBy(scene, id)];
}

function concernedBy(scene: Scene, { subject: { kind, id }, link }: Problem): string[] {
  const ends = [link?.from, link?.to].flatMap((end) => (end === undefined ? [] : behind(scene, end)));
  const service = kind === "host" && id === "users" ? scene.traffic.service : id;
  // A link's own end precedes the other workloads that its Service selects.
  return [
    link?.from ?? "",
    link?.to ?? "",
    id,
    ...ends,
    scene.volumes[id]?.pod ?? "",
    ...servedBy(scene, service ?? ""),
  ];
}

/**
 * @param problems worst first
 * @param candidates the ids of the user's workloads
 */
export function problemFocusOf(
  scene: Scene,
  problems: readonly Problem[],
  candidates: readonly string[],
): ProblemFocus | undefined {
  const allowed = new Set(candidates);
  const addOns = addOnNamespaces(scene);
  const found = problems
    .filter(({ severity, system }) => severity !== "progress" && !system)
    .flatMap((problem) => {
      const { link, subject } = problem;
      const workload = concernedBy(scene, problem)
        .map((id) => workloadIdOf(scene, id))
        .find((id) => allowed.has(id));
      const view = scene.pods[subject.id] ?? scene.services[subject.id] ?? scene.volumes[subject.id];
      const namespace = (workload ?? link?.from)?.split("/")[1] ?? view?.namespace;
      // An add-on waits for its own parts while it is installed.
      const isAddOn = workload ? scene.workloads[workload]?.isAddOn : addOns.includes(namespace ?? "");
      return namespace && !isAddOn && !isInSystemNamespace({ namespace }) ? [{ workload, namespace }] : [];
    });
  const workloads = [...new Set(found.flatMap(({ workload }) => workload ?? []))];
  return found[0] && { workloads, namespace: found[0].namespace };
}
