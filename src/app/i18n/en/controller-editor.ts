/** Messages of the controller editor. Tasks, hints and the API reference are Markdown. */
import type { ObjectGroup, ObjectProblem } from "../../../scene/inside/result-types";
import type { ProblemType } from "../../../shared/contracts/controller";
import { plural } from "./plural";

const exercises = {
  site: {
    title: "Exercise 1 of 3: keep a Site running",
    brief: "A Site specifies a number of pods. Create missing pods, and delete surplus ones.",
    task: `The tests create, scale and delete Sites in several namespaces, and delete pods. Requirements:
- A Site owns exactly \`spec.replicas\` pods, each with all of \`spec.pod\` as its spec. Pods that are being deleted
  do not count.
- It never has more pods than the highest replica count it has specified, even briefly.
- A Site with \`metadata.deletionTimestamp\` gets no new pod.
- When the Site is deleted, no pod is left. Kubernetes ensures this if each pod names the Site as its owner.

Changing \`spec.pod\` is not tested.`,
    hints: [
      `Compare the actual and the desired state. Remove the \`//\` before the example that creates a pod, and put it
inside \`if (pods.length < site.spec.replicas) { … }\`. Each new pod makes \`reconcile\` run again. Press **Run**.`,
      `Too many pods? Delete one. A deleted pod stays in the list while it shuts down, with
\`pod.metadata.deletionTimestamp\` set. Do not count it, and do not delete it again.`,
      `Counting fails under faults: the list comes from a cache that may not have your newest pod, so you create one too
many. Use **fixed names** instead of \`generateName\`: \`shop-0\`, \`shop-1\`, \`shop-2\`. The API server rejects a
second pod of the same name. Let that error be thrown: \`reconcile\` then runs again.`,
      `Compare names instead of counting. Fill in the two gaps:
~~~
const have = pods.map((pod) => pod.metadata.name);
const want = [];
for (let i = 0; i < site.spec.replicas; i++)
  want.push(name + "-" + i);

for (const pod of pods) {
  if (want.includes(pod.metadata.name)) continue;
  // delete this pod
}
for (const podName of want) {
  if (have.includes(podName)) continue;
  // create a pod, with name: podName
}
~~~`,
    ],
  },
  scheduler: {
    title: "Exercise 2 of 3: write a scheduler",
    brief: "Pods with the schedulerName “mine” are Pending. Bind each one to a suitable worker.",
    task: `The tests cordon workers, stop containerd on one, power one off, add one, and create pods in several
namespaces. Requirements:
- Each pod with \`schedulerName: mine\` is bound to a worker and runs there. While no worker fits, the pod waits.
- That worker is not cordoned, and its condition \`Ready\` is \`"True"\`, not \`"False"\` or \`"Unknown"\`. A node has
  other conditions too.
- No pod is ever bound to a master. Ignore the pods of other schedulers, and those that have a node.`,
    hints: [
      "A pod can be bound only once. Return early if `pod.spec.nodeName` is set.",
      `Use \`nodes.filter(…)\`. For a master, \`MASTER in node.metadata.labels\` is true; the label's value is empty.
A cordoned node has \`node.spec.unschedulable\`.`,
      `A node is Ready if \`node.status.conditions.some((c) => c.type === "Ready" && c.status === "True")\`.
If no node fits, return: \`reconcile\` runs again when a node changes.`,
    ],
  },
  mirror: {
    title: "Exercise 3 of 3: mirror a ConfigMap",
    brief: "Copy each labeled ConfigMap into every labeled namespace. When it is deleted, delete its copies.",
    task: `The label is \`mirror: "true"\`. The tests create, change and delete sources in several namespaces, edit and
delete copies, and label and create namespaces. Requirements:
- Each labeled namespace except the source's own, and no other, has a copy with the source's name and exactly its
  \`data\`.
- A copy that is edited or deleted is restored. The edit never reaches the source or another copy.
- After the source is deleted, no copy is left, and the source is gone too.
- You delete only copies, and change only their data. The finalizers of other controllers stay.

Removing a label is not tested.

An owner cannot be in another namespace, so use a **finalizer**: an entry in \`metadata.finalizers\`. While it is
there, deleting only sets \`metadata.deletionTimestamp\`.`,
    hints: [
      `For each target, get the copy. Create it if it is missing. Update it only if its data differs; compare with
\`JSON.stringify\`. Do not copy the label, or the copy becomes a source.
With \`"ConfigMap"\` in \`watch.reads\`, \`reconcile\` also runs for the source when a copy changes.`,
      `Your controller can crash between any two writes. So add the finalizer before the first copy, and remove it after
the last copy is deleted.`,
      `The cache may not have a new copy yet. To clean up, delete by name without looking first:
\`k8s.delete({ kind: "ConfigMap", metadata: { name, namespace } })\`. Ignore only the error \`NotFound\`.`,
    ],
  },
  own: {
    title: "Your own controller",
    brief: "Reconcile any kind. Run applies your sample objects first.",
    task: `Put your kinds and objects under **Sample objects**. The tests create them once without faults. Each run with
a fault must end with the same kinds, counts and specs.`,
    hints: [
      "Read the desired and actual state, and write only the difference. Keep no state in variables between runs.",
      "Give each new object a fixed name and an owner. Let errors propagate, so that reconcile is retried.",
    ],
  },
};

