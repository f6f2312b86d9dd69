/** The words above and below the stage. */
import type { Words } from "../text";

export const status: Pick<Words["text"], "health" | "story"> = {
  health: {
    users: "Nutzer sehen Fehler",
    shutOut: (policies) => `Nutzer ausgesperrt durch Policy: ${policies}`,
    label: "Zustand des Clusters",
    etcd: (up, total) => `${up}/${total} etcd`,
    writes: {
      ok: "Schreiben geht",
      electing: "kein Leader: Wahl läuft",
      "no-quorum": "kein Quorum: Schreiben scheitert",
      "no-api": "API nicht erreichbar",
    },
    slowWrites: (seconds) => `Schreiben dauert ${seconds.replace(".", ",")} s`,
    nodes: (ready, total) => `${ready}/${total} Nodes bereit`,
    reallyDown: (count) => `(${count === 1 ? "einer ist" : `${count} sind`} tot)`,
    pods: (ready, wanted) => `${ready}/${wanted} Pods bereit`,
  },

  story: {
    title: "Verlauf",
    empty: "Noch ist nichts geschehen.",
    built: "Der Cluster wurde aufgebaut.",
    welcome: (want, name) =>
      want === 1
        ? `Du wolltest eine Kopie von ${name}. Hier ist sie.`
        : `Du wolltest ${want} Kopien von ${name}. Hier sind sie.`,
    restored: (when) => `Dein Cluster, wie er war${when && ` (${when})`}. Jeder Pod ist, wo er stand.`,
    offers: "Was du jetzt tun könntest",
    back: "Zurück zu davor",
    invite: (host) => `Den Stecker von ${host} ziehen`,
    differs: (time) =>
      `Diese Sitzung stammt aus einer anderen Version von Kubarium. Ab ${time} verläuft sie hier anders.`,
  },
};
