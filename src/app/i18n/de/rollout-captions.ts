/** German captions of a rollout in free play: its steps, its failure and its result. */
import type { CaptionMessages } from "../../../scene/narration/caption-messages";
import type { HookChange, RolloutMessages, RolloutResult } from "../../../scene/rollouts/messages";
import { joinSentences } from "../caption-lines";
import type { CaptionLines } from "../en/story";
import { plural } from "./plural";

const pods = (count: number, age: string, version?: string): string =>
  (count > 1 ? `${count} ${age}e Pods` : `Ein ${age}er Pod`) + (version ? ` (${version})` : "");
const verb = (count: number, one: string, many: string): string => (count > 1 ? many : one);
const servingText = (count: number): string =>
  count > 0 ? `${pods(count, "alt")} ${verb(count, "antwortet", "antworten")} weiter.` : "";

export function rolloutStep(values: RolloutMessages["rollout-step"]): CaptionLines {
  const { name, version, phase, created, deleted, ready, want, serving } = values;
  const starts = `${pods(created, "neu", version)} ${verb(created, "startet", "starten")}.`;
  const stops = `${pods(deleted, "alt")} ${verb(deleted, "endet", "enden")}.`;
  const all = plural(want, "neuen Pod", "neuen Pods");
  const progress = `${name}: ${ready} von ${all}${version ? ` (${version})` : ""} bereit.`;
  if (phase === "progress") return progress;
  const sentences = {
    start: joinSentences(starts, servingText(serving)),
    ready: `${pods(ready, "neu", version)} ${verb(ready, "ist", "sind")} bereit, also darf ein alter enden.`,
    replace: `${stops} ${starts}`,
    stop: stops,
    last: "Der letzte alte Pod bleibt, bis sein Ersatz bereit ist.",
  };
  return [sentences[phase], progress];
}

export const stuckCause = ({ failure, serving, lacksProbe }: RolloutMessages["rollout-stuck"]): string =>
  failure === "old-pod"
    ? "Ein StatefulSet ersetzt ihn erst, wenn er gelöscht wird."
    : lacksProbe
      ? "Ohne Readiness-Probe gilt ein gestarteter Pod als bereit."
      : servingText(serving);

export function rolloutStuck(values: RolloutMessages["rollout-stuck"]): CaptionLines {
  const { version, failure, count, serving, message, lacksProbe, isOverdue } = values;
  if (failure === "old-pod")
    return [`Der Rollout wartet auf den defekten alten Pod ${values.pod}.`, stuckCause(values)];
  const can = verb(count, "kann", "können");
  const fails = {
    crash: `${verb(count, "stürzt", "stürzen")} ab`,
    image: `${can} das Image nicht laden`,
    start: `${can} nicht starten`,
    unschedulable: `${verb(count, "passt", "passen")} auf keinen Node`,
    "not-ready": `${verb(count, "ist", "sind")} nicht bereit`,
  }[failure];
  const result =
    serving === 0
      ? ", und kein alter antwortet"
      : lacksProbe
        ? ", doch der Rollout kann weitergehen"
        : `: Der Rollout ${isOverdue ? "ist gescheitert" : "stoppt"}`;
  return [
    `${pods(count, "neu", version)} ${fails}${result}.`,
    joinSentences(stuckCause(values), "Kubernetes macht von selbst keinen Rollback.", message),
  ];
}

export const HOOK_EFFECTS: Readonly<Record<HookChange, string>> = {
  removed: "Bestehende Pods behalten ihn. Unter Last scheitern beim nächsten Release Anfragen.",
  added: "Bestehende Pods bekommen ihn nicht, also schützt er erst das nächste Release.",
};

export function rolledOut(name: string, { version, isRollback, hook }: RolloutResult): string {
  if (isRollback) return `Der Rollback von ${name}${version ? ` auf ${version}` : ""} ist fertig`;
  if (hook) return `${name} läuft jetzt ${hook === "added" ? "mit" : "ohne"} preStop-Hook`;
  return version ? `${name} läuft jetzt mit ${version}` : `Der Rollout von ${name} ist fertig`;
}

/** @returns "" if the users do not use the workload */
export function rolloutFailures({ rollout, lostRequests }: CaptionMessages["deployments-done"]): string {
  const { failed, cause } = rollout ?? {};
  if (!failed) return failed === 0 ? "Keine Anfrage scheiterte." : "";
  const count = plural(failed, "Anfrage scheiterte", "Anfragen scheiterten");
  if (lostRequests?.count === failed)
    return `${count} an alten Pods${lostRequests.hasHook ? ", die zu früh endeten" : " ohne preStop-Hook"}.`;
  if (!cause || cause.key === "http-error") return `${count}.`;
  if (cause.key === "no-endpoints") return `${count}, zuletzt weil kein Pod bereit war.`;
  return `${count}, zuletzt weil ${cause.name} nicht antwortete.`;
}