const api = {
  reconcile: `**\`reconcile({ name, namespace }, k8s)\`** runs for each object at the start, and when it changes or is
deleted. It receives only the name, not what happened. Put \`await\` before each read and write. Calls use this
namespace unless you name another. \`return { requeueAfter: 10 }\` runs it again in 10 seconds.`,
  get: "Reads one object from the cache, which may be stale. Returns `undefined` if there is none.",
  list: 'Reads a list from the cache, sorted by name. `namespace: "*"` means all namespaces.',
  create: "Creates an object. Throws `AlreadyExists` if its name is taken.",
  ownerRef: "Returns an entry for `ownerReferences`. An object is deleted with its owner.",
  delete: "Deletes an object. Throws `NotFound` if it is gone.",
  update: "Replaces an object. Throws `Conflict` if it changed since you read it.",
  patch: "Changes only the given fields. `null` removes a field.",
  patchStatus: "Changes fields of the object's status.",
  bind: "Binds a pod to a node, as a scheduler does.",
  for: "The kind whose objects you reconcile.",
  owns: "Kinds that you create. When one changes, its owner is reconciled.",
  reads: "Other kinds that you read. When one changes, all objects are reconciled.",
  errors: `**Errors.** A rejected write throws an error with \`code\` and \`reason\`. If you do not catch it,
\`reconcile\` is retried with exponential back-off.`,
  limits: `**The sandbox.** \`console.log\` prints below the editor. There is no \`import\`, \`fetch\` or
\`setTimeout\`. \`Date\` shows the simulated time. Variables are lost when the container restarts.`,
};

const counts: Record<ObjectGroup["type"], (count: number, subject: string) => string> = {
  pods: (count, site) => `Site ${site}: ${plural(count, "pod")}`,
  ownerless: (count) => `${plural(count, "pod")} without a Site as owner`,
  scheduled: (count) => `${plural(count, "pod")} bound to a suitable worker`,
  copies: (count, source) => `ConfigMap ${source}: ${plural(count, "copy", "copies")}`,
  sourceless: (count) => `${plural(count, "copy", "copies")} without a source`,
  reconciled: (count, kind) => `Your controller reconciles ${plural(count, `${kind} object`)}`,
  written: (count, kind) => `It has created or changed ${plural(count, `${kind} object`)}`,
};

const result = {
  label: "Live result",
  met: "Goal reached",
  notMet: "Goal not reached",
  empty: "Your controller manages no objects.",
  wanted: (count: number) => `${count} desired`,
  more: (count: number) => `and ${count} more`,
  counts,
  problems: {
    unbound: "has no node",
    master: "is a master",
    cordoned: "was cordoned",
    "not-ready": "was not Ready",
    "unknown-node": "is not a node",
    "other-image": "has a different image",
    "other-spec": "lacks part of spec.pod",
    missing: "is missing",
    "not-deleted": "waits for a finalizer",
    "other-data": "differs from the source",
    "unlabelled-namespace": "namespace has no label",
  } satisfies Record<ObjectProblem, string>,
};

