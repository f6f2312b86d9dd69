/** German messages for the problems in the cluster's status. */
import type { HttpErrorSource } from "../../../scene/model/health";
import type { PodView } from "../../../scene/model/pods";
import type { ActiveFault, PodProblemCause, ProblemValues } from "../../../scene/model/problems";
import { baseName } from "../../../shared/text/path";
import type { ProblemMessages } from "../en/problems";
import { etcdProblems } from "./etcd-data";
import { linkProblems } from "./links";

const FAULTS: Readonly<Record<ActiveFault, (target: string) => string>> = {
  "machine-frozen": (host) => `${host} ist eingefroren`,
  shutdown: (host) => `${host} fährt herunter`,
  "disk-full": (host) => `die Disk von ${host} ist voll`,
  "etcd-full": (host) => `etcd auf ${host} ist voll: Schreiben scheitert`,
  "clock-skew": (host) => `die Uhr von ${host} geht falsch`,
  "certificate-expired": (host) => `das Zertifikat von ${host} ist abgelaufen`,
  "zone-outage": (zone) => `${zone} hat keinen Strom`,
  "registry-outage": () => "die Image-Registry ist ausgefallen",
  "cloud-outage": () => "die API des Cloud-Anbieters ist ausgefallen",
  "slow-disk": (host) => `die Disk von ${host} ist langsam`,
  "slow-link": (host) => `das Netz von ${host} ist langsam`,
  "lossy-link": (host) => `${host} verliert Pakete`,
};

/** The singular and plural verb phrase for each cause. */
const CAUSES: Readonly<Record<PodProblemCause, readonly [string, string]>> = {
  crash: ["stürzt ab", "stürzen ab"],
  image: ["kann sein Image nicht laden", "können ihr Image nicht laden"],
  start: ["kann seinen Container nicht starten", "können ihren Container nicht starten"],
  failed: ["ist fehlgeschlagen", "sind fehlgeschlagen"],
  unschedulable: ["passt auf keinen Node", "passen auf keinen Node"],
  pending: ["ist noch immer Pending", "sind noch immer Pending"],
  "no-scheduler": ["bleibt", "bleiben"],
  "not-ready": ["ist nicht bereit", "sind nicht bereit"],
  terminating: ["hängt in Terminating", "hängen in Terminating"],
  undetected: ["ist ausgefallen, aber noch Ready", "sind ausgefallen, aber noch Ready"],
  orphan: ["ist gelöscht, läuft aber noch", "sind gelöscht, laufen aber noch"],
};

const pods = (count: number): string => `${count} ${count === 1 ? "Pod" : "Pods"}`;

const CALL_FAILURES = {
  refused: "die Verbindung wird abgelehnt",
  rejected: "die Anmeldung wird abgelehnt",
  reset: "die Verbindung bricht ab",
  timeout: "erhält keine Antwort",
  unreachable: "erhält keine Verbindung",
  "unknown-host": "der Name ist nicht auflösbar",
  "no-dns": "die DNS-Abfrage scheitert",
  "bad-port": "der Port ist keine Zahl",
} as const;

const CLEAN_EXIT = ["endet mit Code 0 und startet neu", "enden mit Code 0 und starten neu"] as const;

/** By the reason of a Job's condition. */
const JOB_FAILURES: ReadonlyMap<string, string> = new Map([
  ["DeadlineExceeded", ": Frist überschritten"],
  ["BackoffLimitExceeded", ": Backoff-Limit erreicht"],
  ["PodFailurePolicy", ": von seiner Pod Failure Policy beendet"],
  ["MaxFailedIndexesExceeded", ": zu viele Indizes sind gescheitert"],
  ["FailedIndexes", ": ein Index ist gescheitert"],
]);

const MISSING_OBJECTS = {
  ConfigMap: "die fehlende ConfigMap",
  Secret: "das fehlende Secret",
  PersistentVolumeClaim: "den fehlenden Claim",
};

