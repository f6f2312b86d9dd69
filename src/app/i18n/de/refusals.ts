/** German predicates for a request that the API server rejects. */
import type { RefusalReason } from "../refusal";

export const REFUSALS: Readonly<Record<RefusalReason, string>> = {
  policy: "lehnt ab: Eine Regel des Clusters verbietet das",
  quota: "lehnt ab: Die Quota erlaubt das nicht",
  unknown: "lehnt ab: Er weiß nicht, wer du bist",
  forbidden: "lehnt ab: Dir fehlt die Berechtigung",
  missing: "findet nicht, was du genannt hast",
  exists: "lehnt ab: Der Name ist schon vergeben",
  conflict: "lehnt ab: Das widerspricht einer anderen Änderung",
  unstarted: "meldet, dass der Container noch nicht gestartet ist",
  invalid: "lehnt ab: Deine Angaben sind ungültig",
  budget: "lehnt ab: Es blieben zu wenige Pods übrig",
  etcd: "hat von etcd keine Antwort bekommen",
  space: "kann das nicht speichern: etcd ist voll",
  failed: "konnte deine Anfrage nicht ausführen",
  other: "lehnt deine Anfrage ab",
};