export const controllerEditor = {
  exercises,
  api,
  result,
  howTo: `Press **Run** to start your code as a pod. Its \`reconcile\` is called after each change: try the buttons
below the editor, and watch the result under them. Then press
**Test under faults**. In each of the eight tests, the goal must be reached within 3 minutes and then hold. When idle,
your controller must write nothing.`,
  sample: "**The sample object**",
  label: "Controller editor",
  menu: "Exercises and file",
  close: "Close the editor",
  run: "Run",
  runKeys: "Run (Ctrl+Enter or ⌘+Enter)",
  keys: "Ctrl+Enter: run · Ctrl+/: comment · Esc, then Tab: leave",
  completions: "Completions",
  test: "Test under faults",
  stop: "Stop",
  showCode: "Show the code",
  hideCode: "Hide the code",
  topics: { task: "Task", hint: "Hint", api: "API" },
  nextHint: "Next hint",
  passed: "All tests passed",
  showSolution: "Show a solution",
  editSamples: "Sample objects",
  readOnly: { solution: "A solution (read-only)", running: "The running code (read-only)" },
  takeCode: "Edit a copy",
  backToMine: "Back to my code",
  download: "Download the file",
  reset: "Reset to the start",
  restore: (version: number, lines: number) => `Restore my version ${version} (${plural(lines, "line")})`,
  backedUp: "Your previous code is saved. Click the file name to restore it.",
  storage: {
    sessionStorage:
      "The browser's storage is full or blocked. Your code survives a reload, but not closing this tab.",
    memory:
      "The browser cannot save your code. Click the file's name and download it before you reload or leave.",
  },
  tooLong: (kilobytes: number) => `The code is ${kilobytes} KB, which exceeds the limit of 64 KB.`,
  notManifest: (position: number) =>
    `samples.yaml: object ${position} needs apiVersion, kind and metadata.name.`,
  applyFailed: "The controller could not be started. kubectl reports:",
  differs: "The pod runs different code. Run replaces it.",
  showRunning: "Show that code",
  lookInside: "Look inside your controller",
  output: "Output of console.log",
  states: {
    absent: "Not started",
    starting: "Starting…",
    running: "Running",
    frozen: "Frozen",
    crashed: "Crashed",
    stopped: "Stopped",
  },
  controls: {
    fewer: "Remove a replica",
    more: "Add a replica",
    create: "Create",
    remove: "Delete",
    deleting: "waits for its finalizer",
    change: "Change",
    addPod: "Add a pod",
  },
  atLine: (line: number) => `Line ${line}:`,
  problems: {
    syntax: "This is not valid JavaScript. Check brackets, commas and quotes, here and above.",
    startup: "The code could not start. It must load without an error, and export watch and reconcile.",
    "unknown-kind": "The controller cannot read a kind in watch. Is it spelled correctly, and is it defined?",
    throw: "reconcile threw an error, and will be retried.",
    stuck: "reconcile waits for a promise that can never settle.",
    "source-limit": "The code is longer than 64 KB.",
    "work-limit": "The code did not finish. Is there an infinite loop?",
    "stack-limit": "Calls are nested too deeply. Check for infinite recursion.",
    "memory-limit": "The code used too much memory. Check for an array or string that keeps growing.",
    "promise-limit": "The code created too many promises.",
    "log-limit": "The code printed too much. Is console.log in an infinite loop?",
    "request-limit": "The code made too many k8s calls. Check for writes in an infinite loop.",
  } satisfies Record<ProblemType, string>,
  /** Messages that replace the generic one for `throw`, keyed by Status reason. */
  reasons: {
    AlreadyExists: "That name is taken. This is normal while the cache is stale: reconcile will run again.",
    Conflict: "The object has changed since it was read. reconcile will run again.",
  },
};

export type EditorMessages = typeof controllerEditor;