/** Follows "wartet auf". */
export function blockerText(blocker: NonNullable<PodView["blocker"]>): string {
  if (blocker.cause === "preemption") return `die Preemption auf ${blocker.node}`;
  if (blocker.cause === "mount") return "ein Volume, dessen Mount gescheitert ist";
  const { kind, name, key } = blocker;
  return `${key ? `den fehlenden Schlüssel ${key} in ${kind}` : MISSING_OBJECTS[kind]} ${name}`;
}

function predicatesOf({
  cause,
  probe,
  blocker,
  exitsCleanly,
  isUnknown,
}: ProblemValues["pods"]): readonly string[] {
  if (isUnknown) return ["läuft, fehlt aber in etcd", "laufen, fehlen aber in etcd"];
  if (blocker) return ["wartet", "warten"].map((verb) => `${verb} auf ${blockerText(blocker)}`);
  const name = probe === "liveness" ? "Liveness-Probe" : "Startup-Probe";
  if (probe) return [`scheitert an der ${name} und startet neu`, `scheitern an der ${name} und starten neu`];
  return exitsCleanly ? CLEAN_EXIT : CAUSES[cause];
}

/** The ordinary words that can begin a problem's message. */
export const firstWords = /^(?:der|die|das) /;

export const httpErrorText = ({ name, status, path }: HttpErrorSource): string =>
  `${name} antwortet${path ? ` auf ${path}` : ""} mit HTTP ${status}`;

