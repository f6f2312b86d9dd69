import type { LessonMessages } from "../en/lessons";
import { recap } from "./recap";

const suggestion = (near: string, known = ""): string =>
  near === "" ? known && `es gibt ${known}` : `ist „${near}“ gemeint?`;

export const lessons: LessonMessages = {
  title: "Lektionen",
  intro: "Jede dauert ein paar Minuten. Du rätst zuerst, probierst es selbst und siehst, warum es so kommt.",
  filter: "Filter",
  evidence: {
    notFound: "existiert nicht",
    notSet: (fields) => `nicht gesetzt: ${fields}`,
    noOutput: "(keine Ausgabe)",
    outlined: (targets) => `Auf der Seite markiert: ${targets}`,
    onMachine: (component, machine) => `${component} auf ${machine}`,
    unnamedButton: "die Schaltfläche aus der Aufgabe",
    targets: {
      masters: () => "die Master",
      workers: () => "die Worker",
      users: () => "die Nutzer",
      terminal: () => "das Terminal",
      machine: (name) => name,
      pod: (name) => `der Pod ${name}`,
      pods: (name) => `die Pods von ${name}`,
      service: (name) => `der Service ${name}`,
      workload: (name) => `der Workload ${name}`,
      "scale-up": (name) => `die Schaltfläche + von ${name}`,
      "scale-down": (name) => `die Schaltfläche − von ${name}`,
      action: (name) => `die Schaltfläche „${name}“`,
    },
  },
  search: "Lektionen suchen oder eine Frage stellen",
  noMatch: "Keine Lektion passt zu deiner Suche.",
  all: "Alle Lektionen",
  topics: "Themen",
  selections: "Zusammenstellungen",
  plan: "Plan dieses Kurses drucken",
  courseNames: {
    Workloads: "Workloads und Speicher",
    Failures: "Ausfälle und Hochverfügbarkeit",
    Administration: "Cluster-Administration",
    Internals: "Interna und Erweiterungen",
    "The parts of a cluster": "Teile eines Clusters",
    "Build a cluster": "Einen Cluster bauen",
    "45 minutes": "In 45 Minuten",
    "a day": "An einem Tag",
    Networking: "Netzwerk",
    Architecture: "Architektur",
    "Maintain a cluster": "Einen Cluster warten",
    Interfaces: "Schnittstellen",
    "Extend Kubernetes": "Kubernetes erweitern",
    "distributed systems": "Verteilte Systeme",
    "towards the CKA": "CKA-Vorbereitung",
    Incidents: "Störfälle",
  },
  parts: {
    troubleshooting: "Fehlersuche · 30 % der Prüfung",
    "architecture and installation": "Architektur und Installation · 25 %",
    "services and networking": "Services und Netz · 20 %",
    "workloads and scheduling": "Workloads und Scheduling · 15 %",
    storage: "Speicher · 10 %",
  },
  minutes: (count) => `${count} min`,
  inAll: (lessons, time) => `${lessons} ${lessons === 1 ? "Lektion" : "Lektionen"}, ${time} h`,
  inCourse: (course, at, all) => `${course}: ${at} von ${all}`,
  untranslated: "auf Englisch",
  cures: "Viele denken:",
  done: "erledigt",
  close: "Lektionen schließen",
  back: "Alle Lektionen",
  steps: "Schritte",
  place: (at, all, title) => `Schritt ${at} von ${all}${title && `: ${title}`}`,
  preparing: "Der Cluster wird vorbereitet…",
  tryAgainSoon: "Versuche es gleich noch einmal.",
  recap,
  elsewhere: "Der angezeigte Cluster gehört nicht zu diesem Schritt.",
  toTerminal: "Eintippen",
  replacePlaceholder: (name) => `${name} ist ein Platzhalter. Tippe seinen Wert und drücke dann Enter.`,
  guess: "Das vermute ich",
  breakIt: "Kaputt machen",
  broke: "Kaputt gemacht:",
  allBroken: "Alle Szenarien zeigen",
  right: "Richtig vermutet:",
  wrong: "Deine Vermutung:",
  answered: "Richtige Antwort:",
  checks: "Deine Ziele",
  now: (value) => `jetzt ${value}`,
  running: (count) => `${count} in Betrieb`,
  hiddenGoal: (number) => `Ziel ${number} verrät die Antwort.`,
  reveal: "Aufdecken",
  revealGoals: "Erwartete Ergebnisse aufdecken",
  held: (seconds, of) => `hält seit ${seconds} von ${of} s`,
  incident: {
    clock: "Zeit seit dem Anruf",
    overWhen: (seconds) => `Vorbei, wenn das ${seconds > 0 ? `${seconds} s lang ` : ""}gilt`,
    showStage: "Cluster zeigen",
    hideStage: "Cluster ausblenden",
    hint: (at, all) => `Tipp ${at} von ${all}`,
    giveUp: "Lösung zeigen",
    tools:
      "Nutze kubectl, und ssh für die Maschinen. Danach siehst du, was wirklich geschah und was du getan hast.",
    over: "Es ist vorbei. Das war die Ursache",
    wrongWays: "Was nicht hilft",
    story: "Was geschah",
    call: "Der Anruf kommt.",
    setup: "So wurde diese Störung vorbereitet",
    action: "Bereitschaft:",
  },
  met: "erreicht",
  missing: "noch nicht",
  lost: "verpasst",
  stopped: "Die Uhr steht.",
  resume: "Laufen lassen",
  compareValues: "Schätzen, dann vergleichen",
  hint: "Tipp",
  show: "Vorführen",
  showing: "Sieh zu…",
  putAside:
    "Die Seite hat diesen Schritt von Anfang an vorgeführt. Was du getan hast, bleibt als Branch erhalten.",
  takeUp: "Zurück zu dem, was ich getan habe",
  faulty: "Die Lektion hat einen Fehler: Das Folgende ging nicht. Du kannst diesen Schritt überspringen.",
  vain: (condition, minutes, now) =>
    `wait until ${condition}\n${minutes} Minuten sind vergebens vergangen${now && `: jetzt ${now}`}`,
  nameless: (name) => `let ${name} = …\nes gibt nichts, was so heißen könnte`,
  mistakes: {
    unplanned: (starts, component, host) =>
      `**${component}**${host && ` auf **${host}**`} zu ${starts ? "starten" : "stoppen"} ` +
      "gehört nicht zu diesem Schritt.",
    image: ({ is, wanted }) =>
      `Ein Image \`${is}\` gibt es nicht. Gebraucht wird \`${wanted}\`: Drücke **Noch einmal** und tippe das.`,
    other: ({ is, wanted }) => `Das war **${is}**. In diesem Schritt geht es um **${wanted}**.`,
    podActions: { delete: "Löschen", crash: "Absturz", hang: "Hänger", leak: "Speicherleck" },
    action: ({ is, wanted }) => `Das war **${is}**. Gebraucht wird **${wanted}**.`,
    direction: (name, is, wanted) =>
      `Du hast **${name}** auf ${is} skaliert. Dieser Schritt braucht ${wanted}.`,
    stray: (action) => `Deine Aktion „${action}“ gehört nicht zu diesem Schritt.`,
    recover: (button) => `Drücke **${button}** und setze dann die Aufgabe fort.`,
    lost: (goal) =>
      `Das Ziel „${goal}“ wurde verfehlt und ist nicht mehr erreichbar. ` +
      "Starte den Schritt mit **Noch einmal** neu.",
    overdue: (goal) =>
      `Das Ziel „${goal}“ ist nach der erwarteten Zeit noch offen. ` +
      "Führe die Aufgabe zu Ende. Falls du das schon getan hast, starte den Schritt mit **Noch einmal** neu.",
    failed:
      "Der Befehl ist fehlgeschlagen. Lies die Meldung im Terminal, korrigiere ihn und führe ihn erneut aus.",
    name: ({ is, wanted }) =>
      `Der Name ist **${is}**. Gebraucht wird **${wanted}**: Tippe deine Zeile noch einmal, mit diesem Namen.`,
  },
  letPass: (seconds) => {
    const minutes = Math.round(seconds / 60);
    if (seconds < 60) return `${seconds} Sekunden vergehen lassen`;
    return minutes === 1 ? "Eine Minute vergehen lassen" : `${minutes} Minuten vergehen lassen`;
  },
  doFirst: "Löse zuerst die Aufgabe oben.",
  hurries: "Die Zeit vergeht schnell",
  stop: "Anhalten",
  before: "Zurück",
  undo: "Rückgängig",
  again: "Noch einmal",
  skip: "Überspringen",
  skipLesson: "Nächste Lektion",
  why: "Warum",
  followUp: { title: "Anschlussfrage", reveal: "Antwort zeigen", inNotes: "Danach fragen:" },
  next: "Nächster Schritt",
  nextLesson: "Nächste Lektion",
  finished: "Das war die Lektion.",
  strange: (name, count) =>
    `${name} hat ${count === 1 ? "einen Fehler" : `${count} Fehler`}: Verbessere die Datei und zieh sie wieder hierher`,
  badLink: "Dieser Link lässt sich nicht öffnen:",
  brought: (count) =>
    count === 1 ? "Eine erledigte Lektion kam dazu." : `${count} erledigte Lektionen kamen dazu.`,
  atStep: (step) => `Schritt ${step}`,
  take: "Auf einem anderen Gerät weitermachen",
  clipboardDenied: "Der Browser erlaubt keinen Zugriff auf die Zwischenablage. Kopiere diesen Link:",
  taken: "Der Link ist kopiert. Öffne ihn auf dem anderen Gerät; dort geht nichts verloren.",
  own: "Du kannst eine eigene Lektion schreiben: eine Textdatei, die du auf diese Seite ziehst.",
  template: "Beispiel herunterladen",
  author: "Für Autoren",
  dropAgain: "Ändere die Datei und zieh sie wieder hierher: Es geht beim selben Schritt weiter.",
  copyLink: "Link zu dieser Lektion kopieren",
  copied: "Der Link ist kopiert. Er enthält die ganze Lektion.",
  tooLong:
    "Zu lang für einen Link. Speichere die Lektion und schick die Datei: Wer sie auf die Seite zieht, spielt sie.",
  file: "Datei speichern",
  nothing: "nichts",
  absent: (name, near) => `„${name}“ gibt es jetzt nicht${near && `; ${suggestion(near)}`}`,
  begins: "gefragt, wenn der Schritt gespielt wird",
  problem: (line) => `Zeile ${line}: `,
  problems: {
    "no-front-matter": ({ said: text }) =>
      `die Datei muss mit einer Zeile --- beginnen, dann was die Lektion ist, dann wieder ---${text && ` (${text})`}`,
    "other-format": ({ format }) => `Format ${format} ist hier nicht bekannt; diese Seite spielt Format 1`,
    "missing-field": ({ field }) => `„${field}:“ fehlt zwischen den Zeilen ---`,
    "wrong-field": ({ field, takes }) => `„${field}“ nimmt ${takes}`,
    "unknown-field": ({ field, near, known }) => `„${field}“ ist nicht bekannt; ${suggestion(near, known)}`,
    "unknown-block": ({ block, near, known }) =>
      `ein Block „${block}“ ist nicht bekannt; ${suggestion(near, known)}`,
    "open-block": ({ block }) => `der Block „${block}“ hat kein Ende: danach fehlt eine Zeile \`\`\``,
    "second-block": ({ block }) =>
      `der Schritt hat schon einen Block „${block}“; ein neuer Schritt beginnt mit ##`,
    "no-answers": () => "eine Frage braucht mindestens zwei Antworten, jede als: - [ ] Text",
    "cluster-shape": ({ said: text }) =>
      `schreibe den Cluster in YAML, mit Zeilen wie „masters: 1“ (${text})`,
    "follow-up-shape": () => "schreibe die Frage, dann eine leere Zeile, dann die Antwort",
    "right-answers": ({ count }) => `genau eine Antwort muss [x] haben; es sind ${count}`,
    "same-answer": ({ text }) => `die Antwort „${text}“ steht zweimal da; ändere eine davon`,
    "no-condition": ({ text }) =>
      `„${text.slice(0, 60)}“ braucht am Ende eine Bedingung in Code, wie \`web.ready is 3\``,
    "wrong-condition": ({ text, at, near }) =>
      `„${text}“ ist bei „${at}“ nicht zu lesen; ${suggestion(near) || "so geht es: web.ready is 3"}`,
    "unknown-property": ({ text, property, near, known }) =>
      `„${text}“: „${property}“ gibt es nicht; ${suggestion(near, known)}`,
    "wrong-value": ({ text, value, takes }) =>
      `„${text}“ kann nie so sein: ${
        {
          number: `schreib eine Zahl statt „${value}“, etwa 3`,
          "yes or no": `schreib yes oder no statt „${value}“`,
          text: `schreib ein Wort statt „${value}“`,
          "no order": "das ist keine Zahl; vergleich es mit: is, is not, has",
        }[takes]
      }`,
    "unknown-move": ({ text, near }) =>
      `„${text}“ ist kein Zug; ${suggestion(near) || "was am Terminal getippt wird, beginnt mit $"}`,
    "unknown-target": ({ text, near, known }) =>
      `das Ziel „${text}“ ist nicht bekannt; ${suggestion(near, known)}`,
    "unknown-evidence": ({ text, near, known }) =>
      `der Beleg „${text}“ ist nicht bekannt; ${suggestion(near, known)}`,
    "not-read-only": ({ text, known }) =>
      `„${text}“ ist kein einzelner lesender Befehl; erlaubt sind ${known}`,
    "wrong-wait": ({ text }) => `„${text}“ ist keine Zeit; schreib 10 min oder up to 10 min`,
    "incident-shape": () => "ein Störfall hat genau einen Schritt, und darin einen Block „check“",
    "no-steps": () => "nach dem zweiten --- steht kein Text",
    "long-file": ({ length, most: max }) =>
      `die Datei hat ${length} Zeichen, eine Lektion höchstens ${max}: ist es die richtige Datei?`,
    "long-text": ({ length, most: max }) =>
      `dieser Text hat ${length} Zeichen, möglich sind ${max}: mach mehrere Schritte daraus`,
  },
  yes: "ja",
  no: "nein",
};
