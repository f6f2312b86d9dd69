/** Each mutant removes one guard of a reference solution, or swallows the error of one write. */
import type { ExerciseId } from "../../exercises";
import type { TestId, Violations } from "../../results";

export type Mutant = {
  /** The text to replace. It must occur exactly once in the solution. */
  readonly from: string;
  readonly to: string;
  /** The test that fails, or for a harmless mutant a test that reaches the changed code. */
  readonly test: TestId;
} & ({ readonly violation: keyof Violations } | { readonly harmless: string });

const killed = (from: string, to: string, test: TestId, violation: keyof Violations): Mutant => ({
  from,
  to,
  test,
  violation,
});

const harmless = (from: string, to: string, test: TestId, reason: string): Mutant => ({
  from,
  to,
  test,
  harmless: reason,
});

/** @param call the whole write, from its `await` */
const swallowed = (call: string, violation: keyof Violations, rest = ""): Mutant =>
  killed(call + rest, `${call}.catch(() => {})${rest}`, "refused", violation);

const THROWS_INSTEAD = "it throws where the solution returns, before any write, so only the log differs";

const CREATE_POD = `await k8s.create({
      kind: "Pod",
      metadata: {
        name: podName,
        ownerReferences: [k8s.ownerRef(site)],
      },
      spec: site.spec.pod,
    })`;

export const MUTANTS: Readonly<Record<ExerciseId, readonly Mutant[]>> = {
  site: [
    harmless("if (!site || ", "if (", "recreated", THROWS_INSTEAD),
    killed(" || site.metadata.deletionTimestamp", "", "no-faults", "pod-while-deleting"),
    killed(", { owner: site }", "", "no-faults", "sample-deleted"),
    killed("if (!wanted && ", "if (", "no-faults", "runaway"),
    harmless(
      " && !pod.metadata.deletionTimestamp",
      "",
      "no-faults",
      "deleting a pod that is already being deleted changes nothing",
    ),
    swallowed("await k8s.delete(pod)", "pod-count"),
    swallowed(CREATE_POD, "pod-count"),
  ],
  scheduler: [
    harmless("pod?.spec", "pod.spec", "recreated", THROWS_INSTEAD),
    killed(`if (pod?.spec.schedulerName !== "mine")`, "if (!pod)", "no-faults", "foreign-pod"),
    killed("if (pod.spec.nodeName) return;", "", "quiet", "keeps-throwing"),
    killed(".filter(fits)", "", "no-faults", "wrong-node"),
    harmless("if (nodes.length === 0) return;", "", "no-faults", THROWS_INSTEAD),
    killed("if (MASTER in node.metadata.labels) return false;", "", "no-faults", "wrong-node"),
    killed("if (node.spec.unschedulable) return false;", "", "no-faults", "wrong-node"),
    harmless(
      "conditions?.some",
      "conditions.some",
      "no-faults",
      "a kubelet registers its node with conditions; a Node without any would throw, and show in the log",
    ),
    killed(`c.type === "Ready" && `, "", "no-faults", "wrong-node"),
    killed(` && c.status === "True"`, "", "no-faults", "wrong-node"),
    swallowed("await k8s.bind(pod, nodes[i].metadata.name)", "unbound"),
  ],
  mirror: [
    harmless("source?.metadata", "source.metadata", "recreated", THROWS_INSTEAD),
    harmless("labels?.mirror", "labels.mirror", "recreated", THROWS_INSTEAD),
    killed(`if (source?.metadata.labels?.mirror !== "true")`, "if (!source)", "no-faults", "copy-as-source"),
    killed(", { labels }", "", "no-faults", "copy-unwanted"),
    harmless(
      ".filter((n) => n !== source.metadata.namespace)",
      "",
      "no-faults",
      "the source has its own data already, and deleting it a second time changes nothing",
    ),
    killed(" ?? []", "", "no-faults", "copy-missing"),
    killed("if (metadata.deletionTimestamp)", "if (false)", "no-faults", "not-deleted"),
    killed(`if (error.reason !== "NotFound") `, "", "crash", "not-deleted"),
    killed("all.filter((f) => f != FINALIZER)", "[]", "no-faults", "foreign-finalizer"),
    killed("    return;\n  }", "  }", "no-faults", "left-over"),
    killed("if (!all.includes(FINALIZER))", "", "quiet", "runaway"),
    killed("if (!old)", "if (true)", "no-faults", "copy-differs"),
    harmless(
      "if (!same(old.data, data))",
      "",
      "quiet",
      "the API server does not store an update that changes nothing",
    ),
    killed(
      `await k8s
        .delete({ kind, metadata: { name, namespace } })`,
      "await k8s.delete({ kind, metadata: { name, namespace } }).catch(() => {})",
      "refused",
      "left-over",
    ),
    swallowed("await k8s.update(source)", "not-deleted", ";\n    return;"),
    swallowed("await k8s.update(source)", "left-over", ";\n  }"),
    swallowed("await k8s.create({ ...copy, data })", "copy-missing"),
    swallowed("await k8s.update({ ...old, data })", "copy-differs"),
  ],
};
