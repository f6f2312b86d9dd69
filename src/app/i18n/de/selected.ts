/** German messages for the selection and inspector. */
import type { Translations } from "../text";

export const selected: Pick<Translations["text"], "selection" | "inspector"> = {
  selection: {
    label: "Was sich tun lässt",
    hint: "Wähle eine Maschine, einen Pod oder einen Workload aus, um etwas damit zu tun.",
    more: "Mehr",
    commands: "Befehle",
    keys: {
      arrows: "Pfeiltasten: bewegen",
      shiftArrows: "Umschalt+Pfeiltasten: bewegen",
      actions: "Umschalt+F10: Aktionen",
      open: "Enter: öffnen",
    },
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
    workerLimit: (max) => `Ein Cluster kann höchstens ${max} Worker haben.`,
    rate: (perSecond) => `${perSecond}/s`,
  },

  inspector: {
    close: "Inspektor schließen",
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
    gone: "Das gibt es nicht mehr.",
    everyone: "alle anderen",
  },
};
