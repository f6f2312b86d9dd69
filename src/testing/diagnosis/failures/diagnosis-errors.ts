/** Compares the status and Why with what a case has broken. Each error begins with the name of its rule. */
import { captionToString } from "../../../app/i18n/captions";
import { problemText } from "../../../app/i18n/problems";
import { reasonsText } from "../../../app/i18n/why";
import type { Entity } from "../../../app/ui/core/navigation/entity-mark";
import { causalChainOf } from "../../../app/ui/panels/inspector/chain";
import type { Problem } from "../../../scene/model/problems";
import type { Reason, ReasonKey } from "../../../scene/why/reasons";
import { firstPart } from "../../../shared/text/path";
import { isDrain, isPartOf, problemStates, reasonStates, type Broken } from "./broken";
import type { Stage } from "./stage";

/** No case stops a component or deletes a Node. */
const NEVER_TRUE: ReadonlySet<ReasonKey> = new Set(["not-started", "component-missing", "not-joined"]);

export const isOfMachine = ({ subject }: Problem): boolean =>
  subject.kind === "process" || (subject.kind === "host" && subject.id !== "users");

const isBroken = (id: string, all: readonly Broken[]): boolean => all.some((broken) => isPartOf(id, broken));
const isTrue = (reason: Reason, all: readonly Broken[]): boolean =>
  all.some((broken) => reasonStates(reason, broken));

/** A drain is no problem once it is done, and a liveness probe can end a freeze. */
function needsProblem(broken: Broken, { world }: Stage): boolean {
  const { command } = broken;
  return command.type === "fault" && command.fault === "process-frozen"
    ? world.cluster.kernel.faults.active.some(({ target }) => target === command.target)
    : !isDrain(broken);
}

function* problemErrors(stage: Stage, all: readonly Broken[]): Generator<string> {
  const { hosts, captions } = stage.scene;
  const problems = stage.scene.problems.filter(({ severity }) => severity !== "progress");
  // One failure of a part can cover another, as a power cut covers a freeze.
  const stated = problems.filter((problem) => all.some((broken) => problemStates(problem, broken)));
  for (const broken of all)
    if (needsProblem(broken, stage) && !stated.some(({ subject }) => isPartOf(subject.id, broken)))
      yield `unlisted: ${broken.statedBy[0]} of ${broken.parts.join(", ")}`;
  for (const [index, problem] of problems.entries()) {
    const { key, subject, link, check, follows } = problem;
    const shown = `${key} "${problemText(problem)}" on ${subject.id}`;
    if (link || (check && !isBroken(check.name, all) && !isBroken(subject.id, all)))
      yield `field: ${shown} blames ${check?.name} ${check?.field}`;
    if (follows || (index > 0 && !isOfMachine(problem))) continue;
    if (isOfMachine(problem) && !isBroken(subject.id, all)) yield `blame: ${shown}`;
    const why = stage.why(subject);
    const reasons = [...why.really, ...why.reasons];
    if (!reasons.some((reason) => isTrue(reason, all)))
      yield `why: ${shown} has no cause in "${reasonsText(reasons)}"`;
    const first = index === 0 ? causalChainOf(captions, why, true)[0]?.caption : undefined;
    const [about = ""] = first?.about ?? [];
    if (first && hosts[firstPart(about)] && !isBroken(about, all))
      yield `chain: ${shown} begins with "${captionToString(first)}"`;
  }
}

function* reasonErrors(stage: Stage, all: readonly Broken[]): Generator<string> {
  for (const { id, kind, processes } of Object.values(stage.scene.hosts)) {
    const own = kind === "master" || kind === "worker" ? processes : [];
    const entities: Entity[] = [
      { kind: "host", id },
      ...own.map((process): Entity => ({ kind: "process", id: process.id })),
    ];
    for (const { really, reasons } of entities.map((entity) => stage.why(entity))) {
      const untrue = isBroken(id, all) ? [] : really.filter((reason) => !isTrue(reason, all));
      for (const reason of [...untrue, ...[...really, ...reasons].filter(({ key }) => NEVER_TRUE.has(key))])
        yield `reason: ${reason.key} "${reasonsText([reason])}" on ${id}`;
    }
  }
}

export const diagnosisErrors = (stage: Stage, all: readonly Broken[]): string[] => [
  ...problemErrors(stage, all),
  ...reasonErrors(stage, all),
];
