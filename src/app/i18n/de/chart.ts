import type { ChartMessages } from "../en/chart";
import { plural } from "./plural";

export const chart: ChartMessages = {
  label: (name, release) =>
    `Die Werte, ein Template und sein Ergebnis, vom Chart ${name} für das Release ${release}`,
  none: "Es wurde noch kein Chart gerendert. Führe helm template, helm install oder helm upgrade aus.",
  forgotten: "Das Chart dieses Helm-Befehls ist nicht mehr gespeichert.",
  unknownTemplate: (name, template) => `Das Chart ${name} hat kein Template ${template}.`,
  kept: (release) => `übernommen von ${release}`,
  result: "Ergebnis",
  error: "Fehler",
  empty: "leer",
  lines: (count) => plural(count, "Zeile", "Zeilen"),
  more: (count) => plural(count, "weiterer", "weitere"),
  unused: "ungenutzt",
  readIn: (template) => `in ${template}`,
  spoken: {
    overridden: "überschrieben",
    failed: "enthält den Fehler",
    readAt: (line) => `gelesen in Zeile ${line}`,
    line: (line) => `Zeile ${line}:`,
    from: (line) => `Aus Zeile ${line}:`,
  },
};
