/** The German glossary's terms for the statuses of pods and nodes. */
export const statusTerms = {
  completed: {
    name: "Completed",
    as: "",
    also: "Succeeded",
    text:
      "Ein Pod-Status: Seine Container haben mit Code 0 geendet, also erfolgreich. Endet ein Pod so, ist " +
      "er in der Phase Succeeded.",
  },
  containerCreating: {
    name: "ContainerCreating",
    text:
      "Ein Pod-Status: Der Pod hat einen Node, der noch Volumes, Netzwerk oder Images vorbereitet. Die " +
      "Events des Pods nennen den aktuellen Schritt.",
  },
  containerStatusUnknown: {
    name: "ContainerStatusUnknown",
    text:
      "Ein Pod-Status: Das Kubelet findet einen Container nicht in der Runtime. Es meldet ihn als beendet, " +
      "ohne sein Ergebnis zu kennen.",
  },
  crashLoopBackOff: {
    name: "CrashLoopBackOff",
    as: "",
    also: "crash loop|back-off",
    text:
      "Ein Pod-Status: Ein Container endet immer wieder, und das Kubelet wartet vor dem nächsten Neustart. " +
      "kubectl logs --previous zeigt die Ausgabe des letzten Laufs.",
  },
  createContainerConfigError: {
    name: "CreateContainerConfigError",
    text:
      "Ein Pod-Status: Das Kubelet kann die Konfiguration eines Containers nicht erstellen, oft weil eine " +
      "ConfigMap, ein Secret oder ein Schlüssel darin fehlt.",
  },
  deadlineExceeded: {
    name: "DeadlineExceeded",
    as: "",
    text:
      "Ein Pod-Status: Der Pod war länger aktiv, als activeDeadlineSeconds erlaubt. Deshalb hat das " +
      "Kubelet ihn gestoppt.",
  },
  errImageNeverPull: {
    name: "ErrImageNeverPull",
    text: "Ein Pod-Status: Das Image liegt nicht auf dem Node, und die Image Pull Policy Never verbietet, es zu laden.",
  },
  errImagePull: {
    name: "ErrImagePull",
    text:
      "Ein Pod-Status: Der Node konnte ein Image nicht laden. Typische Ursachen sind ein falscher Name " +
      "oder Tag, fehlende Zugangsdaten und eine unerreichbare Registry.",
  },
  error: {
    name: "Error",
    as: "",
    text: "Ein Pod-Status: Ein Container hat mit einem anderen Code als 0 geendet. Den Grund zeigen meist seine Logs.",
  },
  evicted: {
    name: "Evicted",
    as: "",
    text:
      "Ein Pod-Status: Das Kubelet hat den Pod gestoppt oder abgelehnt, weil dem Node Speicher oder " +
      "Plattenplatz fehlte oder der Pod zu viel Platz belegte.",
  },
  failed: {
    name: "Failed",
    as: "",
    text: "Eine Pod-Phase: Alle Container sind endgültig beendet, und mindestens einer war nicht erfolgreich.",
  },
  imagePullBackOff: {
    name: "ImagePullBackOff",
    text:
      "Ein Pod-Status: Ein Image ließ sich nicht laden, und das Kubelet wartet vor dem nächsten Versuch. " +
      "Die Events des Pods zeigen den Fehler.",
  },
  initStatus: {
    name: "Init:N/M",
    as: "",
    also: "Init:0/1|Init:Error|Init:CrashLoopBackOff",
    text:
      "Ein Pod-Status: N von M Init-Containern des Pods sind fertig. Init: mit einem Grund, etwa " +
      "Init:Error, meldet ein Problem eines Init-Containers.",
  },
  invalidImageName: {
    name: "InvalidImageName",
    also: "ImageInspectError",
    text:
      "Ein Pod-Status: Der Name des Images ist ungültig, etwa wegen Großbuchstaben. Bei ImageInspectError " +
      "konnte die Runtime das Image nicht abfragen.",
  },
  nodeShutdown: {
    name: "NodeShutdown",
    as: "",
    also: "Terminated",
    text:
      "Ein Pod-Status: Das Kubelet hat den Pod abgelehnt, weil sein Node herunterfährt. Pods, die es dafür " +
      "stoppt, erhalten den Grund Terminated.",
  },
  notReady: {
    name: "NotReady",
    as: "",
    also: "not ready",
    text:
      "Ein Node-Status: Der Node meldet ein Problem oder meldet sich nicht mehr. Ein Pod zeigt ihn, wenn " +
      "ein Container fertig und der Pod nicht bereit ist.",
  },
  oomKilled: {
    name: "OOMKilled",
    also: "exit code 137",
    text: "Ein Pod-Status: Der Linux-Kernel hat einen Container aus Speichermangel beendet. Sein Exit-Code ist 137.",
  },
  outOfResource: {
    name: "OutOfcpu",
    as: "",
    also: "OutOfmemory|OutOfpods",
    text:
      "Ein Pod-Status: Das Kubelet hat den Pod abgelehnt, weil seine Requests nicht auf den Node passen. " +
      "OutOfmemory und OutOfpods gelten für andere Ressourcen.",
  },
  pending: {
    name: "Pending",
    as: "",
    text:
      "Eine Pod-Phase: Der Pod existiert, aber nicht alle Container sind eingerichtet, oft weil er noch " +
      "keinen Node hat. Ein Claim ist Pending, bis er ein Volume hat.",
  },
  podInitializing: {
    name: "PodInitializing",
    text: "Ein Pod-Status: Die Init-Container sind fertig, und die Container der Anwendung werden gestartet.",
  },
  postStartHookError: {
    name: "PostStartHookError",
    text:
      "Ein Pod-Status: Der postStart-Hook, der direkt nach dem Anlegen eines Containers läuft, ist " +
      "gescheitert. Das Kubelet beendet diesen Container.",
  },
  ready: {
    name: "Ready",
    as: "",
    text:
      "Eine Condition. Ein bereiter Pod kann Anfragen bedienen, ein bereiter Node Pods ausführen. Die " +
      "Spalte READY von kubectl zählt die bereiten Container eines Pods.",
  },
  rejectedPod: {
    name: "abgelehnter Pod",
    as: "",
    also: "rejected pod|NodeAffinity|NodePorts|TaintToleration|SysctlForbidden",
    text:
      "Ein Pod, den das Kubelet seines Nodes nicht ausführt. Sein Status nennt die gescheiterte Prüfung: " +
      "NodeAffinity, NodePorts, TaintToleration oder SysctlForbidden.",
  },
  restartingAllContainers: {
    name: "RestartingAllContainers",
    as: "",
    text:
      "Ein Pod-Status: Das Ende eines Containers passte zu einer Neustart-Regel. Deshalb startet das " +
      "Kubelet alle Container des Pods an Ort und Stelle neu.",
  },
  runContainerError: {
    name: "RunContainerError",
    also: "StartError|CreateContainerError",
    text:
      "Ein Pod-Status: Die Runtime konnte einen Container nicht starten, etwa weil es seinen Befehl nicht " +
      "gibt. StartError und CreateContainerError sind ähnlich.",
  },
  running: {
    name: "Running",
    as: "",
    text:
      "Eine Pod-Phase: Der Pod hat einen Node und alle seine Container, und mindestens einer davon läuft, " +
      "startet oder startet neu.",
  },
  schedulingDisabled: {
    name: "SchedulingDisabled",
    also: "unschedulable",
    text:
      "Ein Node-Status: Der Node ist gesperrt (cordon), also weist der Scheduler ihm keine neuen Pods zu. " +
      "kubectl uncordon hebt das auf.",
  },
  schedulingGated: {
    name: "SchedulingGated",
    text: "Ein Pod-Status: Der Scheduler übergeht den Pod, bis alle Einträge seiner schedulingGates entfernt sind.",
  },
  terminating: {
    name: "Terminating",
    as: "",
    text: "Ein Pod-Status: Das Löschen des Pods wurde angefordert, aber sein Objekt existiert noch.",
  },
  unknown: {
    name: "Unknown",
    as: "",
    text:
      "Der Zustand eines Pods oder Nodes ließ sich nicht ermitteln, meist weil der Node sich nicht meldet " +
      "oder bei einem Neustart seine Container verloren hat.",
  },
} as const;
