/** German messages of a controller's tests under faults. */
import type { WriteSummary } from "../../../engine/controller-tests/results";
import type { ControllerTestMessages } from "../en/controller-tests";
import { formatShortDuration as span } from "../span";
import { plural } from "./plural";

const VERBS = {
  get: "gelesen",
  list: "aufgelistet",
  create: "angelegt",
  update: "geändert",
  patch: "geändert",
  patchStatus: "im Status geändert",
  delete: "gelöscht",
  bind: "gebunden",
};
const NODE_PROBLEMS = {
  master: "ist ein Master",
  cordoned: "ist gesperrt",
  "not-ready": "ist nicht Ready",
  unknown: "gibt es nicht",
};
const EVENTS = {
  change: "Nach der Änderung",
  crash: "Nach dem Neustart",
  restart: "Nach dem Neustart mit leeren Variablen",
  recreation: "Für das neue Objekt mit dem alten Namen",
};

const place = (line: number | undefined): string => (line === undefined ? "controller.js" : `Zeile ${line}`);
const wrote = ({ line, method, object }: WriteSummary): string =>
  `${place(line)} hat ${object} ${VERBS[method]}`;
/** Describes a write in the inverted word order that follows an adverb. */
const inverted = ({ line, method, object }: WriteSummary): string =>
  `hat ${place(line)} ${object} ${VERBS[method]}`;
const times = (count: number): string => (count === 1 ? "einmal" : `${count}-mal`);
const pods = (count: number): string => plural(count, "Pod", "Pods");

