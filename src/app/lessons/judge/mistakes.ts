/**
 * Detects common learner mistakes: near misses of a step's task. They are derived from the step's moves and
 * conditions and from the scene, so lessons need not declare them.
 */
import type { KubectlRequest } from "../../../shared/contracts/kubectl-event";
import { suggestPod, type PodSuggestion } from "../../../shared/kubernetes/pod-suggestion";
import type { MarkView, Scene } from "../../worker/protocol/protocol";
import type { Value } from "../format/condition";
import type { Step } from "../format/lesson";
import { scalingOf, type Move } from "../format/move";
import { nearest } from "../format/nearest";
import { holds, withNames, type CheckContext, type Names, type Verdict } from "./check-evaluator";
import { createdInstead } from "./read-property";
import { solutionCommands } from "./solution-commands";
import type { UnplannedStartStop } from "./unplanned-start-stop";

export type LearnerMistake = MistakeDetail & {
  /** The first wrong action, if it is known. Undoing it and all later ones corrects the mistake. */
  readonly cause?: MarkView | undefined;
};

type MistakeDetail =
  /** The goal with this index can no longer be reached, or is still open after the step's wait. */
  | { readonly key: "lost" | "overdue"; readonly goal: number }
  /** A command that the step needs has failed. */
  | { readonly key: "failed" }
  /** A fault that the step does not ask for, such as Crash for Stop. */
  | { readonly key: "stray"; readonly cause: MarkView }
  /** Declared by the lesson's author. */
  | { readonly key: "foreseen"; readonly text: string }
  /** There is no such image. */
  | { readonly key: "image"; readonly is: string; readonly wanted: string }
  /** The right action on the wrong target. */
  | { readonly key: "other"; readonly is: string; readonly wanted: string }
  /** Another action than the step's on a pod, such as Crash for Hang. */
  | { readonly key: "action"; readonly is: PodAction; readonly wanted: PodAction }
  /** Scaling in the wrong direction, or too far. */
  | { readonly key: "direction"; readonly name: string; readonly is: number; readonly wanted: number }
  | PodSuggestion
  | UnplannedStartStop
  /** The object is in the wrong namespace. */
  | { readonly key: "namespace"; readonly is: string; readonly wanted: string; readonly name: string }
  /** The object's name is misspelled. */
  | { readonly key: "name"; readonly is: string; readonly wanted: string };

type PodAction = Exclude<Verb, "off">;

/** The actions since the step began, and the output of the learner's last command. */
export interface LearnerActivity {
  readonly actions: readonly MarkView[];
  readonly printed: string;
}

const linesOf = (moves: readonly Move[]): readonly string[] =>
  moves.flatMap((move) => (move.kind === "typed" ? [move.line] : move.kind === "done" ? [move.text] : []));

