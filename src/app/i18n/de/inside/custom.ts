import type { InsideMessages } from "../../en/inside/messages";
import { markedCaption } from "../../marked-caption";
import { formatShortDuration } from "../../span";
import { plural } from "../plural";

const WRITES = {
  create: "erstellt",
  update: "aktualisiert",
  patch: "ändert",
  patchStatus: "schreibt den Status von",
  delete: "löscht",
  bind: "bindet",
};
const REASONS: Readonly<Record<string, string>> = {
  AlreadyExists: "Der Name ist vergeben. Vielleicht zeigt der Cache das Objekt noch nicht.",
  Conflict: "Das Objekt hat sich geändert, seit der Cache es gesehen hat.",
};
const FROM_CACHE = "Der Aufruf liest den Cache und fragt nicht den API-Server.";
const LOST = "Seine Variablen und seine Queue sind verloren.";

export const custom: InsideMessages["custom"] = {
  name: "dein Controller",
  cache: { title: "Cache", term: "lokal; kann veraltet sein" },
  earlierCache: "Stand während dieses Laufs",
  queue: { title: "Queue", term: "ein Name nach dem anderen" },
  reconcile: { title: "Dein reconcile()", term: "jeder Aufruf, mit seiner Zeile" },
  showCode: "Code zeigen",
  runs: "Läufe",
  line: (line) => (line === undefined ? "Dein Code" : `Zeile ${line}`),
  earlier: { attempt: "dieser Prozess ist beendet", code: "dein früherer Code" },
  replica: (pod, count) => `${pod}, eine von ${count} Replicas`,
  firstList: "List: alles, was es gibt",
  noChange: "Watch: nichts Neues",
  behind: (missed) => `Watch: ${plural(missed, "Änderung fehlt", "Änderungen fehlen")}`,
  found: "gefunden",
  foundCount: (count) => `${count} gefunden`,
  stored: "erledigt",
  storedThenCrash: "gespeichert, dann Absturz",
  again: (after) => `wieder in ${formatShortDuration(after)}`,
  outcomes: { running: "läuft", returned: "nichts", threw: "Fehler", crashed: "Absturz", killed: "Abbruch" },
  failedCall: "Fehlschlag",
  wrote: (method, count) =>
    `${count} ${{ create: "erstellt", delete: "gelöscht", bind: "gebunden" }[method ?? ""] ?? "geschrieben"}`,
  states: {
    absent: markedCaption(
      "Dein Controller *läuft noch nicht*.",
      "Starte ihn im Editor. Er läuft dann als Pod.",
    ),
    starting: markedCaption("Dein Controller *startet*.", "Sein Pod muss starten und den Cache füllen."),
    frozen: markedCaption("Dein Controller *hängt*.", "Sein Prozess ist da und tut nichts."),
    crashed: markedCaption(
      "Der Container deines Controllers ist *beendet*.",
      `Das kubelet startet ihn neu. ${LOST}`,
    ),
    stopped: markedCaption(
      "Dein Controller ist *gestoppt*.",
      "Änderungen warten in etcd, bis er wieder läuft.",
    ),
  },
  captions: {
    idle: (kind) =>
      markedCaption(
        "Dein Controller hat *nichts zu tun*.",
        kind && `reconcile() läuft für jedes ${kind}-Objekt.`,
      ),
    manyWrites: markedCaption(
      "Dein Controller hat *in vielen Läufen geschrieben*.",
      "Das ist der neueste. Jedes Schreiben kann einen Lauf auslösen.",
    ),
    cache: markedCaption("Der Watch hält den *Cache* aktuell.", "get und list lesen nur dort."),
    queue: (key) =>
      markedCaption(
        `Die Queue gibt *${key}* an reconcile().`,
        "Es bekommt nur den Namen, nicht die Änderung.",
      ),
    started: markedCaption(
      "Dein Controller startet und *listet, was es gibt*.",
      "Jedes Objekt bekommt einen Lauf, ob geändert oder nicht.",
    ),
    requeued: markedCaption(
      "Dein Code wollte jetzt *wieder laufen*.",
      "Ein früherer Lauf gab requeueAfter zurück.",
    ),
    get: (line, object, isFound) =>
      markedCaption(`${line} findet *${object}*${isFound ? "" : " nicht"}.`, FROM_CACHE),
    list: (line, kind, count) =>
      markedCaption(`${line} findet *${plural(count, `${kind}-Objekt`, `${kind}-Objekte`)}*.`, FROM_CACHE),
    andMore: (object, count) => `${object} und ${plural(count, "weiteres Objekt", "weitere")}`,
    writes: (line, method, object, node) =>
      markedCaption(`${line} ${WRITES[method]} *${object}*${node ? ` an ${node}` : ""}.`),
    cacheLags: "Der Cache erfährt davon erst, wenn der Watch es meldet.",
    notWatched: (kind) => `watch nennt ${kind} nicht, also hört dein Controller nichts davon.`,
    waits: (line) => markedCaption(`${line} *wartet* auf den API-Server.`),
    unanswered: (line) =>
      markedCaption(`${line} bekommt *keine Antwort*.`, "Die Änderung kann gespeichert sein oder nicht."),
    fails: (line, reason, message) =>
      markedCaption(`${line} scheitert: *${reason}*.`, REASONS[reason] ?? message),
    refused: (line) =>
      markedCaption(
        `${line} scheitert: *Status 500*.`,
        "Der Test lässt diese eine Anfrage scheitern. Nichts wird gespeichert.",
      ),
    crashesAfter: (line) =>
      markedCaption(
        `${line} schreibt, dann *stürzt der Controller ab*.`,
        "Der Test löst den Absturz aus. Die Änderung ist gespeichert, doch dein Code bekommt keine Antwort.",
      ),
    throws: (line, message) => markedCaption(`${line} *wirft einen Fehler*.`, message),
    retries: (after) => `Nächster Versuch in ${formatShortDuration(after)}.`,
    crashes: (line, message) => markedCaption(`${line} *lässt den Container abstürzen*.`, message),
    killed: markedCaption("Der Prozess endet *mitten in diesem Lauf*.", LOST),
    requeues: (after) =>
      markedCaption(
        `reconcile() will *in ${formatShortDuration(after)} wieder* laufen.`,
        "Eine Änderung kann es früher starten.",
      ),
    ignoresFailure: markedCaption(
      "reconcile() endet *ohne Fehler*, obwohl eine Anfrage scheiterte.",
      "Also gibt es keinen neuen Versuch. Erst die nächste Änderung startet es wieder.",
    ),
    returns: (writes) =>
      markedCaption(
        writes === 0
          ? "reconcile() endet, *ohne zu schreiben*."
          : `reconcile() endet *nach ${plural(writes, "Schreibzugriff", "Schreibzugriffen")}*.`,
        "Es läuft wieder, wenn der Watch eine Änderung meldet.",
      ),
  },
};
