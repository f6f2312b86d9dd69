/** English captions of a rollout in free play: its steps, its failure and its result. */
import type { CaptionMessages } from "../../../scene/narration/caption-messages";
import type { HookChange, RolloutMessages, RolloutResult } from "../../../scene/rollouts/messages";
import { joinSentences } from "../caption-lines";
import { plural } from "./plural";
import type { CaptionLines } from "./story";

const pods = (count: number, age: string, version?: string): string =>
  (count > 1 ? `${count} ${age} pods` : `${age === "old" ? "An" : "A"} ${age} pod`) +
  (version ? ` (${version})` : "");
const verb = (count: number, plain: string, singular = `${plain}s`): string => (count > 1 ? plain : singular);
const servingText = (count: number): string =>
  count > 0 ? `${plural(count, "old pod")} ${verb(count, "keep")} serving.` : "";

export function rolloutStep(values: RolloutMessages["rollout-step"]): CaptionLines {
  const { name, version, phase, created, deleted, ready, want, serving } = values;
  const starts = `${pods(created, "new", version)} ${verb(created, "start")}.`;
  const stops = `${pods(deleted, "old")} ${verb(deleted, "stop")}.`;
  const progress = `${name}: ${ready} of ${plural(want, "new pod")}${version ? ` (${version})` : ""} ready.`;
  if (phase === "progress") return progress;
  const sentences = {
    start: joinSentences(starts, servingText(serving)),
    ready: `${pods(ready, "new", version)} ${verb(ready, "are", "is")} ready, so an old one can go.`,
    replace: `${stops} ${starts}`,
    stop: stops,
    last: "The last old pod stays until its replacement is ready.",
  };
  return [sentences[phase], progress];
}

export const stuckCause = ({ failure, serving, lacksProbe }: RolloutMessages["rollout-stuck"]): string =>
  failure === "old-pod"
    ? "A StatefulSet replaces it only once it is deleted."
    : lacksProbe
      ? "Without a readiness probe, a started pod counts as ready."
      : servingText(serving);

export function rolloutStuck(values: RolloutMessages["rollout-stuck"]): CaptionLines {
  const { version, failure, count, serving, message, lacksProbe, isOverdue } = values;
  if (failure === "old-pod")
    return [`The rollout waits for the failing old pod ${values.pod}.`, stuckCause(values)];
  const fails = {
    crash: verb(count, "crash", "crashes"),
    image: "cannot pull the image",
    start: "cannot start",
    unschedulable: `${verb(count, "fit")} on no node`,
    "not-ready": `${verb(count, "are", "is")} not ready`,
  }[failure];
  const result =
    serving === 0
      ? "and no old pod serves"
      : lacksProbe
        ? "but the rollout may go on"
        : `so the rollout ${isOverdue ? "has failed" : "stops"}`;
  return [
    `${pods(count, "new", version)} ${fails}, ${result}.`,
    joinSentences(stuckCause(values), "Kubernetes does not roll back by itself.", message),
  ];
}

/** Requests are lost at the pods that a rollout stops, which have the earlier template. */
export const HOOK_EFFECTS: Readonly<Record<HookChange, string>> = {
  removed: "Existing pods keep it. Under load, the next release fails requests.",
  added: "Existing pods do not get it, so it protects only the next release.",
};

export function rolledOut(name: string, { version, isRollback, hook }: RolloutResult): string {
  if (isRollback) return `${name} is rolled back${version ? ` to ${version}` : ""}`;
  if (hook) return `${name} now runs ${hook === "added" ? "with" : "without"} a preStop hook`;
  return version ? `${name} now runs ${version}` : `${name} is rolled out`;
}

/** @returns "" if the users do not use the workload */
export function rolloutFailures({ rollout, lostRequests }: CaptionMessages["deployments-done"]): string {
  const { failed, cause } = rollout ?? {};
  if (!failed) return failed === 0 ? "No request failed." : "";
  const count = `${plural(failed, "request")} failed`;
  if (lostRequests?.count === failed)
    return `${count} at old pods${lostRequests.hasHook ? " that stopped too early" : " without a preStop hook"}.`;
  if (!cause || cause.key === "http-error") return `${count}.`;
  if (cause.key === "no-endpoints") return `${count}, the last because no pod was ready.`;
  return `${count}, the last because ${cause.name} did not respond.`;
}
