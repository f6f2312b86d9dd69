import type { EditorMessages } from "../en/controller-editor";
import { plural } from "./plural";

const exercises: EditorMessages["exercises"] = {
  site: {
    title: "Übung 1 von 3: Halte eine Site am Laufen",
    brief: "Eine Site wünscht sich eine Zahl von Pods. Erstelle die fehlenden und lösche die überzähligen.",
    task: `Die Tests erstellen, skalieren und löschen Sites in mehreren Namespaces, und löschen Pods. Sie verlangen:
- Einer Site gehören genau \`spec.replicas\` Pods, jeder mit dem ganzen \`spec.pod\` als Spec. Pods,
  die gelöscht werden, zählen nicht.
- Sie hat nie mehr Pods als die höchste bisher gewünschte Zahl, auch nicht für einen Augenblick.
- Eine Site mit \`metadata.deletionTimestamp\` bekommt keinen neuen Pod.
- Wird die Site gelöscht, bleibt kein Pod. Dafür sorgt Kubernetes, wenn jeder Pod die Site als Besitzer nennt.

Eine Änderung von \`spec.pod\` wird nicht getestet.`,
    hints: [
      `Vergleiche Ist und Soll. Entferne die \`//\` vor dem Beispiel, das einen Pod erstellt, und setze es in
\`if (pods.length < site.spec.replicas) { … }\`. Nach jedem neuen Pod läuft \`reconcile\` wieder. Drücke **Starten**.`,
      `Zu viele Pods? Lösche einen. Solange er herunterfährt, bleibt er in der Liste, und
\`pod.metadata.deletionTimestamp\` ist gesetzt. Zähle ihn nicht mit und lösche ihn nicht noch einmal.`,
      `Zählen scheitert bei Störungen: Die Liste kommt aus einem Cache, der deinen neuesten Pod vielleicht nicht kennt.
So entsteht einer zu viel. Nimm **feste Namen** statt \`generateName\`: \`shop-0\`, \`shop-1\`, \`shop-2\`. Einen
zweiten Pod gleichen Namens lehnt der API-Server ab. Fange den Fehler nicht: Dann läuft \`reconcile\` noch einmal.`,
      `Vergleiche Namen, statt zu zählen. Fülle die zwei Lücken:
~~~
const ist = pods.map((pod) => pod.metadata.name);
const soll = [];
for (let i = 0; i < site.spec.replicas; i++)
  soll.push(name + "-" + i);

for (const pod of pods) {
  if (soll.includes(pod.metadata.name)) continue;
  // lösche diesen Pod
}
for (const podName of soll) {
  if (ist.includes(podName)) continue;
  // erstelle einen Pod, mit name: podName
}
~~~`,
    ],
  },
  scheduler: {
    title: "Übung 2 von 3: Sei der Scheduler",
    brief:
      "Pods mit dem schedulerName „mine“ warten auf dich. Binde jeden an einen Worker, der ihn nehmen kann.",
    task: `Die Tests sperren Worker (Cordon), stoppen auf einem containerd, schalten einen aus, fügen einen hinzu und
erstellen Pods in mehreren Namespaces. Sie verlangen:
- Jeder Pod mit \`schedulerName: mine\` ist an einen Worker gebunden und läuft dort. Solange keiner passt, wartet er.
- Dieser Worker ist nicht gesperrt, und seine Condition \`Ready\` ist \`"True"\`, nicht \`"False"\` oder \`"Unknown"\`.
  Ein Node hat auch andere Conditions.
- Kein Pod wird je an einen Master gebunden. Lass die Pods anderer Scheduler in Ruhe, und die, die einen Node haben.`,
    hints: [
      "Ein Pod lässt sich nur einmal binden. Höre mit `return` auf, wenn `pod.spec.nodeName` gesetzt ist.",
      `Nimm \`nodes.filter(…)\`. Bei einem Master ist \`MASTER in node.metadata.labels\` wahr; der Wert des Labels ist
leer. Ein gesperrter Node hat \`node.spec.unschedulable\`.`,
      `Ein Node ist Ready, wenn \`node.status.conditions.some((c) => c.type === "Ready" && c.status === "True")\`.
Passt keiner, höre auf: \`reconcile\` läuft wieder, wenn sich ein Node ändert.`,
    ],
  },
  mirror: {
    title: "Übung 3 von 3: Spiegle eine ConfigMap",
    brief:
      "Kopiere jede markierte ConfigMap in jeden markierten Namespace. Wird sie gelöscht, lösche die Kopien.",
    task: `Das Label ist \`mirror: "true"\`. Die Tests erstellen, ändern und löschen Quellen in mehreren Namespaces,
ändern und löschen Kopien, und markieren und erstellen Namespaces. Sie verlangen:
- Jeder markierte Namespace außer dem der Quelle, und kein anderer, hat eine Kopie mit dem Namen der Quelle und genau
  ihren \`data\`.
- Eine geänderte oder gelöschte Kopie wird wiederhergestellt. Die Änderung erreicht nie die Quelle oder andere Kopien.
- Nach dem Löschen der Quelle bleibt keine Kopie, und auch die Quelle ist weg.
- Du löschst nur Kopien und änderst nur deren Daten. Die Finalizer anderer Controller bleiben.

Das Entfernen eines Labels wird nicht getestet.

Ein Besitzer kann nicht in einem anderen Namespace liegen. Nimm also einen **Finalizer**: einen Eintrag in
\`metadata.finalizers\`. Solange er da ist, setzt das Löschen nur \`metadata.deletionTimestamp\`.`,
    hints: [
      `Hole in jedem Ziel die Kopie. Fehlt sie, erstelle sie. Ändere sie nur, wenn ihre Daten abweichen; vergleiche mit
\`JSON.stringify\`. Kopiere das Label nicht, sonst wird die Kopie zur Quelle.
Mit \`"ConfigMap"\` in \`watch.reads\` läuft \`reconcile\` auch für die Quelle, wenn sich eine Kopie ändert.`,
      `Dein Controller kann nach jedem Schreiben abstürzen. Setze den Finalizer also vor der ersten Kopie, und entferne
ihn erst, wenn die letzte gelöscht ist.`,
      `Der Cache kennt eine neue Kopie vielleicht noch nicht. Lösche beim Aufräumen nach Namen, ohne erst nachzusehen:
\`k8s.delete({ kind: "ConfigMap", metadata: { name, namespace } })\`. Ignoriere nur den Fehler \`NotFound\`.`,
    ],
  },
  own: {
    title: "Dein eigener Controller",
    brief: "Gleiche eine beliebige Art ab. „Starten“ wendet zuerst deine Beispielobjekte an.",
    task: `Schreibe deine Arten und Objekte unter **Beispielobjekte**. Die Tests erstellen sie einmal ohne Störung.
Jeder Lauf mit einer Störung muss mit denselben Arten, Anzahlen und Specs enden.`,
    hints: [
      "Lies Soll und Ist, und schreibe nur den Unterschied. Merke dir zwischen den Läufen nichts in Variablen.",
      "Gib allem, was du erstellst, einen festen Namen und einen Besitzer. Fange Fehler nicht, dann wird wiederholt.",
    ],
  },
};

