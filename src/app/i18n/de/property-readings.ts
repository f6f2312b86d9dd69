import type { PropertyNames, PropertyStates } from "../en/property-readings";

export const propertyNames: PropertyNames = {
  ready: (name) => `Die Zahl der bereiten Pods von ${name}`,
  believed: (name) => `Die Zahl der als bereit gemeldeten Pods von ${name}`,
  pods: (name) => `Die Zahl der Pods von ${name}`,
  new: (name) => `Die Zahl der neuen Pods von ${name}`,
  newReady: (name) => `Die Zahl der neuen, bereiten Pods von ${name}`,
  gone: (name) => `Die Zahl der entfernten Pods von ${name}`,
  waiting: (name) => `Die Zahl der Pods von ${name} ohne Node`,
  failing: (name) => `Die Zahl der fehlschlagenden Pods von ${name}`,
  nodes: (name) => `Die Zahl der Nodes mit Pods von ${name}`,
  image: (name) => `Das Image von ${name}`,
  pod: (name) => `Der Pod von ${name}`,
  address: (name) => `Die Adresse von ${name}`,
  kind: (name) => `Das Feld kind von ${name}`,
  status: (name) => `Der Status von ${name}`,
  node: (name) => `Der Node von ${name}`,
  taints: (name) => `Die Liste der Taints von ${name}`,
  ip: (name) => `Die IP-Adresse von ${name}`,
  version: (name) => `Die Kubelet-Version von ${name}`,
  role: (name) => `Die Rolle von ${name}`,
  clusterIP: (name) => `Die Cluster-IP des Service ${name}`,
  nodePort: (name) => `Der Node-Port des Service ${name}`,
  state: (name) => `Der Zustand des Claims ${name}`,
  rights: (name) => `Die Liste der Rechte von ${name}`,
  copiedTo: (name) => `Der Ort einer Kopie von ${name}`,
  rate: () => "Die Zahl der Anfragen pro Sekunde",
  members: () => "Die Zahl der etcd-Mitglieder",
  alive: () => "Die Zahl der laufenden etcd-Mitglieder",
  leaders: () => "Die Zahl der etcd-Leader",
  leader: (name) =>
    `Der Leader ${name === "etcd" ? "von etcd" : name === "scheduler" ? "der Scheduler" : "der Controller"}`,
  error: () => "Der Fehler der letzten Änderung an den Mastern",
  workers: () => "Die Zahl der Worker, die jeden Pod annehmen,",
};

const not = (isSo: boolean): string => (isSo ? "" : " nicht");
const one = (isSo: boolean): string => (isSo ? "Ein" : "Kein");

export const propertyStates: PropertyStates = {
  there: (name, isSo) => `${name} existiert${not(isSo)}.`,
  ready: (name, isSo) => `${name} ist${not(isSo)} bereit.`,
  believed: (name, isSo) => `Der Pod ${name} ist${not(isSo)} als bereit gemeldet.`,
  recorded: (name, isSo) => `Der Pod ${name} ist${not(isSo)} im API-Server gespeichert.`,
  hung: (name, isSo) => `${one(isSo)} Container des Pods ${name} hat aufgehört zu antworten.`,
  rolling: (name, isSo) => `${one(isSo)} Rollout von ${name} läuft.`,
  powered: (name, isSo) => `${name} ist ${isSo ? "eingeschaltet" : "ausgeschaltet"}.`,
  registered: (name, isSo) => `${name} hat ${isSo ? "ein" : "kein"} Node-Objekt.`,
  schedulable: (name, isSo) => `${name} nimmt ${isSo ? "neue" : "keine neuen"} Pods an.`,
  running: (name, isSo) => `${name} läuft${not(isSo)}.`,
  settled: (_, isSo) => `Der Cluster ändert sich ${isSo ? "nicht mehr" : "noch"}.`,
  writes: (_, isSo) => `etcd nimmt ${isSo ? "" : "keine "}Schreibzugriffe an.`,
  slow: (_, isSo) => `${one(isSo)} etcd-Mitglied hat eine langsame Disk.`,
  changing: (_, isSo) => `${one(isSo)} Master wird gerade hinzugefügt oder entfernt.`,
};
