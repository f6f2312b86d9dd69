import type { AccessPeer } from "../../../shared/contracts/lab-access";
import { capitalize } from "../../../shared/text/capitalize";
import type { Comparison } from "../../lessons/format/condition";
import type { PropertyValue } from "../../lessons/judge/read-property";
import type { LabResultMessages } from "../en/lab-results";
import { firstWords } from "./problems";
import { propertyNames, propertyStates } from "./property-readings";
import { submission } from "./submission-problems";
import { failureText } from "./workload-captions";
import { workloadReadings } from "./workload-readings";

const valueText = (value: PropertyValue): string =>
  typeof value === "boolean"
    ? value
      ? "ja"
      : "nein"
    : value === ""
      ? "leer"
      : String(value ?? "nicht gesetzt");

const WANTED: ReadonlyMap<Comparison, string> = new Map([
  ["is not", "ein anderer Wert als "],
  ["at least", "mindestens "],
  ["at most", "höchstens "],
  ["more than", "mehr als "],
  ["less than", "weniger als "],
  ["has", "ein Wert mit "],
  ["prints", "ein Wert mit "],
  ["does not print", "ein Wert ohne "],
]);

function peerText(peer: AccessPeer): string {
  if (peer.type === "pod") return `dem Pod ${peer.name}`;
  if (peer.type === "address") return `der Adresse ${peer.ip}`;
  const { labels, namespace, namespaceLabels } = peer;
  const place = namespace ? `im Namespace ${namespace}` : "in einem neuen Namespace";
  return `einem neuen Pod${labels && ` mit ${labels}`} ${place}${namespaceLabels && ` mit ${namespaceLabels}`}`;
}