const api: EditorMessages["api"] = {
  reconcile: `**\`reconcile({ name, namespace }, k8s)\`** läuft für jedes Objekt beim Start und wenn es geändert oder
gelöscht wird. Es erfährt nur den Namen, nicht was geschah. Setze \`await\` vor jedes Lesen und Schreiben. Aufrufe
gelten für diesen Namespace, wenn du keinen nennst. Mit \`return { requeueAfter: 10 }\` läuft es in
10 Sekunden wieder.`,
  get: "Liest ein Objekt aus dem Cache, der nachhinken kann. Gibt `undefined`, wenn es fehlt.",
  list: 'Liest eine Liste aus dem Cache, nach Namen sortiert. `namespace: "*"` meint alle Namespaces.',
  create: "Erstellt ein Objekt. Wirft `AlreadyExists`, wenn der Name vergeben ist.",
  ownerRef: "Macht einen Eintrag für `ownerReferences`. Ein Objekt wird mit seinem Besitzer gelöscht.",
  delete: "Löscht ein Objekt. Wirft `NotFound`, wenn es schon weg ist.",
  update: "Ersetzt ein Objekt. Wirft `Conflict`, wenn es sich seit dem Lesen geändert hat.",
  patch: "Ändert nur die genannten Felder. `null` entfernt ein Feld.",
  patchStatus: "Ändert Felder im Status des Objekts.",
  bind: "Gibt einem Pod seinen Node, wie ein Scheduler.",
  for: "Die Art, deren Objekte du abgleichst.",
  owns: "Arten, die du erstellst. Ändert sich ein Objekt, wird sein Besitzer abgeglichen.",
  reads: "Weitere Arten, die du liest. Ändert sich ein Objekt, werden alle abgeglichen.",
  errors: `**Fehler.** Abgelehntes Schreiben wirft einen Fehler mit \`code\` und \`reason\`. Fängst du ihn nicht,
läuft \`reconcile\` nach einer Pause wieder, die jedes Mal länger wird.`,
  limits: `**Die Sandbox.** \`console.log\` schreibt unter den Editor. Es gibt kein \`import\`, \`fetch\` oder
\`setTimeout\`. \`Date\` zeigt die simulierte Zeit. Startet der Container neu, sind die Variablen verloren.`,
};

