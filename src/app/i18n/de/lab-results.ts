import type { Comparison } from "../../lessons/format/condition";
import type { PropertyValue } from "../../lessons/judge/read-property";
import type { LabResultMessages } from "../en/lab-results";

const valueText = (value: PropertyValue): string =>
  typeof value === "boolean"
    ? value
      ? "ja"
      : "nein"
    : value === ""
      ? "leer"
      : String(value ?? "nicht gesetzt");

const WANTED: Readonly<Partial<Record<Comparison, string>>> = {
  "is not": "ein anderer Wert als ",
  "at least": "mindestens ",
  "at most": "höchstens ",
  "more than": "mehr als ",
  "less than": "weniger als ",
  has: "ein Wert mit ",
};

export const labResults: LabResultMessages = {
  unmet: (label) => `Nicht erfüllt: ${label}`,
  after: (span, observed) => `Nach ${span}: ${observed}`,
  overdue: (span) => `Es dauerte ${span}.`,
  missing: (name, near) => `„${name}“ gibt es nicht.${near && ` Meinst du „${near}“?`}`,
  request({ from = "außen", url, ok, status, pod }) {
    const request = `Die Anfrage von ${from} an ${url}`;
    if (status !== undefined) return `${request} bekam den Status ${status}${pod ? ` vom Pod ${pod}` : ""}.`;
    return ok ? `${request} erreichte ${pod ? `den Pod ${pod}` : "ihr Ziel"}.` : `${request} schlug fehl.`;
  },
  failedRequests: (count) => `${count} ${count === 1 ? "Anfrage schlug" : "Anfragen schlugen"} fehl.`,
  served(percent) {
    if (percent === undefined) return "Die Nutzer haben keine Adresse, die sie aufrufen können.";
    return percent === 0 ? "Keine Anfrage gelang." : `Nur ${percent} % der Anfragen gelangen.`;
  },
  printed: (output) => (output === "" ? "Der Test bekam keine Ausgabe." : `Der Test bekam: ${output}`),
  value: (property, observed, comparison, expected) =>
    `${property || "Der Wert"} ist ${valueText(observed)}, verlangt ist ${WANTED[comparison] ?? ""}` +
    `${valueText(expected)}.`,
  check: ({ kind, name, field }) => `Prüfe ${field} in ${kind} ${name}.`,
  lastError: (error) => `Der letzte Fehler der Nutzer war: ${error}`,
  setup: (reason) => `Das Setup des Labs schlug fehl, unabhängig von den Dateien. ${reason}`,
  submission: {
    atLine: (file, line, message) => `${file}, Zeile ${line}: ${message}`,
    tooLarge: (kibibytes) => `Die Dateien haben ${kibibytes} KiB, der Ordner eines Labs fasst 256 KiB.`,
    tooMuchWork:
      "Die Dateien machen dem Cluster mehr Arbeit, als ein Test erlaubt. Suche nach vielen Replicas oder einer Schleife.",
    timeout: (seconds) => `Der Test kam ${seconds} s lang nicht voran. Suche nach einem endlosen Skript.`,
    internal: (message) => `Der Test schlug innerhalb von Kubarium fehl: ${message}`,
  },
};
