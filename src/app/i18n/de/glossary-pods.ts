/** The German glossary's terms for pods, workloads and scheduling. */
export const podTerms = {
  affinity: {
    name: "Affinity",
    also: "Affinität|Node Affinity|Pod Affinity|Anti-Affinity",
    text:
      "Zwingende oder bevorzugte Regeln für das Scheduling eines Pods. Node Affinity wählt Nodes nach " +
      "Labels; Pod Affinity und Anti-Affinity setzen ihn zu anderen Pods oder fern von ihnen.",
  },
  autoscaler: {
    name: "HorizontalPodAutoscaler",
    as: "HorizontalPodAutoscaler|Autoscaler",
    also: "HPA|autoscaling",
    text: "Ändert die Zahl der Pods danach, wie viel sie zu tun haben, etwa nach ihrer CPU-Zeit.",
  },
  binding: {
    name: "Binding",
    as: "",
    also: "nodeName",
    text:
      "Die Zuweisung eines Pods an einen Node. Der Scheduler schickt sie an den API-Server, der den " +
      "nodeName des Pods setzt.",
  },
  blueGreen: {
    name: "Blue-Green-Deployment",
    as: "",
    also: "blue-green deployment",
    text:
      "Ein Release, bei dem die neue Version vollständig neben der alten läuft und alle Anfragen auf " +
      "einmal umgeschaltet werden, etwa über den Selector eines Service.",
  },
  canary: {
    name: "Canary",
    also: "canary release|canary deployment",
    text:
      "Ein Release, bei dem eine neue Version zuerst einen kleinen Teil der Anfragen bekommt. So trifft " +
      "ein Fehler nur wenige Nutzer.",
  },
  container: {
    name: "Container",
    text: "Ein laufendes Programm mit allem, was es braucht, getrennt von den anderen auf seiner Maschine.",
  },
  cronJob: {
    name: "CronJob",
    text: "Erzeugt Jobs nach einem wiederkehrenden Zeitplan, zum Beispiel jede Nacht.",
  },
  daemonSet: {
    name: "DaemonSet",
    also: "ds",
    text: "Führt auf jedem Node einen Pod aus, oder auf jedem Node einer Art.",
  },
  deployment: {
    name: "Deployment",
    text:
      "Führt so viele gleiche Pods aus, wie du möchtest. Sollen sie sich ändern, ersetzt es immer nur wenige auf " +
      "einmal.",
  },
  gracePeriod: {
    name: "Termination Grace Period",
    also: "terminationGracePeriodSeconds|graceful shutdown",
    text: "Die Frist, in der sich die Container eines Pods selbst beenden können.",
  },
  image: {
    name: "Image",
    also: "container image",
    text:
      "Das Paket, aus dem Container gestartet werden: ein Programm und alles, was es braucht. Images liegen in " +
      "Registries.",
  },
  imagePullPolicy: {
    name: "Image Pull Policy",
    as: "",
    also: "imagePullPolicy|IfNotPresent",
    text:
      "Legt fest, wann ein Node für das Image eines Containers die Registry anfragt: Always, IfNotPresent " +
      "oder Never.",
  },
  initContainer: {
    name: "Init-Container",
    also: "init container",
    text: "Ein Container, der einen Pod vorbereitet, etwa Dateien lädt, und dann endet.",
  },
  job: {
    name: "Job",
    text: "Führt Pods aus, bis eine Arbeit erledigt ist, zum Beispiel ein Bericht oder ein Backup.",
  },
  livenessProbe: {
    name: "Liveness Probe",
    as: "",
    also: "livenessProbe",
    text: "Eine regelmäßige Prüfung, ob ein Container noch arbeitet. Sie erkennt eine Anwendung, die hängt.",
  },
  nodeSelector: {
    name: "nodeSelector",
    also: "node selector",
    text: "Ein Feld eines Pods, das ihn auf Nodes mit bestimmten Labels beschränkt.",
  },
  oomKill: {
    name: "OOM-Kill",
    also: "OOM kill|out of memory",
    text: "Der Linux-Kernel beendet einen Prozess, weil seinem Container oder Node der Speicher ausgeht.",
  },
  phase: {
    name: "Pod-Phase",
    as: "",
    also: "pod phase|Pod-Status|Lebenszyklus",
    text:
      "Fasst den Lebenszyklus eines Pods zusammen: Pending, Running, Succeeded, Failed oder Unknown. Die " +
      "Spalte STATUS von kubectl zeigt oft einen genaueren Grund.",
  },
  pod: {
    name: "Pod",
    text:
      "Das Kleinste, was Kubernetes ausführt: ein Container oder mehrere, immer zusammen auf einem Node, mit einer " +
      "Adresse im Netz.",
  },
  podDisruptionBudget: {
    name: "PodDisruptionBudget",
    also: "PDB",
    text: "Sagt, wie viele Pods verfügbar bleiben müssen, während Nodes geleert werden.",
  },
  preemption: {
    name: "Preemption",
    also: "Verdrängung",
    text:
      "Der Scheduler entfernt Pods mit niedrigerer Priorität von einem Node, um Platz für einen Pod zu " +
      "schaffen, der sonst nirgends passt.",
  },
  preStop: {
    name: "preStop-Hook",
    also: "preStop hook",
    text: "Ein Befehl, eine Anfrage oder eine Pause, die das Kubelet vor dem Stoppen eines Containers ausführt.",
  },
  priorityClass: {
    name: "PriorityClass",
    also: "priority",
    text: "Gibt einer Priorität einen Namen. Ein Pod, der sie nennt, bekommt diese Zahl; höher heißt wichtiger.",
  },
  probe: {
    name: "Probe",
    also: "health check",
    text:
      "Eine Prüfung, die das Kubelet wiederholt. Scheitert eine Readiness Probe, bekommt der Pod keine neuen " +
      "Verbindungen von Services; scheitert eine Liveness Probe, startet der Container neu.",
  },
  qosClass: {
    name: "QoS-Klasse",
    as: "QoS-Klasse|QoS-Klassen",
    also: "QoS class|quality of service|Guaranteed|Burstable|BestEffort",
    text:
      "Die Dienstgüte eines Pods: Guaranteed, wenn Requests und Limits für CPU und Speicher gleich sind, " +
      "BestEffort ohne beides, sonst Burstable.",
  },
  readinessProbe: {
    name: "Readiness Probe",
    as: "",
    also: "readinessProbe",
    text:
      "Eine regelmäßige Prüfung, ob ein Container Anfragen bedienen kann. Ihr Ergebnis bestimmt, ob der " +
      "Pod bereit ist.",
  },
  replica: {
    name: "Replica",
    text: "Einer von mehreren gleichen Pods mit demselben Programm. Fällt einer aus, laufen die anderen weiter.",
  },
  replicaSet: {
    name: "ReplicaSet",
    also: "rs",
    text: "Hält eine Anzahl gleicher Pods am Laufen. Ein Deployment hat eines für jede Version seiner Pods.",
  },
  requests: {
    name: "Requests und Limits",
    as: "Requests und Limits",
    also: "requests and limits|resource limit",
    text:
      "Was ein Container anfordert, und was er höchstens benutzen darf. Der Scheduler rechnet mit den Requests; wer " +
      "mehr Speicher benutzt als sein Limit, wird beendet.",
  },
  restartPolicy: {
    name: "Restart Policy",
    as: "",
    also: "restartPolicy",
    text:
      "Legt fest, ob das Kubelet die Container eines Pods nach ihrem Ende neu startet: Always, OnFailure " +
      "oder Never.",
  },
  rollback: {
    name: "Rollback",
    as: "",
    also: "undo|roll back",
    text: "Setzt einen Workload auf die Pod-Vorlage einer früheren Revision zurück, mit kubectl rollout undo.",
  },
  rollingUpdate: {
    name: "Rolling Update",
    as: "Rolling Update|Rollout",
    also: "maxSurge|maxUnavailable",
    text: "Neue Pods lösen die alten ab, immer nur wenige auf einmal. So sind die ganze Zeit genug bereit.",
  },
  containerLogs: {
    name: "Container-Logs",
    as: "",
    also: "container logs|Logs|Pod-Logs|Logs sehen|Logs lesen|Logs anzeigen|kubectl logs",
    text: "Die Ausgabe des Programms in einem Container. Lies sie mit kubectl logs, oder wähle den Pod und dann Logs.",
  },
  sidecar: {
    name: "Sidecar",
    text: "Ein Container, der die Anwendung im selben Pod unterstützt, etwa ihre Logs weiterleitet.",
  },
  sigterm: {
    name: "SIGTERM",
    also: "SIGKILL",
    text:
      "Das Signal, das einen Prozess auffordert, sich zu beenden. Anders als SIGKILL kann er es behandeln " +
      "oder ignorieren.",
  },
  startupProbe: {
    name: "Startup Probe",
    as: "",
    also: "startupProbe",
    text:
      "Eine Prüfung, ob die Anwendung in einem Container fertig gestartet ist. Sie ist für Anwendungen " +
      "gedacht, die langsam starten.",
  },
  statefulSet: {
    name: "StatefulSet",
    also: "sts",
    text: "Führt Pods aus, die nicht gleich sind: Jeder behält Namen und Speicher, auch wenn er ersetzt wird.",
  },
  tag: {
    name: "Image-Tag",
    as: "",
    also: "image tag|digest|latest",
    text:
      "Der Teil eines Image-Namens nach dem Doppelpunkt, etwa 1.27 in nginx:1.27. Ein Tag kann später auf " +
      "ein anderes Image zeigen, ein Digest nicht.",
  },
  taint: {
    name: "Taint",
    also: "NoSchedule|NoExecute",
    text: "Ein Kennzeichen an einem Node, das Pods fernhält. Nur solche, die es tolerieren, kommen dorthin.",
  },
  template: {
    name: "Pod-Vorlage",
    as: "",
    also: "pod template|Template",
    text: "Der Teil eines Workloads, der die Pods beschreibt, die er erzeugt.",
  },
  throttling: {
    name: "CPU-Drosselung",
    as: "",
    also: "CPU throttling",
    text: "Der Linux-Kernel hält einen Container kurz an, sobald er seinen Anteil an CPU-Zeit verbraucht hat.",
  },
  toleration: {
    name: "Toleration",
    also: "tolerationSeconds",
    text:
      "Lässt einen Pod trotz eines Taints auf einem Node sein, für immer oder für eine Zeit. So bleiben Pods 5 " +
      "Minuten auf einem Node, der schweigt.",
  },
  topologySpread: {
    name: "Topology Spread Constraint",
    as: "",
    also: "topologySpreadConstraints",
    text: "Eine Regel für das Scheduling, die eine Gruppe von Pods gleichmäßig auf Nodes oder Zonen verteilt.",
  },
  workload: {
    name: "Workload",
    text: "Ein Programm, das auf dem Cluster läuft, in einem Pod oder vielen, etwa ein Deployment oder ein Job.",
  },
} as const;