export const controllerEditor: EditorMessages = {
  exercises,
  api,
  result: {
    label: "Aktuelles Ergebnis",
    met: "Ziel erreicht",
    notMet: "Ziel nicht erreicht",
    empty: "Dein Controller verwaltet keine Objekte.",
    wanted: (count) => `${count} gewünscht`,
    more: (count) => `und ${count} mehr`,
    counts: {
      pods: (count, site) => `Site ${site}: ${plural(count, "Pod", "Pods")}`,
      ownerless: (count) => `${plural(count, "Pod", "Pods")} ohne Site als Besitzer`,
      scheduled: (count) => `${plural(count, "Pod", "Pods")} an einen passenden Worker gebunden`,
      copies: (count, source) => `ConfigMap ${source}: ${plural(count, "Kopie", "Kopien")}`,
      sourceless: (count) => `${plural(count, "Kopie", "Kopien")} ohne Quelle`,
      reconciled: (count, kind) =>
        `Dein Controller gleicht ${plural(count, `${kind}-Objekt`, `${kind}-Objekte`)} ab`,
      written: (count, kind) =>
        `Er hat ${plural(count, `${kind}-Objekt`, `${kind}-Objekte`)} erstellt oder geändert`,
    },
    problems: {
      unbound: "hat keinen Node",
      master: "ist ein Master",
      cordoned: "war gesperrt",
      "not-ready": "war nicht Ready",
      "unknown-node": "ist kein Node",
      "other-image": "hat ein anderes Image",
      "other-spec": "hat nicht das ganze spec.pod",
      missing: "fehlt",
      "not-deleted": "wartet auf einen Finalizer",
      "other-data": "weicht von der Quelle ab",
      "unlabelled-namespace": "Namespace hat kein Label",
    },
  },
  howTo: `Mit **Starten** läuft dein Code als Pod. Sein \`reconcile\` wird nach jeder Änderung aufgerufen: Probiere
die Knöpfe unter dem Editor, und beobachte das Ergebnis darunter. Drücke dann
**Mit Störungen testen**. In jedem der acht Tests muss das Ziel binnen 3 Minuten erreicht sein und dann halten. Ändert
sich nichts, darf dein Controller nichts schreiben.`,
  sample: "**Das Beispielobjekt**",
  label: "Controller-Editor",
  menu: "Übungen und Datei",
  close: "Editor schließen",
  run: "Starten",
  runKeys: "Starten (Strg+Enter oder ⌘+Enter)",
  keys: "Strg+Enter: starten · Strg+/: Kommentar · Esc, dann Tab: verlassen",
  completions: "Vorschläge",
  test: "Mit Störungen testen",
  stop: "Stoppen",
  showCode: "Code zeigen",
  hideCode: "Code verbergen",
  topics: { task: "Aufgabe", hint: "Tipp", api: "API" },
  nextHint: "Nächster Tipp",
  passed: "Alle Tests bestanden",
  showSolution: "Lösung zeigen",
  editSamples: "Beispielobjekte",
  readOnly: { solution: "Eine Lösung (nur lesen)", running: "Laufender Code (nur lesen)" },
  takeCode: "Kopie bearbeiten",
  backToMine: "Zu meinem Code",
  download: "Datei herunterladen",
  reset: "Auf den Anfang zurücksetzen",
  restore: (version, lines) => `Meine Version ${version} zurückholen (${plural(lines, "Zeile", "Zeilen")})`,
  backedUp: "Dein früherer Text bleibt erhalten. Klicke auf den Dateinamen, um ihn zurückzuholen.",
  storage: {
    sessionStorage:
      "Der Browserspeicher ist voll oder gesperrt. Dein Text übersteht Neuladen, aber nicht das Schließen des Tabs.",
    memory:
      "Der Browser kann deinen Text nicht speichern. Klicke vor dem Neuladen auf den Dateinamen und lade ihn herunter.",
  },
  tooLong: (kilobytes) => `Der Code hat ${kilobytes} KB. Höchstens 64 KB können laufen, bitte kürze ihn.`,
  notManifest: (position) => `samples.yaml: Objekt ${position} braucht apiVersion, kind und metadata.name.`,
  applyFailed: "Der Controller ließ sich nicht starten. kubectl sagt:",
  differs: "Der Pod hat anderen Code. „Starten“ ersetzt ihn.",
  showRunning: "Diesen Code zeigen",
  lookInside: "In deinen Controller schauen",
  output: "Ausgabe von console.log",
  states: {
    absent: "Nicht gestartet",
    starting: "Startet…",
    running: "Läuft",
    frozen: "Eingefroren",
    crashed: "Abgestürzt",
    stopped: "Gestoppt",
  },
  controls: {
    fewer: "Eine Replica weniger",
    more: "Eine Replica mehr",
    create: "Erstellen",
    remove: "Löschen",
    deleting: "wartet auf den Finalizer",
    change: "Ändern",
    addPod: "Pod hinzufügen",
  },
  atLine: (line) => `Zeile ${line}:`,
  problems: {
    syntax:
      "Das ist kein gültiges JavaScript. Prüfe Klammern, Kommas und Anführungszeichen, hier und darüber.",
    startup: "Der Code konnte nicht starten. Er muss ohne Fehler laden und watch und reconcile exportieren.",
    "unknown-kind":
      "Der Controller kann eine Art aus watch nicht lesen. Ist sie richtig geschrieben und definiert?",
    throw: "reconcile hat einen Fehler geworfen und wird wiederholt.",
    stuck: "reconcile wartet auf ein Promise, das nie fertig werden kann.",
    "source-limit": "Der Code ist länger als 64 KB.",
    "work-limit": "Der Code wurde nicht fertig. Gibt es eine Endlosschleife?",
    "stack-limit": "Die Aufrufe sind zu tief verschachtelt. Ruft sich eine Funktion endlos selbst auf?",
    "memory-limit": "Der Code brauchte zu viel Speicher. Wächst eine Liste oder ein Text ohne Ende?",
    "promise-limit": "Der Code hat zu viele Promises erzeugt.",
    "log-limit": "Der Code hat zu viel ausgegeben. Steht console.log in einer Endlosschleife?",
    "request-limit": "Der Code hat k8s zu oft aufgerufen. Schreibt oder erstellt er ohne Ende?",
  },
  reasons: {
    AlreadyExists:
      "Der Name ist vergeben. Das ist normal, solange der Cache nachhinkt: reconcile läuft noch einmal.",
    Conflict: "Das Objekt hat sich seit dem Lesen geändert. reconcile läuft noch einmal.",
  },
};
