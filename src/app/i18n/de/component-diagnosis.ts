/** German messages for why a control plane component does not run, or cannot work. */
import type { ComponentDiagnosis } from "../../../scene/model/problems";
import { baseName } from "../../../shared/text/path";

const quoted = (error: string): string => (error ? `: „${error}“.` : ".");

function causeText(values: ComponentDiagnosis): string {
  const { name, host } = values;
  switch (values.cause) {
    case "exits":
      return `${name} endet mit Exit-Code ${values.code}${quoted(values.error)}`;
    case "disabled":
      return `Die Unit ${name} ist deaktiviert und startete nicht. Führe systemctl enable --now ${name} aus.`;
    case "unmounted":
      return (
        `${name} endet${quoted(values.error)} ` +
        `Die Datei liegt auf ${host}, aber nicht im Container. Binde sie mit einem hostPath-Volume ein.`
      );
    case "cannot-start":
      return `Das Kubelet kann ${name} nicht starten${quoted(values.error)}`;
    case "invalid-manifest":
      return `Das Kubelet kann das Manifest von ${name} nicht lesen${quoted(values.error)}`;
    case "no-manifest":
      return (
        `Das Kubelet findet in ${values.directory} kein Manifest von ${name}.` +
        (values.foundAt ? ` Verschiebe ${values.foundAt} dorthin.` : "")
      );
    case "duplicate-manifest":
      return (
        `${baseName(values.duplicate)} definiert denselben Pod, und das Kubelet verwendet stattdessen diese Datei. ` +
        `Verschiebe ${values.duplicate} aus dem Verzeichnis.`
      );
    case "wrong-etcd":
      return `${name} erreicht etcd nicht${quoted(values.error)}`;
    case "wrong-server":
      return (
        `Die Kubeconfig von ${name} nennt ${values.server}, aber dort ist kein API-Server${quoted(values.error)} ` +
        "Die Datei wird nur beim Start des Containers gelesen."
      );
  }
}

export function componentDiagnosis(values: ComponentDiagnosis): string {
  const { file, cause } = values;
  if (file === undefined || cause === "duplicate-manifest") return causeText(values);
  return `${causeText(values)} Prüfe ${file.line ? `Zeile ${file.line} von ` : ""}${file.path}.`;
}