export const labResults: LabResultMessages = {
  expected: (label) => `Erwartet: ${label}`,
  observed: (text) => `Beobachtet: ${text}`,
  cause: (text) => `Ursache: ${text}`,
  after: (span, observed) => `Nach ${span}: ${observed}`,
  overdue: (span) => `Es dauerte ${span}.`,
  kinds: {
    workload: "keinen Workload",
    pod: "keinen Pod",
    machine: "keine Maschine",
    component: "keine Komponente",
    service: "keinen Service",
    claim: "keinen PersistentVolumeClaim",
    serviceaccount: "keinen ServiceAccount",
  },
  missing: (kinds, name, near) =>
    `Es gibt ${kinds.join(" und ")} „${name}“.${near && ` Meinst du „${near}“?`}`,
  missingKey: (secret, key) => `Es gibt kein Secret „${secret}“ mit dem Schlüssel „${key}“.`,
  namesake: (other) =>
    other.type === "bare-pod"
      ? "Nur ein einzelner Pod hat diesen Namen. Prüfe sein Feld kind."
      : `Diesen Namen gibt es im Namespace ${other.namespace}. Prüfe metadata.namespace.`,
  request({ from = "außen", url, ok, status, pod }) {
    const request = `Die Anfrage von ${from} an ${url}`;
    if (status !== undefined) return `${request} bekam den Status ${status}${pod ? ` vom Pod ${pod}` : ""}.`;
    return ok ? `${request} erreichte ${pod ? `den Pod ${pod}` : "ihr Ziel"}.` : `${request} schlug fehl.`;
  },
  body: (start) => (start === "" ? "Die Antwort ist leer." : `Die Antwort beginnt mit „${start}“`),
  serverImage: (image) => `Der Container, der geantwortet hat, führt ${image} aus.`,
  openConnection: ({ direction, pod, peer, port, protocol }) =>
    direction === "ingress"
      ? `Der Pod ${pod.name} darf von ${peerText(peer)} auf Port ${port}/${protocol} aufgerufen werden.`
      : `Der Pod ${pod.name} darf sich mit ${peerText(peer)} auf Port ${port}/${protocol} verbinden.`,
  openHost: (url, pod) => `Eine Anfrage für ${url} hat den Pod ${pod} erreicht.`,
  noReadyPod: (workload) => `Der Test braucht einen bereiten Pod von ${workload}, aber es gibt keinen.`,
  noNewPod: (workload) => `Kein neuer Pod von ${workload} ist bereit.`,
  failedRequests: (count) => `${count} ${count === 1 ? "Anfrage schlug" : "Anfragen schlugen"} fehl.`,
  served(percent) {
    if (percent === undefined) return "Die Nutzer haben keine Adresse, die sie aufrufen können.";
    return percent === 0 ? "Keine Anfrage gelang." : `Nur ${percent} % der Anfragen gelangen.`;
  },
  printed: (output) =>
    output === "" ? "Der Wert fehlt: Der Befehl des Tests gab nichts aus." : `Der Test bekam: ${output}`,
  commandFailed: (error) => `Der Befehl des Tests schlug ${error ? `fehl: ${error}` : "ohne Meldung fehl."}`,
  succeeded: "Der Befehl des Tests gelang, muss aber fehlschlagen.",
  value(subject, observed, wanted) {
    const demand = wanted && `, verlangt ist ${WANTED.get(wanted[0]) ?? ""}${valueText(wanted[1])}`;
    return `${subject} ist ${valueText(observed)}${demand ?? ""}.`;
  },
  surplusRight: (role, binding, right, namespace) =>
    `Über das ${binding} erlaubt die ${role} auch „${right}“` +
    (namespace === undefined ? "." : namespace ? ` im Namespace ${namespace}.` : " im ganzen Cluster."),
  missingRight: (right, needed, role, written) =>
    `Das Recht „${right}“ fehlt. Es braucht ${needed}, aber die ${role} hat ${written}.`,
  lackingRight: (right) => `Das Recht „${right}“ fehlt.`,
  providedSelector: (service, labels) =>
    `Der vorgegebene Service ${service} wählt ${labels}. Prüfe die Labels in deinem Pod-Template.`,
  allowedBy: (policy, rule) => `Die Regel ${rule} der NetworkPolicy ${policy} erlaubt sie.`,
  unselected: (namespace, pod, direction) =>
    `Keine NetworkPolicy im Namespace ${namespace} wählt den Pod ${pod} für ${capitalize(direction)} aus.`,
  copiedTo: (place) => `Der Wert des Secrets steht auch in ${place}.`,
  notText:
    "Werte unter data werden als base64 gelesen, und dieser ergibt keinen Text. " +
    "Prüfe, ob er Klartext ist, der unter stringData gehört.",
  characters: (count) => `Der Wert hat ${count} Zeichen.`,
  check: ({ kind, namespace, name, field }) =>
    `Prüfe ${field} in ${kind} ${name}${namespace && ` im Namespace ${namespace}`}.`,
  lastError: (error) => `Der letzte Fehler der Nutzer war: ${error}`,
  usersCause: failureText,
  autoscalerRange: (min, max) => `Der Autoscaler hat minReplicas: ${min} und maxReplicas: ${max}.`,
  autoscaler: (targets) => `Sein Messwert und sein Ziel sind ${targets}.`,
  firstWords,
  workloadReadings,
  propertyNames,
  propertyStates,
  setup: (reason) => `Das Setup des Labs schlug fehl, unabhängig von den Dateien. ${reason}`,
  setupViolation: {
    "controller-code": "Es startet Controller-Code, den ein Test nicht ausführt.",
    "too-much-work": "Es macht dem Cluster mehr Arbeit, als ein Test erlaubt.",
  },
  theValue: "Der Wert",
  noValue: (subject) => `${subject} fehlt.`,
  noOtherValue: "Der Vergleichswert fehlt.",
  faultyCondition: (line) =>
    `Die Bedingung in Zeile ${line} hat einen Fehler und ist nie erfüllt. ` +
    "Melde das der Person, von der sie stammt.",
  noRequest: "Es wurde keine Anfrage gesendet.",
  gaveUp: "Der Test hat das Warten nach 20 Minuten aufgegeben.",
  submission,
};
