/** English messages for the mistakes that a lab's test finds in the student's objects. */
import type { Finding } from "../../../shared/contracts/lab-findings";

export function findingText(finding: Finding): string {
  switch (finding.type) {
    case "no-parentheses":
      return (
        `The container ${finding.container} gets the literal text ${finding.text} as an argument. ` +
        `Kubernetes replaces only the form $(${finding.variable}).`
      );
    case "undefined-variable":
      return (
        `The container ${finding.container} gets the literal text ${finding.text} as an argument, ` +
        `because its env defines no variable ${finding.variable}.`
      );
    case "provided-selector":
      return (
        `The provided Service ${finding.service} selects ${finding.labels}. ` +
        "Check the labels in your pod template."
      );
    case "command":
      return (
        `The container cannot run "${finding.program}" as a program. ` +
        "The field command replaces the image's program, whereas args only sets its arguments."
      );
    case "unknown-class":
      return (
        `The claim ${finding.claim} names the StorageClass "${finding.name}", which does not exist. ` +
        `The cluster has ${finding.classes.join(", ") || "none"}.`
      );
    case "attached":
      return (
        `The pod ${finding.waiting} waits for the claim ${finding.claim}, whose volume is attached ` +
        `to ${finding.node} for the pod ${finding.pod}. ReadWriteOnce allows only one node.`
      );
    case "mounted":
      return `The container ${finding.container} mounts the ${finding.kind} ${finding.name} at ${finding.path}.`;
    case "unmounted":
      return `No container of the pod ${finding.pod} has the ${finding.kind} ${finding.name} in its volumeMounts.`;
    case "empty-claim":
      return (
        `The container ${finding.container} mounts the PersistentVolumeClaim ${finding.name} ` +
        `at ${finding.path}, and nothing is saved there.`
      );
    case "host-path":
      return (
        `The volume ${finding.volume} is a hostPath: a directory of the pod's current node, ${finding.node}. ` +
        "Its content does not move between nodes."
      );
    case "last-log-line":
      return `The log of the container ${finding.container} ends with: ${finding.text}`;
    case "other-subject":
      return `The ${finding.binding} names the ${finding.subject}, not the ServiceAccount ${finding.account}.`;
    case "missing-role":
      return `The ${finding.binding} names the ${finding.role}, which does not exist.`;
  }
}
