import type { InsideMessages } from "../../en/inside/messages";
import { markedCaption } from "../../marked-caption";
import { plural } from "../plural";

const count = (rules: number): string => plural(rules, "Regel", "Regeln");

export const proxy: InsideMessages["proxy"] = {
  stations: {
    watch: { title: "Watch", term: "Events" },
    copy: { title: "Cache", term: "Service, EndpointSlice" },
    rules: { title: "Regeln", term: "im Kernel" },
    address: { title: "Anfrage", term: "eines Nutzers" },
    rule: { title: "Regeln", term: "im Kernel" },
    pod: { title: "Die Pods", term: "wie sie tatsächlich sind" },
  },
  send: "Eine Anfrage senden",
  fromHere: "von dieser Maschine",
  nodePort: "Node-Port",
  clusterIp: "Cluster-IP",
  writes: "schreibt die Regeln; keine Anfrage geht durch ihn",
  orphaned: "kube-proxy ist beendet; seine Regeln wirken weiter",
  ready: (ready, known) => `${ready} von ${known} bereit`,
  share: (total) => (total === 1 ? "alle" : `1 von ${total}`),
  count,
  noTarget: "kein Pod als Ziel",
  believed: (node) => ({ title: `${node} ist Ready`, term: "sagt die API noch" }),
  on: (node) => `auf ${node}`,
  problems: {
    "no-power": (node) => `${node} ohne Strom`,
    cut: (node) => `kein Weg zu ${node}`,
    gone: () => "er ist weg",
    closed: () => "dort lauscht nichts",
    hangs: () => "er hängt",
  },
  outcomes: { waiting: "wartet …", answered: "beantwortet", refused: "abgewiesen", silent: "keine Antwort" },
  idle: markedCaption(
    "Auf jeder Maschine ist ein Service *eine Liste von Regeln*.",
    "kube-proxy ändert sie, wenn er benachrichtigt wird.",
  ),
  dead: (dead, total) =>
    markedCaption(
      `${dead} von ${count(total)} ${dead === 1 ? "führt" : "führen"} zu *einem Pod, der nicht antworten kann*.`,
      "Die Regeln folgen dem gemeldeten Zustand, nicht dem Ist-Zustand.",
    ),
  since: (service, total) =>
    markedCaption(
      `Inzwischen hat ${service} hier *${count(total)}*.`,
      "Die Regeln haben sich seit dieser Runde geändert.",
    ),
  captions: {
    watch: (kind, service) =>
      markedCaption(
        `Er bekommt eine Nachricht zum *${kind}* ${kind === "Service" ? "" : "von "}${service}.`,
        "Der kube-proxy jeder Maschine beobachtet dieselben Objekte.",
      ),
    cache: (service, ready) =>
      markedCaption(
        `Im Cache hat ${service} *${plural(ready, "bereite Adresse", "bereite Adressen")}*.`,
        "Er prüft keinen Pod selbst. Er folgt dem EndpointSlice.",
      ),
    rules: (total, before, isLocal) =>
      markedCaption(
        `Er schreibt *${count(total)}* in den Kernel` +
          `${before === total || before === 0 ? "" : `, statt bisher ${before}`}.`,
        isLocal
          ? "Die Traffic Policy ist Local: Nur Pods dieser Maschine bekommen eine Regel."
          : "Jede Regel macht aus der Adresse des Service die Adresse eines Pods.",
      ),
    removed: (service) =>
      markedCaption(
        `Er *entfernt die Regeln*, die zu Pods von ${service} führten.`,
        "Neue Anfragen an diese Adresse schlagen fehl.",
      ),
    address: (address, isUser) =>
      markedCaption(
        `${isUser ? "Ein Nutzer" : "Diese Maschine"} schickt eine Anfrage an *${address}*.`,
        "An der Adresse eines Service lauscht kein Programm. Es gibt nur Regeln.",
      ),
    lost: markedCaption(
      "Die Anfrage *erreicht diese Regeln nicht*.",
      "Sie wird auf dem Weg dorthin aufgehalten.",
    ),
    rule: (ip, total, isSticky) =>
      markedCaption(
        `Eine Regel ändert ihre Adresse in *${ip}*.`,
        isSticky
          ? "Session Affinity hält jeden Client bei dem Pod, den er zuerst bekam."
          : `Der Kernel ${total === 1 ? "hat nur diese eine" : `wählt zufällig eine von ${total}`}. ` +
              "kube-proxy ist nicht beteiligt.",
      ),
    noRule: (isLocal) =>
      markedCaption(
        "*Keine Regel* führt zu einem Pod.",
        `Der Service hat${isLocal ? " auf dieser Maschine" : ""} keinen bereiten Pod. Anfragen schlagen fehl.`,
      ),
    waiting: (pod) => markedCaption(`Die Anfrage *wartet* auf ${pod}.`, "Ihr Absender gibt nach 2 s auf."),
    answered: (pod, status) =>
      markedCaption(
        `*${pod}* antwortet${status > 0 ? ` mit ${status}` : ""}.`,
        "Der Absender sieht nur die Adresse des Service.",
      ),
    refused: (pod) =>
      markedCaption(`Bei ${pod} wird die Anfrage *abgewiesen*.`, "Eine Regel versucht keinen anderen Pod."),
    silent: (pod) =>
      markedCaption(`Von ${pod} kommt *keine Antwort*.`, "Eine Regel prüft nicht, ob ihr Pod lebt."),
  },
};