const IMAGE = /(?:\bimage[=:] *|\bset image \S+(?: \S+)? [\w*-]+=)["']?([^\s"']+)/g;

/** Detects a new pod that cannot pull an image which the step does not mention. */
function wrongImage({ setup, moves }: Step, { scene, begin }: CheckContext): LearnerMistake | undefined {
  const named = linesOf([...setup, ...moves]).flatMap((line) =>
    [...line.matchAll(IMAGE)].map(([, image = ""]) => image),
  );
  if (named.length === 0) return undefined;
  for (const { uid, workload, word, containers } of Object.values(scene.pods)) {
    if (begin.pods[uid] !== undefined || word !== "no-image") continue;
    const images = scene.workloads[workload]?.images ?? containers.map(({ image }) => image);
    const is = images.find((image) => !named.includes(image));
    const wanted = nearest(is ?? "", named) || named.at(-1);
    if (is !== undefined && wanted !== undefined) return { key: "image", is, wanted };
  }
  return undefined;
}

/** Actions on a pod or machine, whether from a move, the terminal or the stage. */
type Verb = "delete" | "crash" | "hang" | "leak" | "off";
const VERBS: readonly (readonly [Verb, RegExp])[] = [
  ["delete", /^delete a pod\b/],
  ["crash", /^crash\b/],
  ["hang", /^hang\b/],
  ["leak", /^leak memory\b/],
  ["off", /^power off\b/],
];

interface TargetedAction {
  readonly verb: Verb;
  /** Tokens, one of which is the target's name. */
  readonly words: readonly string[];
}

/** One item for each command of the solution; undefined for a command that causes no fault. */
const plannedFaults = (moves: readonly Move[], names: Names): readonly (TargetedAction | undefined)[] =>
  moves.flatMap((move): readonly (TargetedAction | undefined)[] => {
    if (move.kind === "typed")
      return solutionCommands(withNames(move.line, names)).map(({ program, args: [verb, type, ...words] }) =>
        program === "kubectl" && verb === "delete" && /^(?:po|pods?)$/i.test(type ?? "")
          ? { verb, words }
          : undefined,
      );
    if (move.kind !== "done") return [];
    const [verb] = VERBS.find(([, pattern]) => pattern.test(move.text)) ?? [];
    return [verb && { verb, words: withNames(move.text, names).split(/[\s/]+/) }];
  });

/** The successful API requests of an action's command line. */
const requestsOf = ({ done }: MarkView, { commands = [] }: CheckContext): readonly KubectlRequest[] =>
  (commands.find(({ entry }) => entry === done)?.events ?? []).flatMap((event) =>
    event.type === "request" && event.succeeded ? event : [],
  );

/** Leaves out a pod that the line itself has created, as `kubectl run --rm` does. */
function podDeletions(requests: readonly KubectlRequest[]): readonly TargetedAction[] {
  const ofPods = requests.filter(({ resource, subresource }) => resource === "pods" && subresource === "");
  const isTemporary = (name: string, at: number): boolean =>
    ofPods.slice(0, at).some((earlier) => earlier.verb === "create" && earlier.name === name);
  return ofPods.flatMap(({ verb, name }, at) =>
    verb === "delete" && !isTemporary(name, at) ? { verb, words: [name] } : [],
  );
}

function targetsOfMark(mark: MarkView, context: CheckContext): readonly TargetedAction[] {
  const { key, values } = mark.deed;
  if (key === "typed") return podDeletions(requestsOf(mark, context));
  if (key === "power-off") return [{ verb: "off", words: [values.host] }];
  if (key === "crash") return [{ verb: values.hangs ? "hang" : "crash", words: values.what.split("/") }];
  if (key === "leak-memory") return [{ verb: "leak", words: values.what.split("/") }];
  const isPod = key === "delete" && values.object.startsWith("pods/");
  return isPod ? [{ verb: "delete", words: values.object.split("/") }] : [];
}

/** Identifies a target up to interchangeable replicas: a pod's workload, a machine, or `MACHINE/PROCESS`. */
function familyOf(words: readonly string[], { pods, workloads, hosts }: Scene): string | undefined {
  const pod = Object.values(pods).find(({ name }) => words.includes(name));
  if (pod) return workloads[pod.workload]?.name ?? pod.name;
  const host = Object.values(hosts).find(({ id }) => words.includes(id));
  return host?.processes.find(({ name }) => words.includes(name))?.id ?? host?.id;
}

/** The faults that the learner caused, except for machines that have been powered on again. */
const faultsOf = (
  context: CheckContext,
  { actions }: LearnerActivity,
): readonly (TargetedAction & { readonly cause: MarkView })[] =>
  actions.flatMap((cause) => {
    const isReverted = cause.deed.key === "power-off" && context.scene.hosts[cause.deed.values.host]?.powered;
    return isReverted ? [] : targetsOfMark(cause, context).map((target) => ({ ...target, cause }));
  });

/** The value bound to a name, such as `web.pod` in `let pod = web.pod`. */
const letIn = (moves: readonly Move[], name: string): Value | undefined =>
  moves.flatMap((move) => (move.kind === "let" && move.name === name ? [move.value] : []))[0];

/** Empty if the solution chooses its pods by a selector, since any pod may then be right. */
function plannedTargets({ moves }: Step, { begin, names }: CheckContext, verb: Verb): readonly string[] {
  const aims = plannedFaults(moves, names).flatMap((aim) => (aim?.verb === verb ? aim : []));
  if (aims.some(({ words }) => words.length === 0)) return [];
  return aims.flatMap(({ words }) => {
    const open = /\{(\w+)\}/.exec(words.join(" "))?.[1];
    const from = open === undefined ? undefined : letIn(moves, open);
    return (from?.kind === "read" ? withNames(from.name, names) : familyOf(words, begin)) ?? [];
  });
}

/** Detects an action with the right verb but the wrong target, even if correct actions followed it. */
function wrongTarget(
  step: Step,
  context: CheckContext,
  activity: LearnerActivity,
): LearnerMistake | undefined {
  const { begin, names } = context;
  const instructions = [step.see, step.task, ...step.checks.map(({ condition }) => condition.text)].join(" ");
  for (const { verb, words, cause } of faultsOf(context, activity)) {
    const is = familyOf(words, begin);
    const wanted = plannedTargets(step, context, verb);
    if (is === undefined || wanted.length === 0 || wanted.includes(is)) continue;
    // A machine that only the solution names stands for any machine of its kind.
    const kind = begin.hosts[is]?.kind;
    const isAlternative = (name: string): boolean =>
      begin.hosts[name]?.kind === kind && !withNames(instructions, names).includes(name);
    if (kind === undefined || !wanted.some(isAlternative))
      return { key: "other", is, wanted: [...new Set(wanted)].join(", "), cause };
  }
  return undefined;
}

/** Detects a kind of fault that the step's solution does not have. */
function wrongAction(
  { moves }: Step,
  context: CheckContext,
  activity: LearnerActivity,
): LearnerMistake | undefined {
  const planned = new Set(plannedFaults(moves, context.names).map((aim) => aim?.verb));
  const fault = faultsOf(context, activity).find(({ verb }) => !planned.has(verb));
  if (fault === undefined || planned.size === 0) return undefined;
  const [wanted] = planned;
  const { verb: is, cause } = fault;
  if (planned.size === 1 && wanted && wanted !== "off" && is !== "off")
    return { key: "action", is, wanted, cause };
  // A fault can replace a command, as deleting the pods replaces a restart.
  return moves.some(({ kind }) => kind === "typed") ? undefined : { key: "stray", cause };
}

type Scaling = ReturnType<typeof scalingOf>;

function scalingOfLine(line: string): Scaling {
  const [command, ...others] = solutionCommands(line);
  if (command?.program !== "kubectl") return scalingOf(line);
  const [verb, , name] = command.args;
  const replicas = Number(command.flags.get("--replicas"));
  const namespace = command.flags.get("-n") ?? command.flags.get("--namespace") ?? "default";
  const isScaling = verb === "scale" && others.length === 0 && namespace === "default";
  return isScaling && name !== undefined && replicas >= 0 ? { name, replicas } : undefined;
}

function scalingsOfMark(mark: MarkView, context: CheckContext): readonly Scaling[] {
  if (mark.deed.key === "scale") return [mark.deed.values];
  return requestsOf(mark, context).map(({ name, replicas }) =>
    replicas === undefined ? undefined : { name, replicas },
  );
}

/** Detects that a workload was scaled away from the step's replica count, or beyond one that a goal needs exactly. */
function wrongScale(
  { moves, checks }: Step,
  context: CheckContext,
  { actions }: LearnerActivity,
): LearnerMistake | undefined {
  const { scene, begin } = context;
  // Any other move, except for a Stop, may change the count too.
  const [line = "", ...others] = new Set(linesOf(moves).filter((one) => !one.startsWith("stop ")));
  const { name, replicas: wanted = 0 } = scalingOfLine(line) ?? {};
  const before = Object.values(begin.workloads).find(
    (one) => one.name === name && one.namespace === "default",
  );
  const is = before && scene.workloads[before.id]?.want;
  if (others.length > 0 || before === undefined || is === undefined) return undefined;
  const isExact = checks.some(
    ({ condition: { comparison, right } }) =>
      comparison === "is" && right.kind === "plain" && right.value === wanted,
  );
  const change = wanted - before.want;
  const isWrong = (count: number): boolean =>
    (count - before.want) * change < 0 || (isExact && (count - wanted) * change > 0);
  const cause = actions.find((mark) =>
    scalingsOfMark(mark, context).some(
      (scaling) => scaling?.name === before.name && isWrong(scaling.replicas),
    ),
  );
  return isWrong(is) ? { key: "direction", name: before.name, is, wanted, cause } : undefined;
}

/** Detects that a required object was created in this step with the wrong name or namespace. */
function misplaced({ checks }: Step, context: CheckContext): LearnerMistake | undefined {
  for (const { condition } of checks) {
    const { left } = condition;
    if (left.kind !== "read" || holds(condition, context)) continue;
    const expectedName = withNames(left.name, context.names);
    const [name = "", namespace = "default"] = expectedName.split("/").toReversed();
    const found = createdInstead(left.subjects, expectedName, context);
    const same = found.find((thing) => thing.name === name);
    if (same) return { key: "namespace", name, is: same.namespace, wanted: namespace };
    const near = nearest(
      name,
      found.flatMap((thing) => (thing.namespace === namespace ? [thing.name] : [])),
    );
    if (near !== "") return { key: "name", is: near, wanted: name };
  }
  return undefined;
}

export function anticipatedMistake({ mistakes }: Step, context: CheckContext): LearnerMistake | undefined {
  const found = mistakes.find(({ condition }) => holds(condition, context));
  return found && { key: "foreseen", text: found.text };
}

export function lostGoal(verdicts: readonly Verdict[]): LearnerMistake | undefined {
  const goal = verdicts.findIndex(({ lost }) => lost);
  return goal < 0 ? undefined : { key: "lost", goal };
}

/** A pod that was not found comes before wrong actions and targets, since that command had no effect. */
export const findLearnerMistake = (
  step: Step,
  context: CheckContext,
  activity: LearnerActivity,
  verdicts: readonly Verdict[] = [],
): LearnerMistake | undefined =>
  anticipatedMistake(step, context) ??
  suggestPod(activity.printed, Object.values(context.scene.pods)) ??
  wrongAction(step, context, activity) ??
  wrongTarget(step, context, activity) ??
  wrongScale(step, context, activity) ??
  wrongImage(step, context) ??
  lostGoal(verdicts) ??
  misplaced(step, context);
