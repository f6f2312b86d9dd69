/** German conclusions of repaired faults, and what ends the wait of a drain or a deletion. */
import type { ProblemValues } from "../../../scene/model/problems";
import type { Recovery } from "../../../scene/narration/caption-messages";
import { joinSentences } from "../caption-lines";
import { nameList } from "../name-list";
import { by, plural } from "./plural";

const listed = nameList("und");

export function recoveredSentence({ machines, components, link, blockedWrites }: Recovery): string {
  if (blockedWrites) return "Die Control Plane funktioniert wieder.";
  if (link) return `Die Verbindung zwischen ${link.from} und ${link.to} funktioniert wieder.`;
  const [only] = components;
  if (machines.length > 0)
    return `${listed(machines, "Maschinen")} ${by(machines, "funktioniert", "funktionieren")} wieder.`;
  if (components.length > 1) return `${components.length} Komponenten funktionieren wieder.`;
  return only ? `${only.name} auf ${only.host} funktioniert wieder.` : "Der Cluster funktioniert wieder.";
}

export function lossesText(values: Recovery): string {
  const { replacedPods = 0, movedPods, lostPods = 0, failedRequests = 0, keptPods, blockedWrites } = values;
  const failures = [
    ...(blockedWrites ? ["Schreibzugriffe"] : []),
    ...(failedRequests > 0 ? [plural(failedRequests, "Nutzeranfrage", "Nutzeranfragen")] : []),
  ];
  const failed = failedRequests === 1 && !blockedWrites ? "scheiterte" : "scheiterten";
  return joinSentences(
    failures.length > 0 && `Inzwischen ${failed} ${failures.join(" und ")}.`,
    replacedPods > 0 && `${plural(replacedPods, "Pod wurde", "Pods wurden")} ersetzt.`,
    movedPods !== undefined && "Pods kehren nicht zurück.",
    lostPods > 0 &&
      `${plural(lostPods, "Pod ohne Controller ging", "Pods ohne Controller gingen")} verloren.`,
    keptPods && "Kein Pod wurde ersetzt.",
  );
}

export const deletionWait =
  "Der Pod bleibt Terminating, bis sein kubelet das Ende bestätigt oder sein Node gelöscht wird.";

export const drainWait = ({ host, finalizers }: ProblemValues["drain-waits"]): string =>
  (finalizers
    ? `Das Warten endet, wenn diese Finalizer entfernt sind: ${finalizers.join(", ")}.`
    : `Das Warten endet, wenn das kubelet auf ${host} das Ende seiner Pods bestätigt.`) +
  " Mit --skip-wait-for-delete-timeout wartet ein Drain nicht länger, entfernt aber keinen Pod.";
