/** The German glossary. */
import type { Glossary } from "../en/glossary";

export const glossary: Glossary = {
  apiServer: {
    name: "API-Server",
    as: "API-Server|kube-apiserver",
    says: "Der Eingang zur Control Plane. Nutzer und Komponenten lesen und ändern den Cluster nur durch ihn.",
  },
  authentication: {
    name: "Authentifizierung",
    says: "Der API-Server prüft, von wem eine Anfrage kommt, anhand eines Zertifikats oder Tokens.",
  },
  authorization: {
    name: "Autorisierung",
    says: "Der API-Server prüft, ob der Absender einer Anfrage das darf. Roles legen fest, wer was darf.",
  },
  autoscaler: {
    name: "HorizontalPodAutoscaler",
    as: "HorizontalPodAutoscaler|Autoscaler",
    says: "Ändert die Zahl der Pods danach, wie viel sie zu tun haben, etwa nach ihrer CPU-Zeit.",
  },
  believed: {
    name: "gemeldet",
    as: "gemeldet|geglaubt|glaubt",
    says:
      "Was die Control Plane zuletzt gehört hat. Das kann veraltet sein: Eine Maschine ohne Strom sagt nicht, dass " +
      "sie aus ist.",
  },
  claim: {
    name: "PersistentVolumeClaim",
    as: "PersistentVolumeClaim|Claim",
    says:
      "Die Bitte um Speicher einer Größe und Klasse. Ein Pod, der den Claim nennt, bekommt das Volume, das " +
      "dahinter steht.",
  },
  cloud: {
    name: "Cloud",
    as: "",
    says: "Der Anbieter außerhalb des Clusters, der Maschinen, Platten und Load Balancer bereitstellt.",
  },
  cloudController: {
    name: "Cloud-Controller",
    as: "Cloud-Controller|cloud-controller-manager",
    says:
      "Verbindet den Cluster mit der API seiner Cloud. Er bestellt dort Load Balancer und merkt, wenn die Cloud " +
      "eine Maschine nicht mehr hat.",
  },
  clusterIp: {
    name: "ClusterIP",
    as: "ClusterIP|Cluster-IP",
    says: "Der Standardtyp eines Service. Er gibt dem Service eine virtuelle IP-Adresse, seine Cluster-IP.",
  },
  commit: {
    name: "Commit",
    says: "Was in etcd geschrieben wird, gilt erst, wenn die Mehrheit der Mitglieder es auf der Festplatte hat.",
  },
  condition: {
    name: "Condition",
    says:
      "Ein Teil dessen, was über ein Objekt aufgezeichnet ist: True, False oder Unknown, und warum. „Ready“ an " +
      "einem Node ist eine.",
  },
  configMap: {
    name: "ConfigMap",
    says: "Einstellungen, die nicht im Image stehen. Pods lesen sie als Umgebungsvariablen oder als Dateien.",
  },
  container: {
    name: "Container",
    says: "Ein laufendes Programm mit allem, was es braucht, getrennt von den anderen auf seiner Maschine.",
  },
  containerd: {
    name: "containerd",
    says: "Die Container-Runtime eines Nodes. Sie lädt Images und führt Container aus, wie das Kubelet es sagt.",
  },
  controller: {
    name: "Controller",
    as: "Controller|Controllern",
    says: "Eine Schleife ohne Ende: Sie vergleicht, was sein soll, mit dem, was ist, und gleicht es an.",
  },
  controllerManager: {
    name: "Controller-Manager",
    as: "Controller-Manager|kube-controller-manager",
    says: "Führt die Controller aus: Jeder vergleicht, was gewünscht ist, mit dem, was ist, und gleicht es an.",
  },
  controlPlane: {
    name: "Control Plane",
    says:
      "Was für den ganzen Cluster entscheidet: API-Server, Scheduler, Controller und etcd. Sie läuft auf den " +
      "Mastern.",
  },
  cordon: {
    name: "cordon",
    says: "Sperrt einen Node für neue Pods. Die, die er hat, bleiben.",
  },
  coreDns: {
    name: "CoreDNS",
    as: "CoreDNS|coredns",
    says: "Der DNS-Server des Clusters. Durch ihn finden Pods einen Service mit seinem Namen.",
  },
  csi: {
    name: "CSI",
    says:
      "Container Storage Interface: der Standard, mit dem Kubernetes jedes Speichersystem um Volumes bittet und " +
      "sie an Nodes hängen lässt.",
  },
  daemonSet: {
    name: "DaemonSet",
    says: "Führt auf jedem Node einen Pod aus, oder auf jedem Node einer Art.",
  },
  deployment: {
    name: "Deployment",
    says:
      "Führt so viele gleiche Pods aus, wie du möchtest. Sollen sie sich ändern, ersetzt es immer nur wenige auf " +
      "einmal.",
  },
  desired: {
    name: "gewünschter Zustand",
    as: "gewünschter Zustand|gewünschten Zustand|gewünscht",
    says: "Worum Nutzer gebeten haben, etwa drei Pods. Controller ändern den Cluster, bis es so ist.",
  },
  drain: {
    name: "drain",
    says:
      "Leert einen Node, bevor an ihm gearbeitet wird: Neue Pods kommen nicht mehr hin, und seine Pods werden " +
      "entfernt, bis auf die von DaemonSets.",
  },
  endpoint: {
    name: "Endpoint",
    as: "Endpoint|EndpointSlice",
    says: "Adresse und Port eines Pods hinter einem Service. Die Listen davon heißen EndpointSlices.",
  },
  etcd: {
    name: "etcd",
    says:
      "Die Datenbank, in der alles über den Cluster steht. Auf jedem Master läuft ein Mitglied mit einer " +
      "vollständigen Kopie.",
  },
  event: {
    name: "Event",
    says: "Eine kurze Meldung, was mit einem Objekt geschah, etwa ein gescheiterter Start. Sie bleibt eine Stunde.",
  },
  eviction: {
    name: "Räumung",
    as: "Räumung|Eviction",
    says:
      "Ein Pod wird von seinem Node entfernt (eviction). Achtet ein Controller auf die Zahl der Pods, entsteht " +
      "anderswo ein neuer.",
  },
  finalizer: {
    name: "Finalizer",
    says: "Ein Eintrag in den Metadaten eines Objekts. Er nennt, was ein Controller beim Löschen aufräumen muss.",
  },
  follower: {
    name: "Follower",
    says:
      "Ein Mitglied von etcd, das nicht führt. Es übernimmt, was der Leader schickt, und stimmt ab, wenn der " +
      "Leader schweigt.",
  },
  gateway: {
    name: "Gateway",
    says:
      "Wo Anfragen von außen hereinkommen. Seine Routen sagen, zu welchen Services sie gehen; ein Controller setzt " +
      "das um.",
  },
  gracePeriod: {
    name: "Termination Grace Period",
    says: "Die Frist, in der sich die Container eines Pods selbst beenden können.",
  },
  headless: {
    name: "Headless Service",
    as: "Headless Service|headless",
    says: "Ein Service, dessen clusterIP None ist: Er hat keine virtuelle IP-Adresse. StatefulSets verwenden einen.",
  },
  heartbeat: {
    name: "Heartbeat",
    as: "Heartbeat|Lebenszeichen",
    says:
      "Das Lebenszeichen eines Nodes: Sein Kubelet erneuert normalerweise alle 10 " +
      "Sekunden einen Lease. Nach 50 Sekunden Schweigen gilt der Node als NotReady.",
  },
  image: {
    name: "Image",
    says:
      "Das Paket, aus dem Container gestartet werden: ein Programm und alles, was es braucht. Images liegen in " +
      "Registries.",
  },
  ingress: {
    name: "Ingress",
    says: "Regeln, die HTTP-Anfragen von außen zu Services leiten. Ein Ingress-Controller setzt sie um.",
  },
  initContainer: {
    name: "Init-Container",
    says: "Ein Container, der einen Pod vorbereitet, etwa Dateien lädt, und dann endet.",
  },
  job: {
    name: "Job",
    says: "Führt Pods aus, bis eine Arbeit erledigt ist, zum Beispiel ein Bericht oder ein Backup.",
  },
  kubectl: {
    name: "kubectl",
    as: "",
    says: "Das Programm für Kubernetes im Terminal. Was du tippst, wird zu einer Anfrage an einen API-Server.",
  },
  kubelet: {
    name: "Kubelet",
    as: "Kubelet|kubelet",
    says: "Der Agent auf jedem Node. Er hält die Container seiner Pods am Laufen und meldet, wie es ihnen geht.",
  },
  kubeProxy: {
    name: "kube-proxy",
    says: "Hält die Netzwerkregeln eines Nodes aktuell. So erreichen Anfragen an einen Service einen seiner Pods.",
  },
  label: {
    name: "Label",
    says:
      "Ein Schlüssel mit einem Wert an einem Objekt, etwa app=web. An Labels erkennen Services und Controller ihre " +
      "Pods.",
  },
  leader: {
    name: "Leader",
    says:
      "Wer handelt, während die anderen bereitstehen. Die Mitglieder von etcd wählen ihren; bei Schedulern und " +
      "Controllern ist es, wer den Lease hat.",
  },
  learner: {
    name: "Learner",
    says: "Ein neues Mitglied von etcd, das die Daten kopiert, aber erst nach seiner Beförderung abstimmt.",
  },
  lease: {
    name: "Lease",
    says:
      "Ein Eintrag, der abläuft, wenn sein Besitzer ihn nicht erneuert. So zeigen Nodes, dass sie leben, und " +
      "Scheduler und Controller, dass sie führen.",
  },
  loadBalancer: {
    name: "Load Balancer",
    says: "Eine Adresse für mehrere Server, etwa die API-Server: Anfragen gehen an die, die antworten.",
  },
  manifest: {
    name: "Manifest",
    as: "Manifest|Manifeste",
    says: "Eine YAML- oder JSON-Datei, die den gewünschten Zustand von Objekten beschreibt.",
  },
  master: {
    name: "Master",
    as: "Master|Mastern",
    says: "Eine Maschine der Control Plane. In der Dokumentation von Kubernetes heißt sie Control Plane Node.",
  },
  metricsServer: {
    name: "metrics-server",
    says: "Sammelt, wie viel CPU und Speicher Pods und Nodes benutzen, für Autoscaler und für kubectl top.",
  },
  namespace: {
    name: "Namespace",
    says: "Ein Teil des Clusters mit eigenen Namen, Rechten und Quotas. Zwei Teams können beide ein „web“ haben.",
  },
  networkPolicy: {
    name: "NetworkPolicy",
    as: "NetworkPolicy|NetworkPolicies",
    says: "Sagt, welche Verbindungen Pods haben dürfen. Solange keine einen Pod betrifft, kann ihn alles erreichen.",
  },
  node: {
    name: "Node",
    says: "Eine echte oder virtuelle Maschine des Clusters, auf der Pods laufen können. Master und Worker sind Nodes.",
  },
  nodePort: {
    name: "NodePort",
    as: "NodePort|Node-Port",
    says: "Ein Service-Typ, der auch über einen Port jedes Nodes erreichbar ist, standardmäßig 30000 bis 32767.",
  },
  oomKill: {
    name: "OOM-Kill",
    says: "Der Linux-Kernel beendet einen Prozess, weil seinem Container oder Node der Speicher ausgeht.",
  },
  owner: {
    name: "Besitzer",
    says: "Das Objekt, zu dem ein anderes gehört (Owner). Ein Deployment besitzt ReplicaSets, und diese ihre Pods.",
  },
  pod: {
    name: "Pod",
    says:
      "Das Kleinste, was Kubernetes ausführt: ein Container oder mehrere, immer zusammen auf einem Node, mit einer " +
      "Adresse im Netz.",
  },
  podDisruptionBudget: {
    name: "PodDisruptionBudget",
    says: "Sagt, wie viele Pods verfügbar bleiben müssen, während Nodes geleert werden.",
  },
  portForward: {
    name: "port-forward",
    says: "Ein kubectl-Befehl, der einen Port deines Rechners mit einem Pod verbindet, solange er läuft.",
  },
  preStop: {
    name: "preStop-Hook",
    says: "Ein Befehl, eine Anfrage oder eine Pause, die das Kubelet vor dem Stoppen eines Containers ausführt.",
  },
  probe: {
    name: "Probe",
    says:
      "Eine Prüfung, die das Kubelet wiederholt. Scheitert eine Readiness Probe, bekommt der Pod keine Anfragen von " +
      "Services; scheitert eine Liveness Probe, startet der Container neu.",
  },
  quorum: {
    name: "Quorum",
    as: "Mehrheit|Quorum",
    says: "Mehr als die Hälfte der Mitglieder von etcd. Ohne so viele kann nichts geschrieben werden.",
  },
  registry: {
    name: "Registry",
    says: "Ein Server für Images. Entwickler laden sie hoch (Push), Nodes laden sie herunter (Pull).",
  },
  replica: {
    name: "Replica",
    says: "Einer von mehreren gleichen Pods mit demselben Programm. Fällt einer aus, laufen die anderen weiter.",
  },
  replicaSet: {
    name: "ReplicaSet",
    says: "Hält eine Anzahl gleicher Pods am Laufen. Ein Deployment hat eines für jede Version seiner Pods.",
  },
  requests: {
    name: "Requests und Limits",
    as: "Requests und Limits",
    says:
      "Was ein Container anfordert, und was er höchstens benutzen darf. Der Scheduler rechnet mit den Requests; wer " +
      "mehr Speicher benutzt als sein Limit, wird beendet.",
  },
  resourceQuota: {
    name: "ResourceQuota",
    as: "ResourceQuota|Quota",
    says: "Begrenzt, was alle Objekte eines Namespace zusammen benutzen: etwa Pods, CPU oder Speicher.",
  },
  revision: {
    name: "Revision",
    as: "Revision|Revisionen|Rev",
    says: "Die Nummer einer Änderung. etcd zählt so alles Geschriebene, und ein Deployment die Versionen seiner Pods.",
  },
  role: {
    name: "Role",
    says: "Eine Liste, was mit welchen Objekten eines Namespace getan werden darf. Ein RoleBinding gibt sie jemandem.",
  },
  rollingUpdate: {
    name: "Rolling Update",
    as: "Rolling Update|Rollout",
    says: "Neue Pods lösen die alten ab, immer nur wenige auf einmal. So sind die ganze Zeit genug bereit.",
  },
  scheduler: {
    name: "Scheduler",
    as: "Scheduler|Schedulern|kube-scheduler",
    says: "Wählt für jeden neuen Pod einen Node: einen, der Platz für ihn hat und gegen den nichts spricht.",
  },
  secret: {
    name: "Secret",
    says: "Bewahrt ein kleines Geheimnis für Pods auf, etwa ein Passwort. In etcd liegt es zunächst unverschlüsselt.",
  },
  selector: {
    name: "Selector",
    says:
      "Sagt, welche Labels ein Objekt haben muss, um gemeint zu sein. So wählt ein Service die Pods aus, denen er " +
      "Anfragen schickt.",
  },
  service: {
    name: "Service",
    says: "Eine Adresse, die bleibt, für Pods, die kommen und gehen. Eine Anfrage an sie geht an einen bereiten Pod.",
  },
  serviceAccount: {
    name: "ServiceAccount",
    says: "Wer ein Programm in einem Pod ist, wenn es den API-Server um etwas bittet.",
  },
  sidecar: {
    name: "Sidecar",
    says: "Ein Container, der die Anwendung im selben Pod unterstützt, etwa ihre Logs weiterleitet.",
  },
  standby: {
    name: "Standby",
    says:
      "Läuft, tut aber nichts, bis der Leader schweigt: Nur ein Scheduler handelt zur selben Zeit. So kommt keiner " +
      "dem anderen in die Quere.",
  },
  statefulSet: {
    name: "StatefulSet",
    says: "Führt Pods aus, die nicht gleich sind: Jeder behält Namen und Speicher, auch wenn er ersetzt wird.",
  },
  staticPod: {
    name: "Statischer Pod",
    as: "statischer Pod|statische Pod|statischen Pod",
    says:
      "Ein Pod, den ein Kubelet ausführt, weil eine Datei auf seiner Festplatte das sagt. So startet die Control " +
      "Plane selbst.",
  },
  storageClass: {
    name: "StorageClass",
    as: "StorageClass|StorageClasses",
    says: "Eine Art von Speicher, und wer Volumes dieser Art macht, wenn ein Claim darum bittet.",
  },
  taint: {
    name: "Taint",
    says: "Ein Kennzeichen an einem Node, das Pods fernhält. Nur solche, die es tolerieren, kommen dorthin.",
  },
  targetPort: {
    name: "targetPort",
    says: "Der Port eines Pods, an den ein Service weiterleitet: eine Zahl oder der Name eines Container-Ports.",
  },
  term: {
    name: "Term",
    says: "Die Nummer einer Wahl in etcd. Wer noch für eine ältere spricht, führt nicht mehr.",
  },
  toleration: {
    name: "Toleration",
    says:
      "Lässt einen Pod trotz eines Taints auf einem Node sein, für immer oder für eine Zeit. So bleiben Pods 5 " +
      "Minuten auf einem Node, der schweigt.",
  },
  volume: {
    name: "Volume",
    as: "Volume|PersistentVolume",
    says:
      "Ein Ordner für die Container eines Pods. Ein PersistentVolume liegt auf eigenem Speicher, etwa einer Disk " +
      "der Cloud.",
  },
  watch: {
    name: "Watch",
    says: "Eine Anfrage, die offen bleibt: Der API-Server meldet jede Änderung sofort, und niemand muss nachfragen.",
  },
  worker: {
    name: "Worker",
    as: "Worker|Workern",
    says: "Ein Node für deine Pods. Auch Master sind Nodes, aber ein Taint hält deine Pods von ihnen fern.",
  },
  workload: {
    name: "Workload",
    says: "Ein Programm, das auf dem Cluster läuft, in einem Pod oder vielen, etwa ein Deployment oder ein Job.",
  },
};
