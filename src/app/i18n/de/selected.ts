/** German messages for the selection and inspector. */
import type { Translations } from "../text";

export const selected: Pick<Translations["text"], "selection" | "inspector"> = {
  selection: {
    label: "Was sich tun lässt",
    hint: "Wähle eine Maschine, einen Pod oder einen Workload aus, um etwas damit zu tun.",
    more: "Mehr",
    deselect: "Auswahl aufheben",
    crash: "Absturz",
    delete: "Löschen",
    image: "Image…",
    heal: "Verbinden",
    start: "Start",
    stop: "Stopp",
    stopAll: "Stopp auf allen Nodes",
    restart: "Neustart",
    apiDown: "API aus",
    apiUp: "API an",
    rate: (perSecond) => `${perSecond}/s`,
  },

  inspector: {
    title: "Inspektor",
    close: "Inspektor schließen",
    actions: "Aktionen",
    tabs: {
      summary: "Überblick",
      edit: "Ändern",
      yaml: "YAML",
      logs: "Logs",
      events: "Events",
      conditions: "Conditions",
      why: "Warum",
      network: "Netz",
    },
    loading: "Wird gelesen…",
    gone: "Das gibt es nicht mehr.",
    noYaml: "Dafür hat etcd kein Objekt.",
    noEvents: "Keine Events.",
    noConditions: "Keine Conditions.",
    loops: "Controller und ihre letzten Entscheidungen",
    queue: (length) => `${length} zu erledigen`,
    networkOf: (host) => `Was ${host} erreichen kann`,
    directions: { both: "beide Richtungen", out: "nur ausgehend", in: "nur eingehend" },
    direction: "Richtung der Trennung",
    everyone: "alle anderen",
  },
};
