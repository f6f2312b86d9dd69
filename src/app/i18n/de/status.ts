/** German messages for the health summary and story bar. */
import type { Translations } from "../text";
import { plural } from "./plural";
import { blockerText, problems } from "./problems";

const DELAYS = {
  delete: "bleibt, bis",
  create: "wird erst erstellt, wenn",
  update: "wird erst aktualisiert, wenn",
};
const LOCATIONS = {
  node: "liegt auf",
  zone: "liegt in Zone",
  region: "liegt in Region",
  label: "braucht Label",
};

export const status: Pick<Translations["text"], "services" | "revisions" | "diagnosis" | "health" | "story"> =
  {
    services: {
      title: "Services",
      type: "Typ",
      reaches: "Erreicht",
      loadBalancer: "Load Balancer",
      noMatch: "0 Pods passen",
      noneReady: "0 Pods bereit",
      endpoints: (count) => plural(count, "Endpoint", "Endpoints"),
      more: (count) => plural(count, "weiterer Service", "weitere Services"),
    },

    revisions: {
      short: { old: "alt", new: "neu" },
      long: { old: "alte Revision", new: "neue Revision" },
    },

    diagnosis: {
      staticPod: "statischer Pod",
      noMirror: "Das Kubelet startet ihn aus einem Manifest. In der API hat er keinen Mirror-Pod.",
      waiting: (blocker) => `Wartet auf ${blockerText(blocker)}`,
      orderedWait: ({ pod, action, waitsFor, until }) =>
        `${pod} ${DELAYS[action]} ` +
        `${pod === waitsFor ? "er" : waitsFor} ${until === "ready" ? "bereit" : "entfernt"} ist`,
      needsLabel: (labels) => `Label ${labels.join(" oder ")} fehlt`,
      volumeLocation: ({ scope, names }) =>
        `Volume ${scope === "zone" && names[0]?.startsWith(scope) ? "liegt in" : LOCATIONS[scope]} ${names.join(", ")}`,
    },

    health: {
      building: (started, total) => (started === 0 ? "Leer" : `${started} von ${total} gestartet`),
      healthy: "Gesund",
      rejected: (count) => `${count} abgelehnt`,
      updating: "Wird aktualisiert",
      more: (count) => `+${count} weitere${count === 1 ? "s" : ""}`,
      consequence: "Als Folge:",
      omitted: (count) => `und ${count} weitere${count === 1 ? "s" : ""} dieser Art`,
      nodesDown: (count, undetected) =>
        `${count} ${count === 1 ? "Node" : "Nodes"} ausgefallen` +
        (undetected === 0 ? "" : `, ${undetected === count ? "" : `${undetected} `}noch als Ready gemeldet`),
      nodesNotReady: (count) => `${count} Nodes sind NotReady`,
      brief: "Problem",
      componentsDown: (count) => `${count} Komponenten laufen nicht`,
      componentsFrozen: (count) => `${count} Prozesse sind eingefroren`,
      problems,
      label: "Zustand des Clusters",
      etcd: (up, total) => `etcd ${up} von ${total}`,
      writes: {
        ok: "nimmt Änderungen an",
        electing: "etcd wählt einen Leader",
        "no-quorum": "kein Quorum: nichts wird gespeichert",
        "no-space": "etcd ist voll: nichts wird gespeichert",
        "no-api": "kein API-Server antwortet",
      },
      nodes: (ready, total) => `${ready} von ${total} Nodes bereit`,
    },

    story: {
      title: "Verlauf",
      empty: "Noch ist nichts geschehen.",
      emptyMachines:
        "Diese Maschinen sind noch kein Cluster. Starte die Komponenten in beliebiger Reihenfolge.",
      built: "Der Cluster wurde aufgebaut.",
      welcome: "Ein simulierter Kubernetes-Cluster.",
      hint: "Jede grüne Kachel ist ein Pod, eine laufende Kopie einer App.",
      invitation: "Schalte eine Maschine aus, skaliere web oder klicke ein Teil an.",
      layouts: {
        onPremises: {
          welcome: "Dieser Cluster läuft on-premises.",
          hint: "Er nutzt deine eigenen Maschinen und hat keinen Cloud-Controller-Manager.",
        },
        managed: {
          welcome: "Der Anbieter betreibt diese Control Plane.",
          hint: "kubectl get nodes zeigt nur deine Worker.",
        },
        oneMachine: {
          welcome: "Dieser Cluster läuft auf einer Maschine.",
          hint: "So ist es auch bei kind oder minikube.",
        },
        shared: {
          welcome: "Deine Pods laufen neben der Control Plane.",
          hint: "Kein Taint hält deine Pods von den Mastern fern.",
        },
      },
      restored: (when) => `Dein Cluster, wie er war${when && ` (${when})`}. Jeder Pod ist, wo er stand.`,
      how: "Wie?",
      steps: "Schritte",
      position: (at, all, isOpen) => `Schritt ${at} von ${isOpen ? "bisher " : ""}${all}`,
      course: "Kurs beginnen",
      continueWith: (title: string) => `Weiter: ${title}`,
      continueCourse: "Kurs fortsetzen",
      courseHint: "Einheiten, die aufeinander aufbauen",
      offers: "Was du jetzt tun könntest",
      differs: (time) =>
        `Diese Sitzung stammt aus einer anderen Version von Kubarium. Ab ${time} verläuft sie hier anders.`,
    },
  };
