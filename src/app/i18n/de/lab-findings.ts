import type { Finding } from "../../../shared/contracts/lab-findings";

export function findingText(finding: Finding): string {
  switch (finding.type) {
    case "no-parentheses":
      return (
        `Der Container ${finding.container} erhält als Argument wörtlich ${finding.text}. ` +
        `Kubernetes ersetzt nur die Form $(${finding.variable}).`
      );
    case "undefined-variable":
      return (
        `Der Container ${finding.container} erhält als Argument wörtlich ${finding.text}, ` +
        `weil sein env keine Variable ${finding.variable} definiert.`
      );
    case "provided-selector":
      return (
        `Der vorgegebene Service ${finding.service} wählt ${finding.labels}. ` +
        "Prüfe die Labels in deinem Pod-Template."
      );
    case "command":
      return (
        `Der Container kann „${finding.program}“ nicht als Programm ausführen. ` +
        "Das Feld command ersetzt das Programm des Images, args dagegen setzt nur dessen Argumente."
      );
    case "unknown-class":
      return (
        `Der Claim ${finding.claim} nennt die StorageClass „${finding.name}“, die es nicht gibt. ` +
        `Der Cluster hat ${finding.classes.join(", ") || "keine"}.`
      );
    case "attached":
      return (
        `Der Pod ${finding.waiting} wartet auf den Claim ${finding.claim}, dessen Volume ` +
        `für den Pod ${finding.pod} an ${finding.node} angehängt ist. ReadWriteOnce erlaubt nur einen Node.`
      );
    case "mounted":
      return `Der Container ${finding.container} hängt die ${finding.kind} ${finding.name} unter ${finding.path} ein.`;
    case "unmounted":
      return `Kein Container des Pods ${finding.pod} hat ${finding.kind} ${finding.name} in seinen volumeMounts.`;
    case "empty-claim":
      return (
        `Der Container ${finding.container} hängt den PersistentVolumeClaim ${finding.name} ` +
        `unter ${finding.path} ein, und dort ist nichts gespeichert.`
      );
    case "host-path":
      return (
        `Das Volume ${finding.volume} ist ein hostPath: ein Verzeichnis des aktuellen Nodes, ${finding.node}. ` +
        "Sein Inhalt wandert nicht zwischen Nodes."
      );
    case "last-log-line":
      return `Das Log des Containers ${finding.container} endet mit: ${finding.text}`;
    case "other-subject":
      return `Das ${finding.binding} nennt ${finding.subject}, nicht den ServiceAccount ${finding.account}.`;
    case "missing-role":
      return `Das ${finding.binding} nennt die ${finding.role}, die es nicht gibt.`;
  }
}
