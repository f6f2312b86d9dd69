/** English messages for "What if" scenarios. */
import type { Availability, WorkloadFault, Findings, FindingReasons, Knob } from "../../scenarios/experiment";
import type { Question } from "../../scenarios/questions";
import { exactSpanText as span } from "../units";
import { plural } from "./plural";

type Formatters<T> = { readonly [K in keyof T]: (values: T[K]) => string };

/** "velero"; "velero and 2 others". */
const who = (names: readonly string[]): string => {
  const first = names[0]?.split("/").at(-1) ?? "";
  const others = names.length - 1;
  return others === 0 ? first : `${first} and ${others === 1 ? "another one" : `${others} others`}`;
};
const is = (names: readonly string[]): string => (names.length === 1 ? "is" : "are");
const short = (missing: number): string => (missing === 1 ? "one replica" : `up to ${missing} replicas`);

export const scenarios = {
  title: "What if…",
  /** Stands before the questions. */
  whatIf: "What if",
  questions: {
    "lose worker": "one worker at a time loses power",
    "lose zone": "one zone at a time loses power",
    "lose master": "one master at a time loses power",
    "freeze machine": "one machine at a time freezes",
    "fill-disk machine": "the disk of one machine at a time fills",
    "drain worker": "one worker at a time is drained",
    "lose-pod workload": "one workload at a time loses a pod",
    "restart workload": "one workload at a time is rolled out anew",
  } satisfies Record<Question, string>,
  knobs: {
    replicas: "had another number of replicas",
    tolerationSeconds: "left a dead node sooner or later",
    maxUnavailable: "could miss more or fewer replicas at a time",
    minAvailable: "had a looser or a tighter disruption budget",
    periodSeconds: "had another probe interval",
    terminationGracePeriodSeconds: "had more or less time to terminate",
    averageUtilization: "were scaled up earlier or later",
  } satisfies Record<Knob, string>,
  /** What befalls it then. */
  fates: {
    lost: (workload: string) => `At the beginning, a machine with ${workload} loses its power.`,
    renewed: (workload: string) => `At the beginning, all replicas of ${workload} are renewed.`,
    replaced: (workload: string) =>
      `At the beginning, all machines with ${workload} are drained at once, and as many new ones start.`,
    hung: (workload: string) =>
      `At the beginning, one replica of ${workload} hangs: it runs, but answers nobody.`,
    rushed: (workload: string) => `Every half minute, more users send requests to ${workload}.`,
  } satisfies Record<WorkloadFault, unknown>,
  /** A value of such a number. */
  values: {
    replicas: (value: number) => plural(value, "replica", "replicas"),
    tolerationSeconds: (value: number) => (value === 0 ? "at once" : span(value * 1e6)),
    maxUnavailable: (value: number) => `${value} %`,
    minAvailable: (value: number) => plural(value, "replica", "replicas"),
    periodSeconds: (value: number) => span(value * 1e6),
    terminationGracePeriodSeconds: (value: number) => span(value * 1e6),
    averageUtilization: (value: number) => `${value} %`,
  } satisfies Record<Knob, unknown>,
  /** Heads the values. */
  knobHeads: {
    replicas: "replicas",
    tolerationSeconds: "tolerationSeconds",
    maxUnavailable: "maxUnavailable",
    minAvailable: "minAvailable",
    periodSeconds: "periodSeconds",
    terminationGracePeriodSeconds: "terminationGracePeriodSeconds",
    averageUtilization: "averageUtilization",
  } satisfies Record<Knob, string>,
  asNow: "as it is now",
  byValue: "What follows",
  guess: (workload: string) =>
    `First your guess: when does ${workload} have all its replicas again, as things are now?`,
  guessAnswers: (workload: string) =>
    `First your guess: for how long do requests to ${workload} fail, as things are now?`,
  guessHere: (time: string) => `after ${time}`,
  noGuess: "Show me",
  guessed: (guess: string, real: string) => `You guessed ${guess}. It took ${real}.`,
  never: (length: string) => `more than ${length}`,
  /** Heads the names of what is lost. */
  without: {
    "lose worker": "Without",
    "lose zone": "Without",
    "lose master": "Without",
    "freeze machine": "Frozen",
    "fill-disk machine": "Disk full",
    "drain worker": "Drained",
    "lose-pod workload": "One pod less",
    "restart workload": "Rolled out",
  } satisfies Record<Question, string>,
  from: (time: string, length: string) =>
    `From ${time} on, ${length} each. Nothing happens to the cluster on the stage.`,
  worstFirst: "The worst first",
  lived: (count: number, seconds: string) => `${plural(count, "run")} simulated in ${seconds} s`,
  living: (done: number, of: number) => `${done} of ${of} runs simulated`,
  waiting: "Simulating…",
  none: "This question applies to nothing in this cluster.",
  all: (count: number, time: string) => `Simulate all ${count}${time && ` (about ${time})`}`,
  chance: "Repeat with other seeds",
  chances: (same: number, runs: number, other: string) =>
    other === "" ? `It is so in all ${runs} runs.` : `It is so in ${same} of ${runs} runs. Else: ${other}.`,
  stop: "Stop",
  close: "Back to the stage",
  /** What a class has broken; or somebody alone. */
  survived: "Whose site survived?",
  survives: "What does the site survive?",
  chosen: (count: number, all: number) => `${count} of ${all} ${count === 1 ? "has" : "have"} chosen`,
  yours: "your choice",
  rest: (count: number) => (count === 1 ? "Show what nobody chose" : `Show the ${count} that nobody chose`),
  seeIt: "Click a strip to see it happen.",
  asTable: "As a table",
  asStrips: "As strips",
  forCi: "For CI",
  ciHint:
    "The same question for manifests, before they are merged. " +
    "In GitHub Actions, with the address of Kubarium's repository:",
  installedHint:
    "First write the baseline and commit it: then only what is new or worse fails. With Kubarium installed:",
  checkoutHint: "Or in a checkout of Kubarium:",
  copy: "Copy",
  copied: "Copied",
  goThere: (time: string) => `${time} · click to go there`,
  open: "Go to its worst moment",
  columns: { what: "What", result: "What follows", least: "Fewest replicas" },
  fares: {
    declared: "as desired",
    fewer: "fewer replicas than desired",
    failing: "some requests fail",
    gone: "all requests fail",
  } satisfies Record<Availability, string>,
  findings: {
    "gone-for-good": ({ names, after }) =>
      `${who(names)} ${is(names)} gone, and not back after ${span(after)}`,
    gone: ({ names, time }) => `${who(names)} ${is(names)} gone for ${span(time)}`,
    fails: ({ time, every, after }) =>
      (every < 2 ? "Most requests fail" : `One request in ${every} fails`) +
      (after === undefined ? ` for ${span(time)}` : `, even after ${span(after)}`),
    "short-for-good": ({ names, missing, after }) =>
      `${who(names)} still ${names.length === 1 ? "lacks" : "lack"} ${short(missing)} after ${span(after)}`,
    short: ({ names, missing, time }) =>
      `${who(names)} ${names.length === 1 ? "lacks" : "lack"} ${short(missing)} for ${span(time)}`,
    stuck: () => "The drain does not end",
    refused: () => "kubectl refuses to drain it",
    halted: () => "The rollout does not end",
    frozen: ({ time }) =>
      time === undefined
        ? "Nobody can change anything any more"
        : `Nobody can change anything for ${span(time)}`,
    "no-verdict": () => "No verdict",
    "not-run": () => "Not tried",
    nothing: () => "No workload is affected",
  } satisfies Formatters<Findings>,
  grounds: {
    "one-copy": () => "It has one replica.",
    together: ({ copies }) =>
      copies === 2 ? "Both replicas ran there." : `All ${copies} replicas ran there.`,
    "ended-first": ({ copies }) =>
      copies === 1
        ? "Its only replica ended before the new one worked."
        : `All ${copies} replicas ended before a new one worked.`,
    "rolls-on": ({ length }) => `The rollout still goes on after ${span(length)}.`,
    "drains-on": ({ length }) => `The drain still goes on after ${span(length)}: pods take long to end.`,
    unkept: () => "It is a pod of its own: nobody replaces it.",
    unled: () => "What led its pods is not simulated: nobody replaces them here.",
    others: ({ count }) =>
      count === 1 ? "One more workload lacks replicas." : `${count} more workloads lack replicas.`,
    helpers: ({ names, time }) =>
      `${who(names)} of the cluster itself ${is(names)} gone${time === undefined ? "" : ` for ${span(time)}`}.`,
    fails: ({ time, every }) =>
      `For ${span(time)} ${every < 2 ? "most requests fail" : `one request in ${every} fails`}.`,
    grown: ({ from, to }) =>
      from === to
        ? `It stays at ${plural(from, "replica", "replicas")}.`
        : `It grows from ${from} to ${to} replicas.`,
    back: ({ time, length }) =>
      time === undefined
        ? `That replica is not back after ${span(length)}.`
        : `It has all its replicas again after ${span(time)}.`,
    everywhere: () => "It ran only what every machine has.",
    "other-masters": () => "The other masters go on: they are still a majority.",
    frozen: ({ time }) =>
      time === undefined
        ? "Nobody can change anything any more."
        : `Nobody can change anything for ${span(time)}.`,
    "no-leader": () => "The control plane of this twin does not work.",
    "not-started": ({ names }) => `Not judged: ${who(names)}, with pods that could not start in this twin.`,
    "was-down": ({ names }) => `Not judged: ${who(names)}, with no working replica to begin with.`,
    "command-failed": ({ text }) => `The command failed: ${text}`,
    "no-response": () => "The API server did not answer.",
    "no-target": () => "Nothing was running that this could happen to.",
    "already-so": () => "It was like this already.",
    paused: () => "The Deployment is paused, so no pod is replaced.",
    "on-delete": () => "Its update strategy is OnDelete: a pod is replaced only when somebody deletes it.",
    partition: ({ partition }) =>
      `Its partition is ${partition}, ` +
      `so its first ${partition === 1 ? "pod is" : `${partition} pods are`} not replaced.`,
    "none-replaced": () => "No pod was replaced.",
    "not-applied": () => "No pod was replaced, so the old value still applies.",
    rescaled: ({ replicas }) =>
      `An autoscaler or another controller changed it to ${plural(replicas, "replica")}.`,
    "not-cordoned": () => "The node could not be cordoned, so pods can come back to it.",
    cordoned: ({ hosts }) =>
      `Tried with ${hosts.join(", ")} cordoned, as a new pod may land on another machine.`,
    said: ({ text }) => text,
  } satisfies Formatters<Omit<FindingReasons, "why">>,
};

export type ScenarioMessages = typeof scenarios;
