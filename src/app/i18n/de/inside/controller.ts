import type { InsideMessages } from "../../en/inside/messages";
import { markedCaption } from "../../marked-caption";
import { formatShortDuration } from "../../span";
import { plural } from "../plural";

const CHANGES = { added: "ist neu", changed: "ist geändert", deleted: "ist weg" };

export const controller: InsideMessages["controller"] = {
  stations: {
    watch: { title: "Watch", term: "Events" },
    copy: { title: "Cache", term: "Informer" },
    queue: { title: "Queue", term: "Work Queue" },
    compare: { title: "Vergleichen", term: "Reconcile" },
    act: { title: "Handeln", term: "Write" },
  },
  controllers: "Seine Controller",
  busy: "Er hat seit deiner letzten Aktion gearbeitet",
  rounds: "Letzte Arbeit",
  cloudApi: "die API der Cloud",
  makeNamespace: "Namespace anlegen",
  makeSecret: "Token-Secret anlegen",
  watched: (kind, change) => `Watch: ${kind} ${CHANGES[change]}`,
  listed: (kind, count) =>
    `${kind}-Informer: ${count === 1 ? "einmal" : `${count}-mal`} alles aufgelistet, seitdem Watch`,
  inEtcd: (kind, name) => `${kind} ${name} in etcd:`,
  newer: "eine neuere Version",
  byClock: "nichts Neues: Sein Timer weckt ihn",
  watchCut: "Watch: Nichts kommt an",
  notThere: "nicht da",
  itsPods: (count) => `seine Pods: ${count}`,
  itsSets: (count) => `seine ReplicaSets: ${count}`,
  asOf: (revision) => `Stand: Revision ${revision}`,
  onlyName: "Nur der Name. Nicht die Änderung.",
  noQueue: "Diese Arbeit geht nach der Uhr, ohne Queue.",
  attempt: (count) => `${count}. Versuch`,
  waiting: (count) => `wartend: ${count}`,
  backoff: (name, after) => `${name} kommt in ${formatShortDuration(after)} wieder`,
  want: "Soll",
  have: "Ist",
  readyAddresses: "bereite Adressen",
  gap: (missing) =>
    missing === 0 ? "keine Lücke" : missing > 0 ? `${missing} zu wenig` : `${-missing} zu viel`,
  provide: (what) => `${what} einrichten`,
  rewrite: "die Liste neu schreiben",
  outOfDate: "veraltet",
  silentFor: (seconds) => `letzter Heartbeat vor ${seconds} s gesehen`,
  limit: (seconds) => `Grenze: ${seconds} s`,
  markNotReady: "als NotReady markieren",
  noResponse: "keine Antwort",
  captions: {
    idle: (who) =>
      markedCaption(
        `Der ${who}-Controller hat *nichts zu tun*.`,
        "Er wartet, bis sein Watch eine Änderung bringt.",
      ),
    tokens: markedCaption(
      "Der Token-Controller füllt nur *Secrets, die für ihn angelegt sind*.",
      "Pods bekommen ihre Tokens vom API-Server, über ihr kubelet.",
    ),
    watch: (kind, name, change) =>
      markedCaption(
        `Er wird benachrichtigt: ${kind} *${name}* ${CHANGES[change]}.`,
        "Controller werden nicht direkt aufgerufen. Sie reagieren auf Watch-Events.",
      ),
    monitors: markedCaption(
      "Alle 5 s prüft der Node-Controller jeden *Heartbeat*.",
      "Eine tote Maschine schickt keine Nachricht. Nur ihr Schweigen fällt auf.",
    ),
    again: markedCaption(
      "Der letzte Versuch schlug fehl. Er *versucht es wieder*.",
      "Jeder Fehlschlag verdoppelt die Wartezeit.",
    ),
    timer: markedCaption(
      "Sein *Timer* ist abgelaufen.",
      "Manche Arbeit ist zu einer Zeit fällig, nicht nach einer Änderung.",
    ),
    cache: (kind, name, isThere) =>
      markedCaption(
        `In seinem Cache ${isThere ? "steht" : "fehlt"} ${kind} *${name}*.`,
        "Der Watch hält den Cache aktuell. Ein Controller liest nie in etcd.",
      ),
    queue: (name) =>
      markedCaption(
        `Er setzt den Namen *${name}* in seine Warteschlange.`,
        "Ein Name steht dort nur einmal, wie oft sich das Objekt auch ändert.",
      ),
    pods: (who, want, have) => {
      const gap = `${plural(Math.abs(want - have), "Pod", "Pods")} zu ${want > have ? "wenig" : "viel"}`;
      return markedCaption(
        `Der ${who}-Controller zählt: *${want === have ? "Alle Pods sind da" : gap}*.`,
        "Er zählt in seinem Cache. Eine Maschine hat er nie gesehen.",
      );
    },
    replicas: (_who, want, have) =>
      markedCaption(
        `Das Deployment will ${want}. *Seine ReplicaSets wollen ${have}*.`,
        "Dieser Controller legt keine Pods an, nur ReplicaSets, und setzt deren Größe.",
      ),
    addresses: (_who, want, have) =>
      markedCaption(
        `Der Service hat *${plural(want, "bereiten Pod", "bereite Pods")}*. Seine Liste hat ${have}.`,
        "Der Controller findet die Pods an ihren Labels und listet ihre Adressen.",
      ),
    silence: (node, age, limit, acts) =>
      age > limit || (acts && age === limit)
        ? markedCaption(
            `${node} *schweigt zu lange*.`,
            `Die Grenze ist ${limit} s. Ob die Maschine tot oder abgeschnitten ist, weiß er nicht.`,
          )
        : markedCaption(
            `Den letzten Heartbeat von ${node} sah er *vor ${age} s*.`,
            `Das liegt innerhalb der Grenze von ${limit} s. Der Controller vermutet keinen Ausfall.`,
          ),
    compared: (want, have) => markedCaption(`Soll: *${want}*.`, `Ist: ${have}.`),
    differs: (name) => markedCaption(`Was über *${name}* gespeichert ist, ist veraltet.`),
    agrees: (name) => markedCaption(`Für ${name} ist *nichts zu tun*.`, "So enden die meisten Runden."),
    acts: (action, isCloud) =>
      markedCaption(
        `Er handelt: *${action}*.`,
        isCloud
          ? "Dazu ruft er die API der Cloud. Kubernetes selbst kennt keine Cloud."
          : "Er schreibt nur an den API-Server. Andere erfahren es durch ihren Watch.",
      ),
    marks: (node) =>
      markedCaption(
        `Er markiert ${node} als *NotReady*.`,
        "Er schreibt das nur auf. Andere Controller reagieren darauf.",
      ),
    reports: markedCaption("Er *meldet* nur, wie es steht.", "Das ist der Status, den kubectl zeigt."),
    waits: (isCloud) =>
      markedCaption(`Er *wartet* auf die Antwort ${isCloud ? "der Cloud" : "des API-Servers"}.`),
    broken: markedCaption(
      "Er endete, *bevor die Antwort kam*.",
      "Der nächste Leader vergleicht neu. So geht keine Arbeit verloren.",
    ),
    failed: (status, isCloud, retry, message) => {
      const who = isCloud ? "Die Cloud" : "Der API-Server";
      const why =
        status === 409
          ? "*Jemand anderes schrieb zuerst*"
          : `${who} *${status === 0 ? "antwortet nicht" : "lehnt ab"}*`;
      return markedCaption(
        `${why}.${retry === undefined ? "" : ` Nächster Versuch in ${formatShortDuration(retry)}.`}`,
        message,
      );
    },
    backsOff: (name) =>
      markedCaption(
        `${name} schlug fehl und *wartet auf den nächsten Versuch*.`,
        "Jeder Fehlschlag verdoppelt die Wartezeit.",
      ),
  },
};
