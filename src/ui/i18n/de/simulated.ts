/** What is simulated, in German: as many points as in English, in the same order. */
import { UNHEEDED_NAMES } from "../../../shared/unheeded";
import { KINDS } from "../kinds";
import type { Words } from "../text";

export const simulated: Words["simulated"] = {
  tab: "Was simuliert ist",
  intro:
    "Kubarium verhält sich wie Kubernetes v1.36. Nichts auf der Bühne folgt einem Drehbuch: Jede Komponente ist " +
    "ein eigener Prozess auf einer simulierten Maschine, weiß nur, was sie über ein simuliertes Netzwerk " +
    "erreicht, und folgt den Regeln und Zahlen der echten.",
  real: {
    title: "Wie in einem echten Cluster",
    items: [
      "etcd: Raft mit Pre-Vote, Check-Quorum, Snapshots und Read-Index; Revisionen, Transaktionen, Watches, " +
        "Leases, Compaction; dauerhaft erst nach fsync; Snapshots, die auf den Festplatten der Master " +
        "wiederhergestellt werden.",
      "kube-apiserver: Authentifizierung, Autorisierung mit RBAC und für Nodes, Priority and Fairness, " +
        "Admission mit den Pod Security Standards, Standardwerte, " +
        "Validierung, Konflikte, Watches ab einer Revision, geordnetes Löschen, " +
        "Finalizer, Owner References.",
      "Controller: Deployment, ReplicaSet, StatefulSet, DaemonSet, Job, CronJob, TTL nach dem Ende, " +
        "ReplicationController, Endpoints, EndpointSlice samt Mirroring, " +
        "Namespace, Garbage Collector, ServiceAccount und " +
        "Token, Node Lifecycle, Taint Eviction, Node IPAM, Pod Garbage Collector, Disruption Budgets, " +
        "Aggregation von ClusterRoles, Signieren von Zertifikatsanfragen, " +
        "HorizontalPodAutoscaler nach dem wirklichen Verbrauch der Pods; " +
        "Volumes: binden, schützen, anhängen, vergrößern, zurücknehmen.",
      "kube-scheduler: Warteschlange, Filter, Bewertung mit den Gewichten des Originals, Preemption; " +
        "cloud-controller-manager: Nodes, Load Balancer, Routen.",
      "kubelet, containerd und kube-proxy: Probes, Neustarts mit Back-off, Laden von Images, geordnetes Beenden, " +
        "statische Pods, Paketregeln auf jedem Node zu seiner eigenen Zeit; Cluster-DNS; Anfragen von Nutzern, " +
        "die wirklich bis zu einem Pod reisen.",
      "Controller für Ingresses und für die Gateway API, sobald sie installiert sind: Programme in Pods, die die API " +
        "mit eigenen Rechten beobachten und Anfragen an Pods weitergeben, mit TLS aus Secrets.",
      "NetworkPolicies: Die Firewall jedes Nodes verwirft, was sie nicht herein- oder hinauslassen, nach der Adresse " +
        "des Pods hinter einem Service; der Absender wartet, bis er aufgibt.",
      "Dateien und Umgebung von Containern: Volumes der Arten emptyDir, hostPath, ConfigMap, Secret, projected und " +
        "Downward API, Tokens, Besitzer und Rechte, Variablen von Services; was fehlt, hält einen Pod auf, was sich " +
        "ändert, sieht er erst später.",
      `Objekte dieser und eigener Arten: ${KINDS.join(", ")}.`,
    ],
  },
  different: {
    title: "Anders, mit Absicht",
    items: [
      "Der cloud-controller-manager läuft als statischer Pod; Clouds installieren ihn als DaemonSet.",
      "kube-proxy schreibt in jedem seiner Modi die Regeln von iptables.",
      "metrics-server ist von Anfang an da. Was die Control Plane selbst an CPU und Speicher braucht, ist eine " +
        "feste Zahl.",
      "APIServices reichen Anfragen weiter, aber keine Watches; einer mit einem Ersatz dahinter ist nicht " +
        "verfügbar. Namespaces warten auf einen solchen nicht, und kubectl beklagt ihn hier nicht. Die eigenen " +
        "Arten von Kubernetes lassen sich keinem übergeben. sample-apiserver hält seine Objekte im Speicher. Ein " +
        "Ersatz für einen Konvertierungs-Webhook ändert nur apiVersion, mit einer Warnung.",
      "Auf eigenen Servern sagt jeder Node den Routern des Netzwerks, wo seine Pods sind, wie es BGP-Plugins " +
        "tun; dafür läuft kein Pod.",
      "Calico und Cilium lassen sich neben dem vorhandenen Netz installieren und fügen nur ihre eigenen Policies " +
        "hinzu. Die von Calico sind hier eigene Arten, alle in einem Tier, und brauchen seinen Operator. Die von " +
        "Cilium kennen keine Namen (toFQDNs, dns) und keine Services und prüfen nur eingehendes HTTP. Whisker und " +
        "Hubble zeigen keine Flows.",
      "Flux wendet an, was die simulierte Welt hat (podinfo, kleine Charts). Ein Bootstrap geht nicht, weil niemand " +
        "auf GitHub schreiben kann; Abhängigkeiten, Alarme und Updates von Images kennt es nicht.",
      "NetworkPolicies setzt policy-agent durch, ein Prozess jedes Nodes; echte Netzwerk-Plugins haben dafür " +
        "Pods. Andere Nodes kennen einen neuen Pod erst, wenn sein Kubelet die Adresse gemeldet hat, etwa eine " +
        "Sekunde nach dem Start. Eine offene Verbindung bleibt offen, welche Policy auch kommt.",
      "Die Pods der Control Plane protokollieren das Wichtige in den Worten des Originals, nicht alles, was die " +
        "echten ausgeben.",
      "Eine abgelehnte Änderung an Pod, Claim oder Volume zeigt nur die Felder, die abweichen, ohne Zeilennummern.",
      "Alle Controller teilen sich eine Identität; kubeadm gibt jedem einen eigenen ServiceAccount.",
      "Clients von außen erreichen die API über einfaches HTTP auf Loopback, mit einem Token in der Adresse; " +
        "jeder ist der Operator an der Workstation. Durch Ports, die sie weiterleiten, geht nur HTTP, kein TLS; " +
        "exec braucht einen WebSocket, und ganze Zahlen über 2^53 werden abgelehnt.",
      "Clients von außen bekommen die Zeiten des Clusters nach der Uhr ihrer eigenen Maschine, damit jedes Alter " +
        "stimmt, wie schnell die Zeit auch läuft; die Seite zeigt die des Clusters, die 2026 beginnen. " +
        "Vergisst der Cluster eine Liste, während sie sie seitenweise lesen, bekommen sie den Rest, wie er jetzt ist.",
      "Schlüssel und Zertifikate haben ihre echte Form, aber ihre Zahlen sind Rauschen: nichts ist verschlüsselt.",
      "Von Proxys nutzt kubectl nur solche mit SOCKS, wie ssh -D sie öffnet; andere Programme nutzen keine. " +
        "ssh -R gibt es nicht.",
      "Die Probes, die kubeadm den Pods der Control Plane gibt, fehlen: Einen Absturz bemerkt das Kubelet, ein " +
        "Hängen nicht.",
      "Prioritätsstufen des API-Servers leihen einander keine Plätze, und faire Warteschlangen zählen alle " +
        "Anfragen als gleich lang.",
      "Bei seltenen Feldern prüft der API-Server den Typ, aber nicht jeden Wert: Er nimmt vielleicht, was ein echter " +
        "ablehnt.",
      "Eine tote Verbindung fällt nach 45 s auf, ohne dass jedes Keepalive-Paket simuliert wird.",
      "pod-template-hash und die Hashes von ControllerRevisions sind stabil, haben aber andere Werte als im " +
        "Original; ebenso der Text einiger seltener Meldungen.",
      "Der Treiber für die Disks der Cloud (disk.csi.kubarium.dev) läuft im cloud-controller-manager, ohne eigene " +
        "Pods, und zeigt sich (CSIDriver, CSINodes) mit dem ersten Claim; die Klasse standard " +
        "bestellt Disks bei ihm, ebenso Klassen mit den Treibern bekannter Clouds. Auf eigenen Servern macht " +
        "diese Klasse Ordner auf dem Node des ersten Pods, wie " +
        "kind und k3s, im kube-controller-manager.",
      "CronJobs kennen die meistbenutzten Zeitzonen, mit der Sommerzeit Europas und Nordamerikas; andere werden " +
        "als unbekannt abgelehnt.",
      "CoreDNS tut, was sein Corefile sagt, mit den Plugins hosts, kubernetes, rewrite (von Namen), forward, log und " +
        "reload; die anderen liest es, und sie tun nichts.",
      "ingress-nginx liest die Annotationen, die Tutorials verwenden (Umschreiben, Weiterleiten, Canaries, " +
        "Passwörter, Adressen, Raten, Cookies, CORS), und von seiner ConfigMap nur die Header. Es hat keine " +
        "Snippets und keinen Admission-Webhook. Vor Version 1.3 wählen seine Pods keinen Leader. " +
        "Envoy Gateway kennt HTTPRoutes und GRPCRoutes mit allen Filtern außer dem " +
        "Spiegeln und keine anderen Routen oder Arten. Aufrufe von gRPC reisen als JSON. " +
        "MetalLB antwortet auf einem Node " +
        "für seine Adressen und spricht kein BGP. Argo CD übernimmt Manifeste, Charts und " +
        "Kustomizations, die die simulierte Welt hat (sein eigenes Guestbook). cert-manager signiert für Issuer " +
        "der Arten selfSigned und ca, auch für Ingresses, ohne CertificateRequests und Webhook. " +
        "Traefik befolgt Ingresses, " +
        "und IngressRoutes ohne ihre Middlewares. " +
        "Von Contour gibt es den Schnellstart, für Ingresses: keine HTTPProxies.",
      "Der API-Server fragt Webhooks: Ein Schreiben scheitert, wenn hinter einem, der gefragt werden muss, " +
        "niemand ist. Programme ohne Modell lassen alles durch. Gatekeeper verweigert, was seine Vorlagen (Rego, " +
        "CEL) verbieten, und befolgt Assign, AssignMetadata und ModifySet. Kyverno befolgt ClusterPolicies, " +
        "Policies, ValidatingPolicies und MutatingPolicies; es prüft keine Images und keine Pod Security, und von " +
        "seinen anderen Arten keine.",
      "Linkerd stellt Proxys neben Pods, was am Verkehr nichts ändert. Istios Proxys befolgen VirtualServices " +
        "für HTTP, Subsets, Gateways, HTTPRoutes, PeerAuthentications und AuthorizationPolicies. Tokens, " +
        "Spiegelung und Circuit Breaker kennen sie nicht; eine Warnung oder Ablehnung sagt das. Probes und Verkehr " +
        "ins Internet gehen an ihnen vorbei. Kiali zeigt seinen Graphen als Tabelle.",
      "Prometheus fragt aufgezählte und im Cluster gefundene Ziele ab und behält die Messwerte einer Stunde, im " +
        "Arbeitsspeicher. Es kennt die üblichen Teile von PromQL und lehnt den Rest ab. Es zeichnet keine Graphen " +
        "und schickt Alarme an niemanden. In Alarmen werden nur $value und $labels eingesetzt. Wo ein anderes " +
        "Programm seine Konfiguration schreiben würde, läuft ein Ersatz. Sein Operator befolgt ServiceMonitors, " +
        "PodMonitors, ScrapeConfigs und PrometheusRules, ohne Zugangsdaten aus Secrets; das Chart des Stacks " +
        "bringt keine Regeln mit.",
      "node-exporter (CPU, Speicher), kube-state-metrics (Pods, Deployments, Nodes) und Kubelets haben einige " +
        "ihrer Metriken, ein Ersatz keine. Grafana kennt seinen Administrator, Datenquellen und Abfragen an " +
        "Prometheus. Dashboards kommen über seine API, aus Dateien oder aus ConfigMaps und zeigen als Tabellen, " +
        "was ihre Abfragen jetzt ergeben; Variablen behalten ihre gespeicherten Werte. Der Stack bringt zwei " +
        "kleine eigene mit.",
      "Die Seite von Argo CD listet und synchronisiert Applications. Sie kennt nur admin und hat weder API noch " +
        "bcrypt; argocd arbeitet am Cluster, ohne den Server zu fragen. OAuth2 Proxy prüft sein Cookie-Secret und " +
        "den Namen eines privaten Issuers und verlangt keine Anmeldung.",
      "Online Boutique hat drei eigene Produkte und einen Warenkorb, aber keine Kasse. DockerCoins misst sein " +
        "Tempo alle 10 Sekunden.",
      "cilium-dbg listet Endpoints und Ciliums eigene Policies. ctr importiert Images nur nach k8s.io. gVisor " +
        "ist schon auf allen Maschinen; seine Programme lassen sich herunterladen, aber nicht mit apt.",
      "Elasticsearch ohne TLS behält die neuesten 500 Dokumente jedes Index, auf seinem ersten Knoten, und " +
        "findet sie nach Wörtern. Filebeat schickt Zeilen aus Dateien, Fluentds DaemonSet die der Container; mit " +
        "anderen Einstellungen läuft ein Ersatz. Kibana ist eine Seite, die sie auflistet.",
      "Open Policy Agent stellt Richtlinien und Daten bereit, und kube-mgmt füllt ihn aus ConfigMaps und dem " +
        "Cluster. Er kennt keine Bundles, kein eval und kein with, und opa test liest Richtlinien nur ein. " +
        "Unsichere Variablen und unbekannte Funktionen findet er erst, wenn er gefragt wird.",
      "Operatoren von Datenbanken, Warteschlangen und Ähnlichem (CloudNativePG, Zalando, Percona, MySQL, MongoDB, " +
        "CockroachDB, Strimzi, RabbitMQ, Elastic, Keycloak, Prometheus, Grafana) machen die Pods, Services und " +
        "Claims ihrer Cluster und erhalten deren Zahl. Sie sichern nichts und wechseln keine Primärinstanz. " +
        "Vault behält Geheimnisse, und " +
        "seine Tokens laufen nicht ab. " +
        "Argo Rollouts macht keine Analysen. KEDA misst die Auslöser cpu, memory, cron, redis, rabbitmq und " +
        "kubernetes-workload und startet keine ScaledJobs.",
      "trivy und bom prüfen nichts: Sie zeigen ein Lehrbeispiel aus etwa 40 Schwachstellen. Für einige gängige " +
        "Images raten sie System und Funde nach Name und Tag. Alle anderen sind „not known“ und scheitern mit " +
        "--exit-code.",
      "Cassandra speichert keine Daten. nodetool status zeigt die Adressen aus dem DNS mit erfundenen Zuständen " +
        "und Zahlen; seine anderen Befehle tun nichts.",
      "Der Node Problem Detector führt keine Plugins aus und hat keine Metriken. Im Log des Kernels stehen " +
        "OOM-Kills und was nach /dev/kmsg geschrieben wird. ip-masq-agent verbirgt Adressen nur zwischen " +
        "Maschinen des Clusters.",
      "Der Vertical Pod Autoscaler geht nach den Messungen des letzten Tages, einer pro Minute, und vergisst sie " +
        "mit seinem Pod.",
      "etcdctl stellt Snapshots noch wieder her, wie bis Version 3.5.",
      "kubeadm reset, init und join machen aus leeren Maschinen einen neuen Cluster: einen Master und Worker. Er " +
        "hat die Zertifizierungsstelle des alten, Services ab 10.96.0.0 und von Anfang an ein Netz für Pods; die " +
        "Pods von Flannel und Weave fügen nur ihre Dateien hinzu, und Weave gibt der Bridge ihren Namen. Aus einer " +
        "Konfigurationsdatei liest init die Subnetze, die Version, die Adressen, zusätzliche Flags, Variablen und " +
        "Volumes sowie die Konfiguration der Kubelets; seine Phase certs liest certSANs. Kubelets beantragen ein " +
        "Serverzertifikat nur mit serverTLSBootstrap, antworten auch ohne es und erneuern es nicht. Das für die " +
        "API beantragt kubeadm join, und sie erneuern es; die Rollen dafür kommen mit dem ersten Token. Ein " +
        "Cluster behält seine Zertifizierungsstelle, was auch in ihre Dateien geschrieben wird.",
      "Profile von seccomp verbieten oder protokollieren nur diese Aufrufe: execve, accept, mkdir, rmdir, unlink, " +
        "rename, chmod und chown. Sie beenden kein Programm und prüfen keine Argumente. Ihr Log ist das der " +
        "Maschine des Pods. containerd ist die einzige Runtime, die ein Kubelet nutzen kann.",
      "Dateien, die Programme in Containern schreiben, haben eine Zeit. Ordner und alles auf der Platte einer " +
        "Maschine zeigen die vom Start der Maschine. ulimit und umask ändern nichts. " +
        "ip zeigt das Netz und legt Dummies an. " +
        "Ein Node ist nur mit einer Konfiguration in /etc/cni/net.d Ready. Ist die von Weave die erste, " +
        "brauchen neue Pods dessen Daemon; was in anderen steht, ändert nichts. Der Ordner einer neuen Datei " +
        "entsteht mit ihr; nur > und interpretierte Programme vermissen ihn, unter /root und /tmp in Containern.",
      "Von den Capabilities von root im Container ändern nur CHOWN, NET_ADMIN und SYS_TIME, was er darf. " +
        "Nur Container zeigen Geräte in /dev, und darunter keine Festplatten und Links.",
      "Mitglieder von etcd haben kleine Zahlen als IDs.",
      "etcd macht alle 2000 Einträge einen Snapshot statt alle 10 000, um den Speicher der Seite zu schonen; " +
        "keine Quota, keine Alarme.",
      "Maschinen starten in 5 s; Größen von Images, Geschwindigkeit der Registry und der Festplatten und was " +
        "Programme in Containern tun, sind Modelle. Pods tun nur, was ihr Modell sagt.",
      "Images, deren Programme nicht nachgebildet sind, laufen trotzdem: ein Ersatz lauscht auf ihren Ports, " +
        "antwortet, und endet in Jobs und Init-Containern gut. Registries kennen Images nur am Namen: eines mit " +
        "„private“ darin verlangt eine Anmeldung, gleich welche. Es gibt keines, das einen Buchstaben neben einem " +
        "bekannten liegt, keines bei example.com oder localhost und keines, dessen Name es sagt (does-not-exist).",
      "Wenn niemand sie gepusht hat und ihr Name nicht „private“ enthält, gibt es keine Images auf Rechnern " +
        "privater Netze (.local, .lan, ein einzelnes Wort) und keine von Konten bei Docker Hub mit Bindestrich. " +
        "Alte Images mit Schema 1, etwa registry.k8s.io/busybox:latest, laufen hier; containerd 2 lehnt sie ab. " +
        "Alle anderen Registries antworten, auch die einer Firma. Ein Ersatz scheitert nie daran, dass eine " +
        "Datenbank oder eine eigene Art fehlt.",
      "Ein Ersatz besteht Prüfungen, an denen das echte Programm scheitern kann. Er besteht runAsNonRoot, legt die " +
        "Datei an, die seine Probe sucht, antwortet auf vertippte Pfade und gibt Prometheus eine gültige leere Seite.",
      "Ein Ersatz antwortet auf jeden Pfad mit 200, außer auf solche mit Wörtern wie „not-found“ oder „wrong“: 404. " +
        "Er legt das Log an, dem ein Container neben ihm mit tail folgt, und lässt es leer.",
      "Images mit Modell haben Programme ohne eines, etwa mongodump: Für sie läuft ein Ersatz.",
      "Consul kennt seine Mitglieder und weiß, ob die meisten Server da sind; Schlüssel und Dienste hat es nicht.",
      "MySQL, MariaDB und PostgreSQL behalten Tabellen auf ihren Volumes und können das SQL erster Übungen: " +
        "keine Joins, Gruppen oder Transaktionen. Rechte gelten je Datenbank; eine Kopie fragt ihre Quelle, wenn " +
        "jemand liest. redis kennt Texte, Listen, HSET, HGETALL und PUBLISH; redis-cli kann nichts abonnieren. " +
        "nginx liest von seiner Konfiguration, was Tutorials schreiben.",
      "Kleine eigene Programme laufen, in JavaScript (http, Express), Python (http.server, Flask) und Go: nur " +
        "mit den einfachsten Schleifen, ohne andere Pakete. Seiten in PHP laufen ohne Schleifen und können sich " +
        "bei MySQL nur anmelden. Für alles andere läuft ein Ersatz.",
      "In kubectl exec -it gilt Strg+C dem Pod; das dritte in Folge beendet kubectl. vi in einem Pod öffnet " +
        "den Editor der Seite; das eigene kubectl hat keinen.",
      "Dateien in Containern sind Texte, zusammen 16 Millionen Zeichen je Volume und je Container. Hinter denen von " +
        "ConfigMaps und Ähnlichem liegen keine Links, und das Token eines Pods wird geholt, wenn etwas im Pod danach " +
        "sehen könnte.",
      "docker und podman auf der Workstation bauen Images, führen sie aus, speichern sie und laden sie dahin " +
        "hoch, wo der Cluster sie findet (auch in eine Registry an der Adresse der Workstation, ohne TLS); kind " +
        "load bringt sie auf seine Maschinen. Schritte, die unbekannte Programme aufrufen, gelten als getan, und " +
        "ein Ersatz läuft für das, was sie machten.",
      "Dockers Netzwerke sind Bridges. Compose startet für jeden Service einen Container und nennt die Felder, " +
        "die es übergeht; nichts startet einen Container neu. Eine Registry auf der Workstation prüft Anmeldungen " +
        "mit htpasswd, aber nicht die der Nodes; andere mit einem Port nehmen Images ohne Anmeldung an. Statt des " +
        "Codes aus Dockers Workshop läuft ein Modell.",
      "minikube und kind erzeugen keine Cluster: Ihre Befehle wirken auf den vorhandenen, und Löschen nimmt ihm nur " +
        "den Namen. Die extraMounts von kind werden einmal kopiert; von seinen Patches für kubeadm zählen " +
        "Node-Labels, Flags der Kubelets sowie zusätzliche Flags und Volumes der Control Plane.",
      "Der Browser der Workstation führt keine Skripte aus und zeigt keine Bilder. Programme haben darum " +
        "schlichte Seiten von uns: Das Dashboard listet, erstellt, skaliert und löscht, hat aber keine Kurven und " +
        "keine Shell. WordPress merkt sich nur seinen Titel.",
      "Vom Internet gibt es die Manifeste, die die Dokumentation nennt (k8s.io/examples/…), in unseren Worten, " +
        "für kubectl, curl und wget auf Maschinen und in Pods.",
      "Große Cluster (über 200 Worker am Anfang) bekommen die Adressen der Pods aus 10.128.0.0/10.",
    ],
  },
  missing: {
    title: "Noch nicht da",
    items: [
      "Geräte kommen nur vom Beispieltreiber, und seine ResourceSlices bleiben, wenn er geht. Claims kennen " +
        "Selektoren, Anzahlen, Alternativen und matchAttribute; keine Konfiguration, Taints, Teile und " +
        "Admin-Zugriffe. ResourceSlices und DeviceClasses prüft die API nicht. Der Controller für Claims hat " +
        "keine eigene Rolle: Seine Rechte stehen in system:kube-controller-manager.",
      "Eigene CPUs (cpuManagerPolicy: static) machen einen Container nicht schneller. Die Policies für Topologie " +
        "tun nichts. Der Memory Manager kennt einen NUMA-Knoten und keine Huge Pages und führt nur seine Datei.",
      "Für einen Provider der Art kms gibt es kein Plugin: Schreiben damit scheitert. --runtime-config schaltet " +
        "keine Alpha- oder Beta-Versionen ein, und eine Warnung sagt das.",
      "Credential Provider des Kubelets sind eigene Skripte und bekommen keine Tokens. Von seinen Feature Gates " +
        "ändert nur EventedPLEG etwas. Tracee sieht, was strace sieht, in den Pods seines Nodes. Maschinen zeigen " +
        "den pause-Prozess jedes Pods, aber keine Shims.",
      `Felder, nach denen nichts handelt; eine Warnung sagt es dem, der eines setzt: ${UNHEEDED_NAMES.join(", ")}.`,
      "Der Prometheus-Adapter fragt markierte Pods selbst und liefert Autoscalern ihre Metriken für Pods und " +
        "Services, ohne eigene Regeln.",
      "Snapshots und Kopien von Volumes; Volumes, die geleert werden sollen (Recycle), scheitern.",
      "Eigene Arten: Muster mit mehr als einigen Tausend Teilen werden abgelehnt. Ihre Regeln in CEL werden auf " +
        "unbekannte Felder und einfache Typfehler geprüft; Kosten werden zu niedrig geschätzt.",
      "Die Hilfe von kubectl ist in eigenen Worten.",
      "Beim Ändern der Größe laufender Pods fehlen Ressourcen für Pods als Ganzes und Swap, und Control Groups " +
        "nehmen jede Menge, wie sie ist.",
      "Helm im Terminal kennt Charts auf seiner Platte und kleine in einigen bekannten Repositories: " +
        "nicht alle Funktionen von sprig, Hochladen nur in eine lokale Registry und von fremden Plugins nur " +
        "diff. Auch dein eigenes Helm arbeitet mit diesem Cluster.",
      "Im Terminal und in Containern läuft dieselbe Shell. Sie kennt kein select, kein >(…), kein flock auf " +
        "einem Deskriptor und keine angehaltenen Jobs; eine volle Pipe beendet ihren Schreiber, statt ihn " +
        "aufzuhalten; Maschinen haben kein Python; kustomize kennt keine fremden Plugins; kompose schreibt keine " +
        "Ingresses und nichts für OpenShift; easyrsa fragt nach keiner Passphrase; Schlüssel von openssl sind nur " +
        "der Form nach echt. etcdctl zeigt Werte als JSON und kennt keine Größen.",
      "Skripte brauchen einen Prozessor, solange sie arbeiten. Speicher brauchen sie nur für die Blöcke von dd und " +
        "für Eingaben über 16 MB, die sie behalten, wie tail /dev/zero. Kleine Programme brauchen ihn für ihre " +
        "großen Texte und Puffer.",
      "apt-get und apk installieren in Containern curl, wget, jq, openssl, vim, Clients für Datenbanken und die " +
        "Werkzeuge für Netz und Prozesse. rsync, ipset und tc lassen sich dort installieren und sagen, dass sie " +
        "nichts tun. Andere Pakete bringen nichts mit oder sind unbekannt. bc hat keine Anweisungen, und " +
        "inotifywait sieht jede Sekunde nach, ob sich etwas geändert hat. tar -z packt, ohne zu komprimieren. " +
        "socat kennt nur TCP und arbeitet immer wie mit fork.",
      "Auf Maschinen hat apt Kubernetes bis zur nächsten Minor-Version; jede verhält sich wie 1.36. " +
        "Server wie nginx, vsftpd und cri-dockerd laufen und halten ihren Port, lesen aber keine Konfiguration; " +
        "Apache liest seinen Port. " +
        "Geänderte Units gelten auch ohne daemon-reload. Eigene Dienste laufen als root, ohne Reihenfolge, und " +
        "starten neu, sooft sie auch scheitern; Timer gibt es nicht.",
      "iptables nimmt eigene Regeln in der Tabelle filter einer Maschine, nach Adressen, Ports, Schnittstellen und " +
        "Zuständen. Die Tabellen mangle, raw und security fehlen. " +
        "Es zählt und protokolliert keine Pakete; ufw begrenzt keine Raten.",
      "ssh lässt root ohne eigenen Schlüssel herein; andere brauchen einen Schlüssel oder ein Passwort, das beim " +
        "Tippen sichtbar ist. Von sshd_config zählen nur PermitRootLogin, die Arten der Anmeldung und die Listen " +
        "von Benutzern und Gruppen. sudo erkennt Programme am Namen, nicht am Pfad. Dateirechte und systemctl " +
        "halten keinen Benutzer einer Maschine auf.",
      "Auf Maschinen gibt es Dateien der " +
        "Control Plane, Logs und die Daten von etcd, und die Dienste der Pakete; eine " +
        "Shell dort hat weder Tab noch Verlauf. Falco hat fünf seiner Regeln und sieht, welche Programme Container " +
        "starten und welche Dateien sie öffnen; sysdig sieht dasselbe. strace zeigt die Aufrufe für " +
        "Dateien, Programme und Signale, ohne ihre Ergebnisse. lsof zeigt nur Sockets, und Prozesse haben keine " +
        "Speicherkarten.",
      "Ein Mitglied von etcd, das mit leerem Ordner startet, fragt die anderen nicht, ob es schon eines von " +
        "ihnen war; eines, das mit anderem Namen oder anderer Adresse wiederhergestellt wurde, zeigt diese " +
        "weiter.",
      "Volumes der Art NFS lassen sich von Servern mounten, die im Cluster laufen. Andere gibt es nicht.",
      "Platten werden nie voll, also gibt es keinen DiskPressure. Vom Log eines Containers bleiben die neuesten " +
        "1000 Zeilen, und es zählt für kein Limit. Dateien im Speicher zählen nicht zum Speicher eines Pods.",
      "Eine eigene Uhr für jede Maschine: Alle Uhren gehen gleich, was date -s auch sagt.",
    ],
  },
};