export const controllerTests: ControllerTestMessages = {
  titles: {
    "no-faults": "Ohne Störung",
    quiet: "Still im Ruhezustand",
    "slow-watch": "Langsamer Watch",
    crash: "Absturz nach jedem Schreiben",
    down: "Änderungen, während er steht",
    refused: "Schreiben wird abgelehnt",
    recreated: "Gelöscht und neu angelegt",
    "two-copies": "Zwei Instanzen zugleich",
  },
  publicBug: "Echte Operatoren hatten diesen Fehler:",
  inputErrors: {
    empty: () => "Die Tests brauchen mindestens ein Beispielobjekt, an dem der Controller arbeitet.",
    "too-many": ({ max }) => `Die Tests nehmen höchstens ${max} Beispielobjekte.`,
    malformed: ({ position }) =>
      `Beispiel ${position} ist kein gültiges Objekt mit apiVersion, kind und metadata.name.`,
    reserved: ({ object }) =>
      `${object} gehört zum Controller selbst. Gib deinem Beispiel einen anderen Namen.`,
    "unknown-kind": ({ kind, apiVersion }) =>
      `Der Cluster kennt ${kind} in ${apiVersion} nicht. Füge die CustomResourceDefinition zu den Beispielen hinzu.`,
    rejected: ({ object, message }) => `Der API-Server hat ${object} abgelehnt: ${message}`,
  },
  successes: {
    reached: ({ changes }) => [
      `${plural(changes, "Änderung", "Änderungen")} umgesetzt`,
      `Das Ziel wurde nach ${changes === 1 ? "der Änderung" : `allen ${changes} Änderungen`} erreicht und gehalten.`,
    ],
    quiet: ({ requests }) =>
      requests === 0
        ? ["5 min nichts geschrieben", "Der Controller hat in 5 Minuten Ruhe nichts geschrieben."]
        : [
            "5 min nichts geändert",
            `In 5 Minuten Ruhe hat sich nichts geändert, aber der Controller hat ${times(requests)} unnötig angefragt.`,
          ],
    "crash-points": ({ count }) => [
      `${count} von ${plural(count, "Absturz", "Abstürzen")}`,
      `Der Controller ist ${times(count)} abgestürzt, immer an anderer Stelle, und hat das Ziel erreicht.`,
    ],
    "refused-writes": ({ count }) => [
      `${count} von ${plural(count, "Ablehnung", "Ablehnungen")}`,
      `Der Controller hat das Ziel in ${plural(count, "Lauf", "Läufen")} ` +
        `erreicht. In jedem wurde eine andere Anfrage abgelehnt.`,
    ],
  },
  changes: {
    create: ({ objects }) => `Der Test hat ${objects.join(", ")} angelegt.`,
    scale: ({ object, from, to }) => `Der Test hat ${object} von ${from} auf ${to} skaliert.`,
    edit: ({ object }) => `Der Test hat die Daten von ${object} geändert.`,
    label: ({ object }) => `Der Test hat ${object} das Label gegeben.`,
    delete: ({ object }) => `Der Test hat ${object} gelöscht.`,
    "delete-foreground": ({ object }) =>
      `Der Test hat ${object} im Vordergrund gelöscht. Das Objekt bleibt also, bis seine Pods weg sind.`,
    "stop-runtime": ({ node, object }) =>
      `Der Test hat containerd auf ${node} eine Weile gestoppt (Ready ist False), ` +
      `den anderen Worker gesperrt und ${object} angelegt.`,
    "power-off": ({ node, object }) =>
      `Der Test hat ${node} ausgeschaltet (Ready ist Unknown) und ${object} ` +
      `angelegt, als die anderen Worker kurz gesperrt waren.`,
    "add-worker": ({ node, object }) =>
      `Der Test hat beide Worker gesperrt, ${node} hinzugefügt und ${object} angelegt.`,
    recreate: ({ object }) => `Der Test hat ${object} gelöscht und neu angelegt.`,
  },
  faults: {
    "slow-watch": ({ seconds }) => `Der Watch kam ${seconds} s zu spät.`,
    crash: ({ write }) => `${wrote(write)}, und gleich danach ließ der Test den Controller abstürzen.`,
    down: () => "Der Controller war dabei gestoppt und wurde danach wieder gestartet.",
    refused: ({ write }) => `Das Schreiben von ${write.object} wurde abgelehnt, bis zu fünfmal nacheinander.`,
    "two-copies": () => "Zwei Instanzen des Controllers liefen.",
  },
  violations: {
    "pod-count": ({ object, have, wanted }) => [
      `${pods(have)} statt ${wanted}`,
      `${object} sollte ${pods(wanted)} besitzen, hatte nach 3 Minuten aber ${have}.`,
    ],
    "too-many-pods": ({ object, have, wanted }) => [
      `${pods(have)} statt ${wanted}`,
      `${object} wollte nie mehr als ${pods(wanted)}, bekam aber ${have}.`,
    ],
    "pod-image": ({ object, image }) => [
      "ein Pod weicht ab",
      `${object} sollte aus spec.pod seiner Site entstehen, hat aber nicht das Image ${image}.`,
    ],
    "pod-while-deleting": ({ object }) => [
      "ein Pod für eine gelöschte Site",
      `${object} hat einen deletionTimestamp und sollte keinen neuen Pod bekommen, bekam aber einen.`,
    ],
    "pod-spec": ({ object }) => [
      "ein Pod weicht ab",
      `${object} sollte das ganze spec.pod seiner Site als Spec haben, aber einige Felder fehlen.`,
    ],
    "left-over": ({ objects }) => [
      `${objects.length} übrig`,
      `Nichts sollte übrig sein, aber es gibt noch ${objects.join(", ")}.`,
    ],
    "not-deleted": ({ object, finalizers }) => [
      "das Löschen hängt",
      `${object} sollte weg sein, ` +
        (finalizers.length > 0
          ? `wartet aber noch auf den Finalizer ${finalizers.join(", ")}.`
          : "ist aber noch da."),
    ],
    "sample-deleted": ({ object }) => [
      "falsches Objekt gelöscht",
      `${object} sollte bleiben, wurde aber gelöscht.`,
    ],
    "sample-changed": ({ object }) => [
      "falsches Objekt geändert",
      `${object} ist keine Kopie und sollte die eigenen Daten behalten, wurde aber überschrieben.`,
    ],
    "foreign-finalizer": ({ object, finalizer }) => [
      "nicht dein Finalizer",
      `${object} hat den Finalizer ${finalizer} verloren, der einem anderen Controller gehört.`,
    ],
    unbound: ({ object }) => [
      "ein Pod ohne Node",
      `${object} sollte laufen, hatte nach 3 Minuten aber keinen Node.`,
    ],
    "not-running": ({ object }) => [
      "ein Pod läuft nicht",
      `${object} hat einen Node, lief nach 3 Minuten aber nicht.`,
    ],
    "wrong-node": ({ object, node, problem }) => [
      `${node} ${NODE_PROBLEMS[problem]}`,
      `${object} braucht einen Worker, der Ready und nicht gesperrt ist. Aber ${node} ${NODE_PROBLEMS[problem]}.`,
    ],
    "foreign-pod": ({ object }) => [
      "nicht dein Pod",
      `${object} hat einen anderen schedulerName und sollte unberührt bleiben.`,
    ],
    "copy-missing": ({ object, namespace }) => [
      `keine Kopie in ${namespace}`,
      `Es sollte eine Kopie mit dem Namen der Quelle geben, aber ${object} fehlte nach 3 Minuten.`,
    ],
    "copy-differs": ({ object }) => [
      "eine Kopie weicht ab",
      `${object} sollte die Daten der Quelle haben, wich nach 3 Minuten aber ab.`,
    ],
    "copy-extra-key": ({ object, dataKey }) => [
      "eine Kopie weicht ab",
      `${object} hat den Schlüssel ${dataKey}, die Quelle aber nicht.`,
    ],
    "copy-unwanted": ({ object }) => [
      "eine Kopie zu viel",
      `${object} sollte es nicht geben: Quelle und Namespace brauchen beide das Label.`,
    ],
    "copy-as-source": ({ object, copy }) => [
      "eine Kopie wirkt als Quelle",
      `Die Änderung der Kopie ${copy} sollte zurückgesetzt werden, kam aber in ${object} an. Hat die Kopie das Label?`,
    ],
    "count-differs": ({ kind, have, wanted }) => [
      `${kind}: ${have} statt ${wanted}`,
      `Der Lauf ohne Störung endete mit ${plural(wanted, "Objekt", "Objekten")} der Art ${kind}, dieser mit ${have}.`,
    ],
    "spec-differs": ({ object }) => [
      "anderer Endzustand",
      `${object} ist am Ende anders als im Lauf ohne Störung.`,
    ],
    "no-effect": () => [
      "nichts geschrieben",
      "Der Controller sollte an den Beispielen arbeiten, schrieb aber nichts.",
    ],
    "keeps-throwing": () => [
      "scheitert immer wieder",
      "Ohne Störung sollte reconcile gelingen, scheiterte aber immer wieder.",
    ],
    "writes-at-rest": ({ count, duration }) => [
      `${times(count)} geschrieben`,
      `Am Ziel sollte der Controller ruhen, aber er hat in ${span(duration)} ${times(count)} geschrieben.`,
    ],
    runaway: ({ count, unit, duration }) => [
      "kommt nicht zur Ruhe",
      `Der Controller sollte zur Ruhe kommen, ${unit === "writes" ? "schrieb" : "lief"} aber ` +
        `${times(count)} in ${span(duration)} und wurde gestoppt.`,
    ],
    crashed: ({ line, message }) => [
      `Fehler in ${place(line)}`,
      `Der Controller endete mit einem Fehler in ${place(line)}: ${message}`,
    ],
    "not-started": () => ["läuft nicht", "Der Controller sollte laufen, lief nach 3 Minuten aber nicht."],
  },
  causes: {
    "stale-read": ({ line, seen, stored, write }) =>
      `Der Cache war veraltet: ${place(line)} sah erst ${seen} von ${pods(stored)}. Darum ${inverted(write)}.`,
    "both-copies": ({ write, other }) =>
      `Eine Instanz hat ${other} angelegt. Die andere wusste das nicht: ${wrote(write)}.`,
    "surplus-create": ({ write, stored, restarted }) =>
      `${restarted ? `${EVENTS.restart} ${inverted(write)}` : wrote(write)}, obwohl die Site schon ${stored} hatte.`,
    "no-owner": ({ write }) => `${wrote(write)}, aber ohne Owner-Referenz.`,
    "deleted-owner": ({ write }) =>
      `${wrote(write)}, aber die uid des Besitzers gibt es nicht mehr. Der Garbage Collector löscht solche Objekte.`,
    "cross-namespace-owner": ({ write }) =>
      `${wrote(write)}, aber mit Besitzer in einem anderen Namespace. Der Garbage Collector löscht solche Objekte.`,
    "no-finalizer": ({ write, object }) =>
      `${wrote(write)}, aber ${object} hatte keinen Finalizer. Darum hat das Löschen nicht auf dich gewartet.`,
    "finalizer-removed": ({ write }) =>
      `${place(write.line)} hat den Finalizer entfernt, als es noch Kopien gab.`,
    "merge-patch": ({ write }) =>
      `k8s.patch in ${place(write.line)} lässt andere Schlüssel stehen. Nimm k8s.update oder setze sie auf null.`,
    threw: ({ line, message }) => `${place(line)} hat einen Fehler geworfen: ${message}`,
    swallowed: ({ write, error }) =>
      `k8s.${write.method} in ${place(write.line)} schlug für ${write.object} fehl (${error}), ` +
      "aber reconcile warf keinen Fehler. Darum wurde kein neuer Versuch geplant.",
    repeated: ({ write, count }) =>
      `k8s.${write.method} in ${place(write.line)} lief ${times(count)}, zum Beispiel für ${write.object}.`,
    requeued: ({ delay }) => `reconcile will schon nach ${span(delay)} wieder laufen.`,
    "not-called": () => "reconcile wurde für diese Änderung nicht aufgerufen. Prüfe die Arten in watch.",
    "copy-only": ({ object }) =>
      `reconcile lief für die Kopie ${object}, aber nicht für ihre Quelle. Trage "ConfigMap" in watch.reads ein.`,
    "no-write": ({ count, line, after }) =>
      `${EVENTS[after]} lief reconcile ${times(count)} und änderte nichts.` +
      (line === undefined ? "" : ` Der letzte Aufruf war in Zeile ${line}.`),
    "last-write": ({ write }) => `${wrote(write)}, und danach hat der Controller nichts mehr geändert.`,
    write: ({ write }) => `${wrote(write)}.`,
  },
  hints: {
    "no-faults": "Vergleiche jedes Mal, was gewünscht ist und was es gibt, und behebe den Unterschied.",
    quiet:
      "Jede Änderung an einem beobachteten Objekt startet reconcile neu. Schreibe nur, wenn etwas abweicht.",
    "slow-watch": "get und list lesen einen Cache. Darin kann noch fehlen, was du gerade geschrieben hast.",
    crash: "Der Controller kann nach jedem Schreiben enden. Der nächste Lauf muss die Arbeit beenden können.",
    down: "Nach einem Neustart sind Variablen leer und alte Ereignisse verloren. Nur die Objekte bleiben.",
    refused:
      "Wirft reconcile einen Fehler, läuft es noch einmal. Fange nur erwartete Fehler, und vergiss kein await.",
    recreated: "Ein Name kann für ein neues Objekt wiederkommen. Nur metadata.uid ist eindeutig.",
    "two-copies": "Beide Instanzen sehen dasselbe und tun dasselbe. Es zweimal zu tun, darf nicht schaden.",
  },
  exerciseHints: {
    site: {
      "no-faults":
        "Lege fehlende Pods mit ownerReferences: [k8s.ownerRef(site)] an, und lösche " +
        "überzählige. Lege für eine Site mit deletionTimestamp keine an.",
      quiet: "Schreibe nicht die Uhrzeit in den Status.",
      "slow-watch":
        'Gib Pods feste Namen wie name + "-" + i. Dann scheitert ein zweites create mit AlreadyExists.',
      crash: "Lege jeden Pod gleich mit Besitzer an, und verlasse dich nicht auf eine Marke „erledigt“.",
      down: "Liste die Pods der Site jedes Mal auf, statt sie dir zu merken.",
      refused: 'Wirf den Fehler im catch weiter, außer error.reason ist "AlreadyExists" oder "NotFound".',
      recreated: "Merke dir nichts unter dem Namen, und liste Pods mit { owner: site } auf.",
      "two-copies": 'Nur feste Pod-Namen helfen: Nimm name: name + "-" + i statt generateName.',
    },
    scheduler: {
      "no-faults":
        "Binde nur deine Pods, in jedem Namespace. Liste die Nodes auf, und nimm einen " +
        'Worker, der nicht gesperrt ist und dessen Ready-Condition "True" ist.',
      quiet: "Höre sofort auf, wenn der Pod spec.nodeName hat.",
      "slow-watch": "Ein zweites bind desselben Pods scheitert mit Conflict. Das schadet nicht.",
      crash: "Markiere einen Pod nicht vor dem Binden: spec.nodeName ist die Marke.",
      down: "Binde jeden Pod ohne Node, egal wie alt er ist.",
      refused: "Fange den Fehler von bind nicht ab.",
      recreated: "Sieh dir spec.nodeName an, statt gebundene Namen zu sammeln.",
      "two-copies":
        "Der API-Server nimmt nur das erste bind an. Lass den Pod nach einem Conflict, wie er ist.",
    },
    mirror: {
      "no-faults":
        "Lege fehlende Kopien ohne das Label an, ändere abweichende, und lösche sie mit ihrer Quelle. Mit " +
        '"ConfigMap" in watch.reads läuft reconcile auch für die Quelle, wenn sich eine Kopie ändert.',
      quiet: "Vergleiche erst die Daten, und schreibe keine Uhrzeit in die Kopie.",
      "slow-watch":
        "Fange AlreadyExists und Conflict nicht ab. Der nächste Versuch sieht einen neueren Cache.",
      crash: "Setze den Finalizer vor der ersten Kopie, und entferne ihn erst, wenn die letzte weg ist.",
      down: "Ein Finalizer hält eine gelöschte Quelle fest, bis du ihre Kopien entfernt hast.",
      refused:
        "Scheitert ein Schreiben, sollte das ganze reconcile scheitern. Das " +
        "gilt auch für jedes delete und den Finalizer.",
      recreated: "Sieh dir die Kopien selbst an, statt dir zu merken, was du kopiert hast.",
      "two-copies": "Gib jeder Kopie den Namen ihrer Quelle. NotFound bei delete heißt: schon erledigt.",
    },
  },
};