export const problems: ProblemMessages = {
  "no-quorum": ({ up, total }) => `etcd hat kein Quorum: ${up} von ${total} aktiv`,
  "no-api": () => "die API ist nicht verfügbar",
  "no-space": () => "etcd ist voll: Schreiben scheitert",
  electing: () => "etcd wählt einen Leader",
  "slow-writes": ({ micros }) => `Schreiben dauert ${(micros / 1e6).toFixed(1).replace(".", ",")} s`,
  "etcd-members": ({ up, total }) => `etcd: ${up} von ${total} Mitgliedern aktiv`,
  "etcd-split": ({ count }) => `etcd ist in ${count} Cluster zerfallen`,
  "drain-blocked": ({ host, name }) => `das Budget ${name} blockiert den Drain von ${host}`,
  "drain-waits": ({ host, count }) =>
    `der Drain von ${host} wartet auf ${count} ${count === 1 ? "Pod" : "Pods"} in Terminating`,
  "no-leader": ({ name }) => `${name} hat keinen Leader`,
  "several-leaders": ({ name, count }) => `${count} Instanzen von ${name} arbeiten gleichzeitig`,
  fault: ({ fault, target }) => FAULTS[fault](target),
  "node-down": ({ host, detected }) => `${host} ist ausgefallen${detected ? "" : ", aber noch Ready"}`,
  "node-not-ready": ({ host }) => `${host} ist NotReady`,
  "node-not-registered": ({ host }) => `${host} hat kein Node-Objekt`,
  "node-without-machine": ({ host }) => `der Node ${host} hat keine Maschine`,
  "evictions-held": ({ down, total }) =>
    `der Node-Controller setzt Evictions aus: ${down} von ${total} Nodes einer Zone sind NotReady`,
  "node-condition": ({ host, condition }) => `${host} meldet ${condition}`,
  "master-joining": ({ host }) => `${host} tritt der Control Plane bei`,
  "master-leaving": ({ host }) => `${host} wird entfernt`,
  "etcd-learner": ({ host }) => `etcd auf ${host} ist noch Learner`,
  "node-starting": ({ host }) => `${host} startet`,
  "link-cut": ({ host, other, others }) => {
    const peer = other === "load-balancer" ? "vom API-Load-Balancer" : `von ${other}`;
    return `${host} ist ${others <= 1 ? peer : `von ${others} Maschinen`} getrennt`;
  },
  "component-down": ({ name, host }) => `${name} läuft nicht auf ${host}`,
  "component-frozen": ({ name, host }) => `${name} ist auf ${host} eingefroren`,
  "component-unconnected": ({ name, host }) => `${name} auf ${host} bekommt keine Verbindung`,
  "manifest-ignored": ({ name, host }) => `${name} auf ${host} läuft nicht aus seinem Manifest`,
  "component-starting": ({ name, host }) => `${name} startet auf ${host}`,
  requests: ({ policies, source }) =>
    policies.length === 0
      ? `Nutzer sehen Fehler${source ? `: ${httpErrorText(source)}` : ""}`
      : `Nutzer ausgesperrt durch Policy: ${policies.join(", ")}`,
  "no-route": ({ kind, name }) => `Nutzer haben keinen Weg zum ${kind} ${name}`,
  pods: (values) => {
    const { name, cause, count, bare, rollout, pod, remainingContainer } = values;
    if (remainingContainer) return `${name} endet nicht, solange der Container ${remainingContainer} läuft`;
    const predicate = predicatesOf(values)[count === 1 ? 0 : 1];
    if (cause === "no-scheduler")
      return `Es läuft kein Scheduler, deshalb ${predicate} ${count === 1 ? pod : `${count} Pods von ${name}`} Pending`;
    return bare
      ? `Pod ${name} ${predicate}`
      : `${rollout ? `Rollout von ${name}` : name}: ${pods(count)} ${predicate}`;
  },
  "failing-call": ({ name, target, failure }) =>
    `${name} ruft ${target} auf, aber ` +
    (typeof failure === "number" ? `erhält HTTP ${failure}` : CALL_FAILURES[failure]),
  forbidden: ({ name, verb, resource }) => `${name} fehlt das Recht ${verb} für ${resource}`,
  "create-failed": ({ name, isCronJob }, link) =>
    `${name} kann ${link?.to ? `ohne den ServiceAccount ${baseName(link.to)} ` : ""}` +
    `keine ${isCronJob ? "Jobs" : "Pods"} anlegen`,
  "rollout-deadline": ({ name }) => `Rollout von ${name}: Frist überschritten`,
  "rollout-paused": ({ name }) => `Rollout von ${name} ist pausiert`,
  held: ({ name, reason }) =>
    ({
      suspended: `Job ${name} ist ausgesetzt`,
      partition: `Rollout von ${name} wartet an seiner Partition`,
      "on-delete": `Rollout von ${name} wartet, bis die alten Pods gelöscht werden`,
      forbid: `CronJob ${name} lässt Läufe aus, solange ein Job aktiv ist`,
      gated: `Pod ${name} wartet auf seine Scheduling Gates`,
    })[reason],
  deleting: ({ kind, name, finalizers }) =>
    `das Löschen von ${kind} ${name} wartet auf ${finalizers.length === 1 ? "den" : "die"} Finalizer ` +
    finalizers.join(", "),
  "job-failed": ({ name, reason }) => `Job ${name} ist fehlgeschlagen${JOB_FAILURES.get(reason) ?? ""}`,
  updating: ({ name, ready, want, rollout }) =>
    rollout
      ? `${name} wird ausgerollt`
      : ready < want
        ? `${name}: ${ready} von ${pods(want)} bereit`
        : `${name} aktualisiert seine Pods`,
  "pod-changing": ({ name, terminating }) => `Pod ${name} ${terminating ? "wird beendet" : "startet"}`,
  "site-pods": ({ name, count, want }) => `Site ${name}: ${pods(count)}, ${want} gewünscht`,
  ...etcdProblems,
  ...linkProblems,
  undisclosed: () => "ein Problem besteht noch",
  "no-address": ({ name }) => `Service ${name} hat keine externe IP`,
  "volume-lost": ({ name }) => `Claim ${name} hat sein Volume verloren`,
  "claim-held": ({ name, holders }) =>
    `Claim ${name} ist Terminating, wird aber von ${pods(holders.length)} benutzt`,
  "volume-held": ({ name, claim }) => `das Volume ${name} ist Terminating, aber an ${claim} gebunden`,
  "claim-blocked": ({ name, volume }) =>
    `Claim ${name} bleibt ungebunden: ${volume} ist Released, bis sein alter claimRef entfernt wird`,
};
