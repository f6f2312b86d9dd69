/** Messages of a controller's tests under faults. */
import type { ExerciseId } from "../../../engine/controller-tests/exercises";
import type {
  Causes,
  Changes,
  Faults,
  InputErrors,
  Successes,
  TestId,
  Violations,
  WriteSummary,
} from "../../../engine/controller-tests/results";
import { capitalize } from "../../../shared/text/capitalize";
import { formatShortDuration as span } from "../span";
import { plural } from "./plural";

export type Formatters<Table, Text = string> = {
  readonly [K in keyof Table]: (values: Readonly<Table[K]>) => Text;
};
type ShortAndLong = readonly [summary: string, sentence: string];
type ByTest = Readonly<Record<TestId, string>>;

export interface ControllerTestMessages {
  readonly titles: ByTest;
  readonly publicBug: string;
  readonly inputErrors: Formatters<InputErrors>;
  readonly successes: Formatters<Successes, ShortAndLong>;
  readonly changes: Formatters<Changes>;
  readonly faults: Formatters<Faults>;
  readonly violations: Formatters<Violations, ShortAndLong>;
  readonly causes: Formatters<Causes>;
  readonly hints: ByTest;
  /** Exercise-specific hints, shown after the test's general hint. */
  readonly exerciseHints: Readonly<Record<ExerciseId, ByTest>>;
}

const VERBS = {
  get: "read",
  list: "listed",
  create: "created",
  update: "updated",
  patch: "patched",
  patchStatus: "wrote the status of",
  delete: "deleted",
  bind: "bound",
};
const NODE_PROBLEMS = {
  master: "is a master",
  cordoned: "is cordoned",
  "not-ready": "is not Ready",
  unknown: "does not exist",
};
const EVENTS = {
  change: "After the change",
  crash: "After the restart",
  restart: "After the restart, with empty variables",
  recreation: "For the new object with the old name",
};

const place = (line: number | undefined): string => (line === undefined ? "your code" : `line ${line}`);
const wrote = ({ line, method, object }: WriteSummary): string => `${place(line)} ${VERBS[method]} ${object}`;
const call = ({ line, method }: WriteSummary): string => `k8s.${method} in ${place(line)}`;
const times = (count: number): string => (count === 1 ? "once" : `${count} times`);

