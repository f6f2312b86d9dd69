import type { FormatProblemMessages } from "../en/format-problems";

export const suggestion = (near: string, known = ""): string =>
  near === "" ? known && `es gibt ${known}` : `ist „${near}“ gemeint?`;

export const formatProblems: FormatProblemMessages = {
  "no-front-matter": ({ said: text }) =>
    `die Datei muss mit einer Zeile --- beginnen, dann folgt YAML, dann wieder ---${text && ` (${text})`}`,
  "other-format": ({ format }) => `Format ${format} ist hier nicht bekannt; diese Seite liest Format 1`,
  "missing-field": ({ field }) => `„${field}:“ fehlt zwischen den Zeilen ---`,
  "wrong-field": ({ field, takes, near }) =>
    `„${field}“ erwartet ${takes}${near ? `; ${suggestion(near)}` : ""}`,
  "unknown-field": ({ field, near, known }) => `„${field}“ ist nicht bekannt; ${suggestion(near, known)}`,
  "unknown-block": ({ block, near, known }) =>
    `ein Block „${block}“ ist nicht bekannt; ${suggestion(near, known)}`,
  "open-block": ({ block }) => `der Block „${block}“ hat kein Ende: danach fehlt eine Zeile \`\`\``,
  "indented-fence": ({ block }) =>
    `diese Zeile ist eingerückt und beendet den Block „${block}“ deshalb nicht: entferne die Leerzeichen davor`,
  "second-block": ({ block }) =>
    `der Schritt hat schon einen Block „${block}“; ein neuer Schritt beginnt mit ##`,
  "no-answers": () => "eine Frage braucht mindestens zwei Antworten, jede als: - [ ] Text",
  "cluster-shape": ({ said: text }) => `schreibe den Cluster in YAML, mit Zeilen wie „masters: 1“ (${text})`,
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
        quantity: `schreib eine Menge wie 100m oder 64Mi statt „${value}“`,
        "no order": "das ist keine Zahl; vergleich es mit: is, is not, has",
      }[takes]
    }`,
  "unknown-move": ({ text, near }) =>
    `„${text}“ ist keine bekannte Aktion; ${suggestion(near) || "was am Terminal getippt wird, beginnt mit $"}`,
  "unknown-target": ({ text, near, known }) =>
    `das Ziel „${text}“ ist nicht bekannt; ${suggestion(near, known)}`,
  "unknown-evidence": ({ text, near, known }) =>
    `der Beleg „${text}“ ist nicht bekannt; ${suggestion(near, known)}`,
  "mark-without-command": () => "„mark:“ gehört unter einen „$“-Befehl, dessen Ausgabe es hervorhebt",
  "not-read-only": ({ text, known }) => `„${text}“ ist kein einzelner lesender Befehl; erlaubt sind ${known}`,
  "wrong-wait": ({ text }) => `„${text}“ ist keine Zeit; schreib 10 min oder up to 10 min`,
  "incident-shape": () => "ein Störfall hat genau einen Schritt, und darin einen Block „check“",
  "no-steps": () => "nach dem zweiten --- steht kein Text",
  "chart-name": () =>
    "„chart“ erwartet einen Namen aus höchstens 40 Kleinbuchstaben, Ziffern und Bindestrichen, etwa shop",
  "lab-title": ({ max }) => `die Datei braucht einen Titel mit 1 bis ${max} Zeichen`,
  "cause-line": ({ text }) =>
    `${text === "" ? "der Block nennt keine Ursache" : `„${text}“ ist keine Ursache`}; schreibe eine Zeile wie ` +
    "„Service/default/web spec.selector“, „Service/default/web missing“ oder „worker-1/kubelet stopped“",
  "no-faults": () => "der Katalog hat keinen Fehler; beginne einen mit einer Zeile wie: ## Titel",
  "fault-id": ({ id }) =>
    id === ""
      ? "der Fehler hat keine ID; ergänze eine Zeile wie: id: target-port"
      : `die ID „${id}“ ist ungültig; verwende höchstens 40 Kleinbuchstaben, Ziffern und Bindestriche`,
  "fault-id-twice": ({ id }) => `ein früherer Fehler hat schon die ID „${id}“`,
  "missing-block": ({ block }) => `der Fehler braucht einen Block „${block}“`,
  "belongs-to-fault": ({ block }) =>
    `ein Block „${block}“ gehört zu einem Fehler, unter dessen ##-Überschrift`,
  "vary-line": ({ most: max }) =>
    `schreibe einen neuen Namen und verschiedene Werte mit je 1 bis ${max} Zeichen, etwa: port: 6378, 6380`,
  "clue-shape": () =>
    "ein Block „clue“ enthält einen Befehl, der mit $ beginnt, und dann einen Text je Zeile",
  "belongs-to-application": ({ block }) =>
    `ein Block „${block}“ gehört zu einer Anwendung, etwa zum gemeinsamen Teil`,
  "application-name": ({ name }) =>
    `„${name}“ ist ungültig oder vergeben; ein Name hat höchstens 40 Kleinbuchstaben, Ziffern und Bindestriche`,
  "unknown-application": ({ name }) =>
    `kein Abschnitt deklariert die Anwendung „${name}“; gib einem diese Zeile, ohne id und level`,
  "change-shape": () =>
    "ein Block „change“ enthält einen Satz mit dem Verdacht, dann Aktionen und dann Erwartungen",
  "chain-link": () =>
    "ein Glied ist ein Listenpunkt mit einem Satz, dann einem Befehl, der mit $ beginnt, und Zeilen „mark: TEXT“",
  "chain-length": ({ least, most: max }) => `eine Kette hat ${least} bis ${max} Glieder`,
  "pair-line": () => "verbinde zwei verschiedene Fehler einer Anwendung, etwa: quota + target-port port=8088",
  "unknown-fault": ({ id, near }) =>
    `kein Fehler hat die id „${id}“${near === "" ? "" : `; meinst du „${near}“?`}`,
  "pair-name": ({ name }) => `beide Fehler belegen „${name}“ mit let; benenne es in einem um`,
  "fault-is-last": ({ id }) => `„${id}“ hat „last: yes“ und muss daher der zweite Fehler eines Paars sein`,
  "only-in-lab": ({ text }) => `„${text}“ gibt es nur im Test eines Labs`,
  "no-tasks": () => "das Lab hat keine Aufgabe; beginne eine mit einer Zeile wie: ## Titel",
  "task-id": ({ id }) =>
    id === ""
      ? "die Aufgabe hat keine id; ergänze eine Zeile wie: id: deploy"
      : `die id „${id}“ ist ungültig; erlaubt sind bis zu 40 Kleinbuchstaben, Ziffern und Bindestriche`,
  "task-id-twice": ({ id }) => `eine frühere Aufgabe hat schon die id „${id}“`,
  "no-test": () => "die Aufgabe hat keinen Block „test“",
  "no-expectation": () => "der Test erwartet nichts; ergänze eine Zeile wie: - Es läuft `web.ready is 1`",
  "second-apply": () => "ein Test kann nur ein „apply files“ haben",
  "few-workers": ({ least }) => `dieser Test liefe nie; setze workers im Cluster auf mindestens ${least}`,
  "earlier-output": ({ text }) =>
    `„${text}“: ein Befehl hat kein „before“; halte die Ausgabe mit „let“ fest und vergleich damit`,
  "not-in-test": ({ text, word }) => `„${text}“: ein Test kann „${word}“ nicht verwenden`,
  "timed-wait": ({ word }) => `„wait until“ kann „${word}“ nicht verwenden; entferne es`,
  "timed-mistake": ({ word }) => `ein Block „mistake“ kann „${word}“ nicht verwenden; entferne es`,
  "check-shape": () =>
    "jede Bedingung braucht einen eigenen Listenpunkt; beginne diese und die nächste Zeile mit „- “",
  "unknown-placeholder": ({ name, near }) =>
    `{${name}} ist hier nicht definiert; ${suggestion(near && `{${near}}`) || "definiere es darüber mit „let“"}`,
  "open-here-document": ({ word }) =>
    `das Here-Dokument endet nicht; ergänze eine Zeile, in der nur ${word} steht, ohne Einrückung`,
  "long-test": ({ minutes }) =>
    `ein Test und sein Setup können zusammen ${minutes} Minuten angeben; kürze ein „wait“, „within“ oder „for“`,
  "block-twice": ({ block }) => `es gibt schon einen Block „${block}“`,
  "misplaced-block": ({ block, belongsInTask }) =>
    `ein Block „${block}“ gehört ${belongsInTask ? "zu einer Aufgabe, unter ihr ##" : "vor die erste Aufgabe"}`,
  "file-name": ({ block, name }) =>
    `${name === "" ? "der Block nennt keine Datei" : `„${name}“ ist kein Dateiname`}; schreibe: ${block} web.yaml`,
  "long-file": ({ length, most: max }) =>
    `die Datei hat ${length} Zeichen, möglich sind ${max}: ist es die richtige Datei?`,
  "long-text": ({ length, most: max }) =>
    `dieser Text hat ${length} Zeichen, möglich sind ${max}: kürze oder teile ihn`,
  "no-heading": () => "das gehört zu keiner Folie; beginne die Folie mit einer Zeile wie: ## Titel",
  "repeated-block": ({ block }) =>
    `die Folie hat schon einen Block „${block}“; eine neue Folie beginnt mit ##`,
  "beside-session": ({ block }) =>
    `eine festgehaltene Folie hat Cluster und Aktionen im Block „session“; entferne ihn oder „${block}“`,
  "no-previous": () =>
    "es gibt keine frühere Folie, deren Cluster „previous“ fortsetzen kann; " +
    "Textfolien und festgehaltene Folien haben keinen",
  "no-such-slide": ({ title }) =>
    `diese Folie setzt den Cluster von „${title}“ fort, doch keine Folie über ihr hat diesen Titel; ` +
    "stelle jene Folie wieder her, korrigiere den Titel, oder schreibe: cluster: previous",
  "broken-previous": ({ title }) =>
    `die fortgesetzte Folie „${title}“ hat einen Fehler; korrigiere ihn zuerst`,
  "second-front-matter": () =>
    "diese Einstellungen wirken hier nicht; verschiebe sie an den Anfang der Datei",
  "long-chain": ({ most: max }) =>
    `höchstens ${max} Folien können sich einen Cluster teilen; gib dieser ein eigenes „setup“`,
  "unknown-instant": ({ text, near }) =>
    `die Bildunterschrift „${text}“ ist nicht bekannt; ` +
    (suggestion(near) ||
      "ein Schritt beginnt mit start, end, same, when, after oder dem Schlüssel einer Bildunterschrift, " +
        "und sein Text steht in der nächsten Zeile"),
  "unknown-option": ({ text, near, known }) =>
    `die Option „${text}“ ist nicht bekannt; ` +
    (suggestion(near) ||
      `der Text des Schritts steht in der nächsten Zeile, und die Optionen sind: ${known}`),
  "misplaced-step": ({ kind }) =>
    kind === "start"
      ? "nur der erste Schritt kann „start“ sein; mit „same“ bleibt der Zeitpunkt gleich"
      : "„captions“ steht für alle Schritte nach „start“; nenne stattdessen jeden Schlüssel einzeln",
  "command-in-step": ({ text }) =>
    `„${text}“: Die Bedingung eines Schritts kann keinen Befehl ausführen; ` +
    "zeige die Ausgabe mit einer eingerückten Zeile, die mit $ beginnt",
  "second-code": () => "ein Schritt zeigt entweder einen Befehl oder YAML",
  "too-many": ({ what, most: max }) =>
    ({
      faults: `ein Katalog kann höchstens ${max} Fehler haben`,
      variants: `ein Fehler kann höchstens ${max} Kombinationen von Werten haben`,
      values: `der Block „vary“ einer Anwendung kann höchstens ${max} Zeilen mit je ${max} Werten haben`,
      changes: `eine Anwendung kann höchstens ${max} Änderungen haben`,
      pairs: `ein Katalog kann höchstens ${max} Paare haben`,
      applications: `ein Katalog kann höchstens ${max} Anwendungen deklarieren`,
      tasks: `ein Lab kann höchstens ${max} Aufgaben haben`,
      slides: `eine Präsentation kann höchstens ${max} Folien haben`,
      steps: `eine Folie kann höchstens ${max} Schritte haben`,
      answers: `eine Frage kann höchstens ${max} Antworten haben`,
      objects: `ein Schritt kann höchstens ${max} Objekte zeigen`,
      days: `die Wartezeiten einer Folie müssen zusammen kürzer als ${max} Tage sein`,
    })[what],
};
