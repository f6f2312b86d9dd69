/** Formats the scene's message keys and values as text. */
import type { UserAction } from "../../scene/narration/user-actions";
import type { Inspection } from "../../scene/inspection/inspect-types";
import type { Phrase } from "../../scene/narration/phrases";
import type { Compared } from "../../scene/model/captions";
import type { ProcessView } from "../../scene/model/hosts";
import type { PodView } from "../../scene/model/pods";
import type { WorkloadView } from "../../scene/model/workloads";
import { formatUserAction } from "./action-messages";
import { phrases as englishPhrases } from "./en/phrases";
import type { PhraseMessages } from "./en/phrases";
import { views as english } from "./en/views";
import { activeTranslations, text } from "./text";

export function phraseText(
  phrase: Phrase,
  { fixedPhrases, phrases }: PhraseMessages = activeTranslations?.phrases ?? englishPhrases,
): string {
  if (typeof phrase === "string") return fixedPhrases[phrase] ?? phrase;
  const [key, ...values] = phrase;
  return (phrases[key] as (...values: unknown[]) => string)(...values);
}

/** Formats a controller's comparison and action: "want 3 pods · have 2 pods → create 1 pod". */
export function comparedText({ want, have, action }: Pick<Compared, "want" | "have" | "action">): string {
  const words = activeTranslations?.phrases ?? englishPhrases;
  return words.compared(phraseText(want, words), phraseText(have, words), phraseText(action, words));
}

/** Localizes key names: "Ctrl+K", "Strg+K". */
export const keyText = (keys: string): string =>
  keys.replace(/Ctrl|Shift|Space|Home|PageUp|PageDown/g, (key) => text.keys[key as keyof typeof text.keys]);

type Views = typeof english;

export const viewMessages = (): Views => activeTranslations?.views ?? english;

/** Short description of a user action. */
export const userActionText = (action: UserAction, words: Views = viewMessages()): string =>
  formatUserAction(action, words);

/** One short line about a component: "41 watches · rev 1841", "queue 3"; "" for none. */
export function detailText({ detail }: ProcessView, { detail: words }: Views = viewMessages()): string {
  switch (detail?.key) {
    case "api":
      return words.watches(detail.watches, detail.revision);
    case "queue":
      return words.queue(detail.length);
    case "backends":
      return words.healthy(detail.healthy, detail.all);
    case undefined:
      return "";
  }
}

/** Describes a pod's problem, or returns "" if it has none. */
export const podProblemText = ({ recorded, why, isStatic }: PodView, { pod, diagnosis } = text): string =>
  recorded ? why : isStatic ? diagnosis.noMirror : pod.orphaned;

/** Describes the limit that blocks a rollout, or returns "". */
export const rolloutBlockerText = (
  { blockedBy, maxTotal, minAvailable }: WorkloadView,
  { held }: Views = viewMessages(),
): string => (blockedBy === "" ? "" : held[blockedBy](maxTotal, minAvailable));

/** The inspector's title: "kubelet on worker-1". */
export const titleText = ({ title, host }: Inspection): string =>
  host === undefined ? title : viewMessages().on(title, host);