export const controllerTests: ControllerTestMessages = {
  titles: {
    "no-faults": "No faults",
    quiet: "No writes when idle",
    "slow-watch": "Slow watch",
    crash: "Crash after each write",
    down: "Changes while it is down",
    refused: "A write is rejected",
    recreated: "Deleted and created again",
    "two-copies": "Two replicas run at once",
  },
  publicBug: "Real operators have had this bug:",
  inputErrors: {
    empty: () => "The tests need at least one sample object for the controller to work on.",
    "too-many": ({ max }) => `The tests take at most ${max} sample objects.`,
    malformed: ({ position }) =>
      `Sample ${position} is not a valid object with apiVersion, kind and metadata.name.`,
    reserved: ({ object }) => `${object} runs the controller itself. Give your sample another name.`,
    "unknown-kind": ({ kind, apiVersion }) =>
      `The cluster has no kind ${kind} in ${apiVersion}. Add its CustomResourceDefinition to the samples.`,
    rejected: ({ object, message }) => `The API server rejected ${object}: ${message}`,
  },
  successes: {
    reached: ({ changes }) => [
      `${plural(changes, "change")} handled`,
      `The goal was reached after ${changes === 1 ? "the change" : `each of ${changes} changes`}, and stayed stable.`,
    ],
    quiet: ({ requests }) =>
      requests === 0
        ? ["no writes in 5 min", "The controller wrote nothing in 5 idle minutes."]
        : [
            "nothing changed in 5 min",
            `Nothing changed in 5 idle minutes, but the controller sent ${plural(requests, "unnecessary request")}.`,
          ],
    "crash-points": ({ count }) => [
      `${count} of ${plural(count, "crash point")}`,
      `The controller crashed in ${plural(count, "run")}, each time after a different write, and reached the goal.`,
    ],
    "refused-writes": ({ count }) => [
      `${count} of ${plural(count, "rejected write")}`,
      `The controller reached the goal in ${plural(count, "run")}, each with a different write rejected.`,
    ],
  },
  changes: {
    create: ({ objects }) => `The test created ${objects.join(", ")}.`,
    scale: ({ object, from, to }) => `The test scaled ${object} from ${from} to ${to}.`,
    edit: ({ object }) => `The test changed the data of ${object}.`,
    label: ({ object }) => `The test labeled ${object}.`,
    delete: ({ object }) => `The test deleted ${object}.`,
    "delete-foreground": ({ object }) =>
      `The test deleted ${object} in the foreground, so it stays until its pods are gone.`,
    "stop-runtime": ({ node, object }) =>
      `The test stopped containerd on ${node} for a while (Ready is False), ` +
      `cordoned the other worker, and created ${object}.`,
    "power-off": ({ node, object }) =>
      `The test powered ${node} off (Ready is Unknown), and created ${object} ` +
      `while the other workers were briefly cordoned.`,
    "add-worker": ({ node, object }) =>
      `The test cordoned both workers, added ${node}, and created ${object}.`,
    recreate: ({ object }) => `The test deleted ${object} and created it again.`,
  },
  faults: {
    "slow-watch": ({ seconds }) => `The watch was delayed by ${seconds} s.`,
    crash: ({ write }) => `The test crashed the controller right after ${wrote(write)}.`,
    down: () => "The controller was stopped at that time, and then started again.",
    refused: ({ write }) => `The write of ${write.object} was rejected, up to five times in a row.`,
    "two-copies": () => "Two replicas of the controller were running.",
  },
  violations: {
    "pod-count": ({ object, have, wanted }) => [
      `${plural(have, "pod")}, ${wanted} desired`,
      `${object} should own ${plural(wanted, "pod")}, but owned ${have} after 3 minutes.`,
    ],
    "too-many-pods": ({ object, have, wanted }) => [
      `${plural(have, "pod")}, ${wanted} desired`,
      `${object} never specified more than ${plural(wanted, "pod")}, but got ${have}.`,
    ],
    "pod-image": ({ object, image }) => [
      "a pod differs",
      `${object} should be created from spec.pod of its Site, but lacks the image ${image}.`,
    ],
    "pod-while-deleting": ({ object }) => [
      "a pod for a deleted Site",
      `${object} has a deletionTimestamp and should get no new pod, but got one.`,
    ],
    "pod-spec": ({ object }) => [
      "a pod differs",
      `${object} should have all of spec.pod of its Site as its spec, but lacks some fields.`,
    ],
    "left-over": ({ objects }) => [
      `${objects.length} left over`,
      `All objects should be deleted, but ${objects.join(", ")} remained.`,
    ],
    "not-deleted": ({ object, finalizers }) => [
      "deletion is stuck",
      `${object} should be deleted, but ` +
        (finalizers.length > 0 ? `still waits for the finalizer ${finalizers.join(", ")}.` : "still exists."),
    ],
    "sample-deleted": ({ object }) => ["wrong object deleted", `${object} should be kept, but was deleted.`],
    "sample-changed": ({ object }) => [
      "wrong object changed",
      `${object} is not a copy and should keep its data, but was overwritten.`,
    ],
    "foreign-finalizer": ({ object, finalizer }) => [
      "not your finalizer",
      `${object} lost the finalizer ${finalizer}, which belongs to another controller.`,
    ],
    unbound: ({ object }) => ["a pod has no node", `${object} should run, but had no node after 3 minutes.`],
    "not-running": ({ object }) => [
      "a pod is not running",
      `${object} has a node, but was not running after 3 minutes.`,
    ],
    "wrong-node": ({ object, node, problem }) => [
      `${node} ${NODE_PROBLEMS[problem]}`,
      `${object} needs a Ready worker that is not cordoned, but got ${node}, which ${NODE_PROBLEMS[problem]}.`,
    ],
    "foreign-pod": ({ object }) => [
      "not your pod",
      `${object} has a different schedulerName, and should be ignored.`,
    ],
    "copy-missing": ({ object, namespace }) => [
      `no copy in ${namespace}`,
      `There should be a copy with its source's name, ${object}, but it was missing after 3 minutes.`,
    ],
    "copy-differs": ({ object }) => [
      "a copy differs",
      `${object} should have the data of its source, but differed after 3 minutes.`,
    ],
    "copy-extra-key": ({ object, dataKey }) => [
      "a copy differs",
      `${object} has the key ${dataKey}, but its source does not.`,
    ],
    "copy-unwanted": ({ object }) => [
      "one copy too many",
      `${object} should not exist: both the source and the namespace need the label.`,
    ],
    "copy-as-source": ({ object, copy }) => [
      "a copy acts as a source",
      `The edit of the copy ${copy} should be undone, but spread to ${object}. Does the copy have the label?`,
    ],
    "count-differs": ({ kind, have, wanted }) => [
      `${kind}: ${have}, ${wanted} desired`,
      `The run without faults ended with ${plural(wanted, "object")} of kind ${kind}, and this run with ${have}.`,
    ],
    "spec-differs": ({ object }) => [
      "different final state",
      `${object} ended up different from the run without faults.`,
    ],
    "no-effect": () => ["nothing written", "The controller should act on the samples, but wrote nothing."],
    "keeps-throwing": () => [
      "keeps failing",
      "Without faults reconcile should succeed, but it kept failing.",
    ],
    "writes-at-rest": ({ count, duration }) => [
      `${plural(count, "write")} in ${span(duration)}`,
      `The controller should be idle once the goal is reached, but it wrote ${times(count)} in ${span(duration)}.`,
    ],
    runaway: ({ count, unit, duration }) => [
      `${count} ${unit} in ${span(duration)}`,
      `The controller should become idle, but was stopped after ${count} ${unit} in ${span(duration)}.`,
    ],
    crashed: ({ line, message }) => [
      `error in ${place(line)}`,
      `The controller exited with an error in ${place(line)}: ${message}`,
    ],
    "not-started": () => ["not running", "The controller was still not running after 3 minutes."],
  },
  causes: {
    "stale-read": ({ line, seen, stored, write }) =>
      `The cache was stale: ${place(line)} still listed ${seen} of ${plural(stored, "pod")}, so ${wrote(write)}.`,
    "both-copies": ({ write, other }) =>
      `One replica created ${other}. The other had not seen it, and its ${wrote(write)}.`,
    "surplus-create": ({ write, stored, restarted }) =>
      capitalize(
        `${restarted ? `${EVENTS.restart}, ` : ""}${wrote(write)}, although the Site had ${stored} already.`,
      ),
    "no-owner": ({ write }) => `${capitalize(wrote(write))} without an owner reference.`,
    "deleted-owner": ({ write }) =>
      `${capitalize(wrote(write))} for an owner whose uid no longer exists. The garbage collector deletes it.`,
    "cross-namespace-owner": ({ write }) =>
      `${capitalize(wrote(write))} with an owner in another namespace. The garbage collector deletes it.`,
    "no-finalizer": ({ write, object }) =>
      `${capitalize(wrote(write))}, but ${object} had no finalizer, so its deletion did not wait.`,
    "finalizer-removed": ({ write }) =>
      `${capitalize(place(write.line))} removed the finalizer while copies still existed.`,
    "merge-patch": ({ write }) =>
      `${call(write)} only merges, so omitted keys are kept. Use k8s.update, or set them to null.`,
    threw: ({ line, message }) => `${capitalize(place(line))} threw an error: ${message}`,
    swallowed: ({ write, error }) =>
      `${call(write)} failed for ${write.object} (${error}), but reconcile did not throw. No retry was queued.`,
    repeated: ({ write, count }) => `${call(write)} ran ${times(count)}, for example for ${write.object}.`,
    requeued: ({ delay }) => `reconcile requeues after only ${span(delay)}.`,
    "not-called": () => "reconcile was not called for this change. Check the kinds in watch.",
    "copy-only": ({ object }) =>
      `reconcile ran for the copy ${object}, but not for its source. Add "ConfigMap" to watch.reads.`,
    "no-write": ({ count, line, after }) =>
      `${EVENTS[after]}, reconcile ran ${times(count)} and changed nothing.` +
      (line === undefined ? "" : ` Its last call was in line ${line}.`),
    "last-write": ({ write }) =>
      `${capitalize(wrote(write))}, and after that the controller changed nothing.`,
    write: ({ write }) => `${capitalize(wrote(write))}.`,
  },
  hints: {
    "no-faults": "On each run, compare the desired state with the actual state, and fix the difference.",
    quiet: "Each write to a watched object starts reconcile again. Write only if something differs.",
    "slow-watch": "get and list read a cache, which may not show your own last write yet.",
    crash: "The controller can stop after any write. The next run must be able to finish the job.",
    down: "After a restart, variables are empty and past events are lost. Only the objects remain.",
    refused:
      "If reconcile throws, it runs again. Catch only the errors that you expect, and await every write.",
    recreated: "A new object can reuse a name. Only metadata.uid is unique.",
    "two-copies":
      "Both replicas see the same state and take the same action, so each action must be idempotent.",
  },
  exerciseHints: {
    site: {
      "no-faults":
        "Create missing pods with ownerReferences: [k8s.ownerRef(site)], and delete " +
        "extra ones. Create none for a Site with a deletionTimestamp.",
      quiet: "Do not put the current time in the status.",
      "slow-watch":
        'Give pods fixed names, such as name + "-" + i. Then a second create fails with AlreadyExists.',
      crash: "Create each pod with its owner in one write, and do not skip work because of a “done” mark.",
      down: "List the Site's pods on each run instead of storing them in a variable.",
      refused: 'In a catch, throw the error again unless error.reason is "AlreadyExists" or "NotFound".',
      recreated: "Keep no state by name, and list pods with { owner: site }.",
      "two-copies": 'Only fixed pod names help: use name: name + "-" + i in place of generateName.',
    },
    scheduler: {
      "no-faults":
        "Bind only your own pods, in any namespace. List the nodes, and choose a worker " +
        'that is not cordoned and whose Ready condition is "True".',
      quiet: "Return early if the pod has spec.nodeName.",
      "slow-watch": "A second bind of the same pod fails with Conflict, which does no harm.",
      crash: "Do not mark a pod before you bind it: spec.nodeName already shows that it is bound.",
      down: "Bind every pod that has no node, however old it is.",
      refused: "Let a failed bind throw.",
      recreated: "Look at spec.nodeName, and keep no list of bound names.",
      "two-copies": "The API server accepts only the first bind. After a Conflict, leave the pod as it is.",
    },
    mirror: {
      "no-faults":
        "Create missing copies without the label, update those that differ, and delete them with their " +
        'source. With "ConfigMap" in watch.reads, a changed copy reconciles its source.',
      quiet: "Compare the data first, and do not put the current time on a copy.",
      "slow-watch": "Let AlreadyExists and Conflict throw. The retry sees a newer cache.",
      crash: "Add the finalizer before the first copy, and remove it after the last copy is gone.",
      down: "A finalizer keeps a deleted source until you have removed its copies.",
      refused:
        "If a write fails, the whole reconcile should fail. This includes each delete and the finalizer.",
      recreated: "Read the existing copies on each run instead of tracking them in a variable.",
      "two-copies": "Give each copy the name of its source. NotFound on delete means that the job is done.",
    },
  },
};
