/** German notes on the simulation's scope. Must match the English ones in number and order. */
import { describeSettings } from "../../../shared/simulated-settings";
import { IGNORED_API_FIELD_NAMES } from "../../../shared/kubernetes/ignored-fields";
import { KINDS } from "../kinds";
import type { Translations } from "../text";

export const simulated: Translations["simulated"] = {
  tab: "Was simuliert ist",
  intro:
    "Kubarium verhält sich wie Kubernetes v1.36. Nichts auf der Bühne folgt einem Drehbuch: Jede Komponente ist " +
    "ein eigener Prozess auf einer simulierten Maschine, weiß nur, was sie über ein simuliertes Netzwerk " +
    "erreicht, und folgt den Regeln und Zahlen der echten.",
  search: "Produkt oder Grenze suchen",
  found: (count) => (count === 0 ? "Nichts gefunden." : `${count} Treffer.`),
  details: "Kubernetes im Einzelnen",
  products: "Andere Produkte",
  imitations:
    "Kleine Nachbildungen, geschrieben von einem Sprachmodell. Nur wenige sind mit dem Original verglichen.",
  checkedAgainst: {
    "real program": "Mit dem echten Programm verglichen",
    documentation: "Folgt seiner Dokumentation",
    memory: "Aus dem Gedächtnis geschrieben",
  },
  overview: {
    "Wie in einem echten Cluster": [
      "etcd, API-Server, Controller und Scheduler entscheiden wie die echten.",
      "Kubelets starten und prüfen Container. Anfragen reisen durch DNS, Services und NetworkPolicies.",
    ],
    "Wichtig für den Unterricht": [
      `Kein echtes Image läuft. Bekannte Programme sind kleine Modelle. Für die anderen läuft ein Ersatz (≈). Er
        besteht Prüfungen, an denen das echte Programm scheitern kann.`,
      `Bei seltenen Feldern prüft der API-Server den Typ, aber nicht jeden Wert: Er nimmt vielleicht, was ein echter
        ablehnt.`,
      `Die Control Plane und ein Node wurden mit echtem Kubernetes 1.34 verglichen. Auf dem Node stimmen
        39 von 43 Testfällen überein, Änderungen späterer Versionen nicht gezählt. Vier weichen in einer Einzelheit
        ab: siehe „Kubelet und Container“.`,
      "Die Cloud und das Pod-Netz wurden nie mit echten verglichen.",
      "Ein Netz für Pods, NetworkPolicies, eine StorageClass und metrics-server funktionieren von Anfang an.",
      "Schlüssel und Zertifikate sehen echt aus, aber nichts ist verschlüsselt.",
    ],
  },
  topics: {
    "Was jede Komponente kann": [
      `etcd: Raft mit Pre-Vote, Check-Quorum, Snapshots und Read-Index; Revisionen, Transaktionen, Watches, Leases,
        Compaction; dauerhaft erst nach fsync; Snapshots, die auf den Disks der Master wiederhergestellt werden;
        Learner und die strengen Prüfungen beim Ändern der Mitglieder.`,
      `kube-apiserver: Authentifizierung, Autorisierung mit RBAC und für Nodes, Priority and Fairness, Admission mit
        den Pod Security Standards, Standardwerte, Validierung, Konflikte, Watches ab einer Revision, geordnetes
        Löschen, Finalizer, Owner References.`,
      `Controller: Deployment, ReplicaSet, StatefulSet, DaemonSet, Job, CronJob, TTL nach dem Ende,
        ReplicationController, Endpoints, EndpointSlice samt Mirroring, Namespace, Garbage Collector, ServiceAccount
        und Token, Node Lifecycle, Taint Eviction, Node IPAM, Pod Garbage Collector, Disruption Budgets, Aggregation
        von ClusterRoles, Signieren von Zertifikatsanfragen, HorizontalPodAutoscaler nach dem wirklichen Verbrauch der
        Pods; Volumes: binden, schützen, anhängen, vergrößern, zurücknehmen.`,
      `kube-scheduler: Warteschlange, Filter, Bewertung mit den Gewichten des Originals, Preemption;
        cloud-controller-manager: Nodes, Load Balancer, Routen.`,
      `kubelet, containerd und kube-proxy: Probes, Neustarts mit Back-off, Laden von Images, geordnetes Beenden,
        statische Pods, Paketregeln auf jedem Node zu seiner eigenen Zeit; Cluster-DNS; Anfragen von Nutzern, die
        wirklich bis zu einem Pod reisen.`,
      `Controller für Ingresses und für die Gateway API, sobald sie installiert sind: Programme in Pods, die die API
        mit eigenen Rechten beobachten und Anfragen an Pods weitergeben, mit TLS aus Secrets.`,
      `NetworkPolicies: Die Firewall jedes Nodes verwirft, was sie nicht herein- oder hinauslassen, nach der Adresse
        des Pods hinter einem Service; der Absender wartet, bis er aufgibt.`,
      `Dateien und Umgebung von Containern: Volumes der Arten emptyDir, hostPath, ConfigMap, Secret, projected und
        Downward API, Tokens, Besitzer und Rechte, Variablen von Services; was fehlt, hält einen Pod auf, was sich
        ändert, sieht er erst später.`,
      `Objekte dieser und eigener Arten: ${KINDS.join(", ")}.`,
    ],
    "Flags und Einstellungen der Komponenten": [
      `Nur die folgenden Einstellungen sind simuliert; wo Werte stehen, nur diese. Jede andere Änderung ergibt eine
        Warnung im Log der Komponente, und ihr Wert wird nicht geprüft. Mit einem unbekannten Flag startet sie nicht.`,
      `Nur ein zweiter Scheduler liest --config: seinen Namen, leaderElect und resourceName. etcd liest keine
        Variablen. In einem Zwilling startet die Control Plane mit den Flags von kubeadm, nicht mit denen des Dumps.`,
      ...describeSettings(),
    ],
    "Grenzen der API": [
      `Felder, nach denen nichts handelt; eine Warnung sagt es dem, der eines setzt: ` +
        `${IGNORED_API_FIELD_NAMES.join(", ")}.`,
      `APIServices reichen Anfragen weiter, aber keine Watches; einer mit einem Ersatz dahinter ist nicht verfügbar.
        Gelöschte Namespaces warten auf ihn, aber kubectl beklagt ihn hier nicht. Die eigenen Arten von
        Kubernetes lassen sich keinem übergeben. Ein Ersatz für einen Konvertierungs-Webhook ändert nur apiVersion,
        mit einer Warnung.`,
      `Der API-Server fragt Webhooks: Ein Schreiben scheitert, wenn hinter einem, der gefragt werden muss, niemand
        ist. Programme ohne Modell lassen alles durch.`,
      `Eigene Arten (CRDs): Muster mit mehr als einigen Tausend Teilen werden abgelehnt. Ihre Regeln in CEL werden auf
        unbekannte Felder und einfache Typfehler geprüft; Kosten werden zu niedrig geschätzt.`,
      "Eine abgelehnte Änderung an Pod, Claim oder Volume zeigt nur die Felder, die abweichen, ohne Zeilennummern.",
      "Ein Lesen, auf das etcd nicht antwortet, endet nach 60 s mit 504. Ein echter Server legt manchmal auf.",
      `Prioritätsstufen des API-Servers leihen einander keine Plätze, und faire Warteschlangen zählen alle Anfragen
        als gleich lang.`,
      `Für einen Provider der Art kms gibt es kein Plugin: Schreiben damit scheitert. --runtime-config schaltet keine
        Alpha- oder Beta-Versionen ein, und eine Warnung sagt das.`,
    ],
    "Control Plane und etcd": [
      "Der cloud-controller-manager läuft als statischer Pod; Clouds installieren ihn als DaemonSet.",
      `Was die Control Plane selbst an CPU und Speicher braucht, ist eine feste Zahl. Die Pods der Control Plane
        protokollieren das Wichtige in den Worten des Originals, nicht alles, was die echten ausgeben.`,
      "Alle Controller teilen sich eine Identität; kubeadm gibt jedem einen eigenen ServiceAccount.",
      `Seit 1.36 setzen die Controller für ReplicaSets, StatefulSets, DaemonSets und Jobs eine Runde aus, solange ihr
        Cache älter ist als ihre letzte eigene Änderung (KEP-5647). Dieser Schutz vor veralteten Caches wird nicht
        simuliert.`,
      `Die Probes, die kubeadm den Pods der Control Plane gibt, fehlen: Einen Absturz bemerkt das Kubelet, ein Hängen
        nicht.`,
      `pod-template-hash und die Hashes von ControllerRevisions sind stabil, haben aber andere Werte als im Original;
        ebenso der Text einiger seltener Meldungen.`,
      `CronJobs kennen die meistbenutzten Zeitzonen, mit der Sommerzeit Europas und Nordamerikas; andere werden als
        unbekannt abgelehnt.`,
      `Mitglieder von etcd haben kleine Zahlen als IDs. etcd macht alle 2000 Einträge einen Snapshot statt alle 10
        000, um den Speicher der Seite zu schonen.`,
      "Ein etcd-Mitglied, das mit anderem Namen oder anderer Adresse wiederhergestellt wurde, zeigt diese weiter.",
      "etcdctl member update fehlt. Gründungsmitglieder gelten stets als gestartet; ein Ausfall wird sofort bemerkt.",
      `etcdctl stellt Snapshots noch wieder her, wie bis Version 3.5. etcdctl zeigt Werte als JSON.`,
    ],
    "Images und ihr Ersatz": [
      `Maschinen starten in 5 s; Größen von Images, Geschwindigkeit der Registry und der Disks und was Programme
        in Containern tun, sind Modelle. Pods tun nur, was ihr Modell sagt.`,
      `Images, deren Programme nicht nachgebildet sind, laufen trotzdem: ein Ersatz lauscht auf ihren Ports,
        antwortet, und endet in Jobs und Init-Containern gut. Registries kennen Images nur am Namen: eines mit
        „private“ darin verlangt eine Anmeldung, gleich welche. Es gibt keines, das einen Buchstaben neben einem
        bekannten liegt, keines bei example.com oder localhost und keines, dessen Name es sagt (does-not-exist).`,
      `Wenn niemand sie gepusht hat und ihr Name nicht „private“ enthält, gibt es keine Images auf Rechnern privater
        Netze (.local, .lan, ein einzelnes Wort) und keine von Konten bei Docker Hub mit Bindestrich. Alte Images mit
        Schema 1, etwa registry.k8s.io/busybox:latest, laufen hier; containerd 2 lehnt sie ab. Alle anderen Registries
        antworten, auch die einer Firma. Ein Ersatz scheitert nie daran, dass eine Datenbank oder eine eigene Art
        fehlt.`,
      `Ein Ersatz besteht runAsNonRoot, legt die Datei an, die seine Probe sucht, antwortet auf vertippte Pfade und
        gibt Prometheus eine gültige leere Seite.`,
      `Ein Ersatz antwortet auf jeden Pfad mit 200, außer auf solche mit Wörtern wie „not-found“ oder „wrong“: 404. Er
        legt das Log an, dem ein Container neben ihm mit tail folgt, und lässt es leer.`,
      "Ein Ersatz erhält SIGTERM auch dann, wenn eine Shell ihn ohne exec gestartet hat. Ein echtes Programm nicht.",
      "Images mit Modell haben Programme ohne eines: Für sie läuft ein Ersatz.",
    ],
    "Kubelet und Container": [
      `Ein abstürzender Pod zeigt bis zu 90 s lang Error und erst dann CrashLoopBackOff, wie in Kubernetes seit 1.35.
        Solange er Error zeigt, geht kubectl logs nur ohne --previous.`,
      `Ein Pod, den das Kubelet räumt, zeigt ContainerStatusUnknown. Ein echtes Kubelet ist manchmal schnell genug, um
        Error oder Completed zu zeigen.`,
      `Ein echtes Kubelet warnt beim Start oft mit InvalidDiskCapacity, dieses nicht. In iptables fehlen die leeren
        Ketten, die Kubelet und kube-proxy als Markierung nutzen.`,
      "Für eine Disk einer anderen Cloud meldet das Kubelet FailedMount, ein echter Cluster FailedAttachVolume.",
      "Der verglichene Cluster hatte nur einen Node. Das Räumen bei gestoppter Runtime wurde daher nicht geprüft.",
      `Von zwei Dateien für einen statischen Pod zählt immer die dem Namen nach letzte. Ein echtes Kubelet folgt bis
        zu 20 s lang der gerade geschriebenen.`,
      "Nach einem Neustart prüft ein Kubelet erneut, ob seine Pods zum Node passen, aber nicht die Pods eines Dumps.",
      `Profile von seccomp verbieten oder protokollieren nur diese Aufrufe: execve, accept, mkdir, rmdir, unlink,
        rename, chmod und chown. Sie beenden kein Programm und prüfen keine Argumente. Ihr Log ist das der Maschine
        des Pods. containerd ist die einzige Runtime, die ein Kubelet nutzen kann.`,
      `Von den Capabilities von root im Container ändern nur CHOWN, NET_ADMIN und SYS_TIME, was er darf. Nur Container
        zeigen Geräte in /dev, und darunter keine Disks und Links.`,
      `Geräte kommen nur vom Beispieltreiber. Claims kennen Selectors, Anzahlen, Alternativen und matchAttribute;
        keine Konfiguration, Taints, Teile und Admin-Zugriffe. ResourceSlices und DeviceClasses prüft die API nicht.`,
      `Eigene CPUs (cpuManagerPolicy: static) machen einen Container nicht schneller. Die Policies für Topologie tun
        nichts. Der Memory Manager kennt einen NUMA-Knoten und keine Huge Pages und führt nur seine Datei.`,
      `Credential Provider des Kubelets sind eigene Skripte und bekommen keine Tokens.
        Maschinen zeigen den pause-Prozess jedes Pods, aber keine Shims.`,
      `Beim Ändern der Größe laufender Pods fehlen Ressourcen für Pods als Ganzes und Swap, und Control Groups nehmen
        jede Menge, wie sie ist.`,
      `Vom Log eines Containers bleiben die neuesten 1000 Zeilen, und es zählt für kein Limit. Dateien im Speicher
        zählen nicht zum Speicher eines Pods.`,
      `ctr importiert Images nur nach k8s.io. gVisor ist schon auf allen Maschinen; seine Programme lassen sich
        herunterladen, aber nicht mit apt.`,
    ],
    Netzwerk: [
      "kube-proxy schreibt in jedem seiner Modi die Regeln von iptables.",
      `Der Load Balancer der Cloud reicht Verbindungen durch und wiederholt daher keine, die scheitert. Einen Node
        meidet er nach zwei gescheiterten Health Checks im Abstand von 5 s. Load Balancer, die als Proxy arbeiten, sind
        nicht simuliert.`,
      "Services und NetworkPolicies prüfen das Protokoll, aber der Socket eines Pods nimmt TCP und UDP an.",
      `Auf eigenen Servern sagt jeder Node den Routern des Netzwerks, wo seine Pods sind, wie es BGP-Plugins tun;
        dafür läuft kein Pod.`,
      `NetworkPolicies setzt policy-agent durch, ein Prozess jedes Nodes; echte Netzwerk-Plugins haben dafür Pods.
        Andere Nodes kennen einen neuen Pod erst, wenn sein Kubelet die Adresse gemeldet hat, etwa eine Sekunde nach
        dem Start. Eine offene Verbindung bleibt offen, welche Policy auch kommt.`,
      "Eine tote Verbindung fällt nach 45 s auf, ohne dass jedes Keepalive-Paket simuliert wird.",
      `CoreDNS tut, was sein Corefile sagt, mit den Plugins hosts, kubernetes, rewrite (von Namen), forward, bind,
        loop, log und reload; die anderen liest es, und sie tun nichts. Eine Schleife findet es nur, wenn forward eine
        IP-Adresse nennt: /etc/resolv.conf führt immer aus dem Cluster hinaus.`,
      `Ein Programm, das auf 127.0.0.1 lauscht, ist nur aus dem eigenen Pod und über kubectl port-forward erreichbar.
        Übliche Flags und Konfigurationsdateien legen diese Adresse fest; ohne sie lauscht jeder Server außer Flask und
        Gunicorn auf allen Adressen, ebenso ein Ersatz. Zwei Programme können einen Port nicht auf verschiedenen
        Adressen teilen.`,
      "Ein Node ist nur mit einer Konfiguration in /etc/cni/net.d Ready. Ihr Inhalt zählt nur bei Weave.",
      "Große Cluster (über 200 Worker am Anfang) bekommen die Adressen der Pods aus 10.128.0.0/10.",
      `Vom Internet gibt es die Manifeste, die die Dokumentation nennt (k8s.io/examples/…), in unseren Worten, für
        kubectl, curl und wget auf Maschinen und in Pods.`,
    ],
    "Volumes und Dateien": [
      `Der Treiber für die Disks der Cloud (disk.csi.kubarium.dev) läuft im cloud-controller-manager, ohne eigene
        Pods, und zeigt sich (CSIDriver, CSINodes) mit dem ersten Claim; die Klasse standard bestellt Disks bei ihm,
        ebenso Klassen mit den Treibern bekannter Clouds. Auf eigenen Servern macht diese Klasse Ordner auf dem Node
        des ersten Pods, wie kind und k3s, im kube-controller-manager.`,
      `Eine neue Disk der Cloud wird mit ext4 formatiert und enthält daher lost+found. Disks in einem Zwilling und die
        für Klassen lokaler Provisioner, etwa von minikube, beginnen leer.`,
      "Es gibt keine Snapshots und Kopien von Volumes. Volumes, die geleert werden sollen (Recycle), scheitern.",
      `Dateien in Containern sind Texte, zusammen 16 Millionen Zeichen je Volume und je Container. Hinter denen von
        ConfigMaps und Ähnlichem liegen keine Links, und das Token eines Pods wird geholt, wenn etwas im Pod danach
        sehen könnte.`,
      `Dateien, die Programme in Containern schreiben, haben eine Zeit. Ordner und alles auf der Disk einer Maschine
        zeigen die vom Start der Maschine. Der Ordner einer neuen Datei entsteht mit ihr; nur > und interpretierte
        Programme vermissen ihn, unter /root und /tmp in Containern.`,
    ],
    "kubectl und andere Clients": [
      `Clients von außen erreichen die API über einfaches HTTP auf Loopback, mit einem Token in der Adresse; jeder ist
        der Operator an der Workstation. Durch Ports, die sie weiterleiten, geht nur HTTP, kein TLS; exec braucht
        einen WebSocket, und ganze Zahlen über 2^53 werden abgelehnt.`,
      `Clients von außen bekommen die Zeiten des Clusters nach der Uhr ihrer eigenen Maschine, damit jedes Alter
        stimmt, wie schnell die Zeit auch läuft; die Seite zeigt die des Clusters, die 2026 beginnen. Vergisst der
        Cluster eine Liste, während sie sie seitenweise lesen, bekommen sie den Rest, wie er jetzt ist.`,
      `Von Proxys nutzt kubectl nur solche mit SOCKS, wie ssh -D sie öffnet; andere Programme nutzen keine. ssh -R
        gibt es nicht.`,
      `In kubectl exec -it gilt Strg+C dem Pod; das dritte in Folge beendet kubectl. vi in einem Pod öffnet den Editor
        der Seite; das eigene kubectl hat keinen. Die Hilfe von kubectl ist in eigenen Worten.`,
      `Der Browser der Workstation führt keine Skripte aus und zeigt keine Bilder. Programme haben darum schlichte
        Seiten von uns.`,
    ],
    "Maschinen und kubeadm": [
      `kubeadm reset, init und join machen aus leeren Maschinen einen neuen Cluster. Er hat
        die Zertifizierungsstelle des alten, Services ab 10.96.0.0 und von Anfang an ein Netz für Pods. Aus einer
        Konfigurationsdatei liest init die Subnetze, die Version, die Adressen, zusätzliche Flags, Variablen und
        Volumes sowie die Konfiguration der Kubelets; seine Phase certs liest certSANs. Kubelets beantragen ein
        Serverzertifikat nur mit serverTLSBootstrap, antworten auch ohne es und erneuern es nicht. Das für die API
        beantragt kubeadm join, und sie erneuern es; die Bindings dafür kommen mit dem ersten Token. Ein Cluster
        behält seine Zertifizierungsstelle, was auch in ihre Dateien geschrieben wird.`,
      `Master können beitreten und ausscheiden, außer in einem Zwilling. Ein Cluster hat einen bis sieben. Die Knöpfe
        führen die Befehle eines Administrators aus, erstellen oder löschen die Maschine und passen den Load Balancer
        an.`,
      `Eine verwaltete Control Plane ahmt keinen bestimmten Anbieter nach. Ihr API-Server ruft Kubelets, Webhooks und
        den metrics-server direkt auf; echte Anbieter nutzen dafür oft einen Tunnel. Sie ersetzen auch einen
        ausgefallenen Master und zeigen dir seine Maschine nie. Ein Cluster auf einer Maschine behält seinen
        API-Load-Balancer, den ein echter nicht braucht.`,
      `Nicht simuliert: kubeadm join phase, join --config, ein externes etcd und der Umbau eines Workers zum Master oder
        zurück. Das Secret kubeadm-certs ist mit einem Ersatz für AES-GCM verschlüsselt.`,
      `Jede Version von Kubernetes verhält sich wie 1.36. kubeadm upgrade prüft Zustand und Versionsabstand, erzeugt
        die Manifeste aus kubeadm-config neu, erneuert Zertifikate und aktualisiert die Add-ons nach dem letzten
        Master. etcd und CoreDNS behalten ihre Version, und ein unverändertes etcd startet nicht neu. Ohne
        kubeadm-config ändern sich in den Manifesten nur die Image-Tags.`,
      `Auf Maschinen hat apt Kubernetes bis zur nächsten Minor-Version. Server wie nginx,
        vsftpd und cri-dockerd laufen und halten ihren Port, lesen aber keine Konfiguration; Apache liest seinen Port.
        Geänderte Units gelten auch ohne daemon-reload. Eigene Dienste laufen als root, ohne Reihenfolge, und starten
        neu, sooft sie auch scheitern; Timer gibt es nicht.`,
      `iptables nimmt eigene Regeln in der Tabelle filter einer Maschine, nach Adressen, Ports, Schnittstellen und
        Zuständen. Die Tabellen mangle, raw und security fehlen. Es zählt und protokolliert keine Pakete; ufw begrenzt
        keine Raten.`,
      `ssh lässt root ohne eigenen Schlüssel herein; andere brauchen einen Schlüssel oder ein Passwort, das beim
        Tippen sichtbar ist. Von sshd_config zählen nur PermitRootLogin, die Arten der Anmeldung und die Listen von
        Benutzern und Gruppen. sudo erkennt Programme am Namen, nicht am Pfad. Dateirechte und systemctl halten keinen
        Benutzer einer Maschine auf.`,
      `Auf Maschinen gibt es Dateien der Control Plane, Logs und die Daten von etcd, und die Dienste der Pakete.
        strace zeigt die Aufrufe für Dateien, Programme und Signale, ohne ihre
        Ergebnisse. lsof zeigt nur Sockets, und Prozesse haben keine Speicherkarten. Im Log des Kernels stehen
        OOM-Kills und was nach /dev/kmsg geschrieben wird.`,
    ],
    Shell: [
      `Im Terminal und in Containern läuft dieselbe Shell. Sie kennt kein select, kein >(…), kein flock auf einem
        Deskriptor und keine angehaltenen Jobs; eine volle Pipe beendet ihren Schreiber, statt ihn aufzuhalten;
        Maschinen haben kein Python; easyrsa fragt nach keiner Passphrase; Schlüssel von openssl sind nur der Form
        nach echt. ulimit und umask ändern nichts und scheitern auf Maschinen. ip zeigt
        das Netz und legt Dummies an. Swap, Mounts, ein neuer
        Hostname und Änderungen an Routen oder an den Regeln von kube-proxy werden abgelehnt. Neue Kernelmodule auch.
        Die meisten Einstellungen von sysctl werden nur gespeichert; auf Maschinen ist das ein Fehler.`,
      "nice und ionice führen ihren Befehl aus, ändern aber seine Priorität nicht.",
      `Skripte brauchen einen Prozessor, solange sie arbeiten. Speicher brauchen sie nur für die Blöcke von dd und für
        Eingaben über 16 MB, die sie behalten, wie tail /dev/zero. Kleine Programme brauchen ihn für ihre großen Texte
        und Puffer.`,
      `apt-get und apk installieren in Containern curl, wget, jq, openssl, vim, Clients für Datenbanken und die
        Werkzeuge für Netz und Prozesse. rsync, ipset und tc lassen sich dort installieren und sagen, dass sie nichts
        tun. Andere Pakete bringen nichts mit oder sind unbekannt. bc hat keine Anweisungen, und inotifywait sieht
        jede Sekunde nach, ob sich etwas geändert hat. tar -z packt, ohne zu komprimieren. socat kennt nur TCP und
        arbeitet immer wie mit fork.`,
    ],
    "Objekte, Ablauf, Soll und Ist": [
      "Es gibt höchstens 200 Karten. Von den meisten eigenen Arten sind nur die Besitzer bekannt, keine Verweise.",
      "Ein Ablauf hat höchstens 2000 Zeilen. Was Timer bis 15 Minuten nach einem Ausfall tun, gilt als seine Folge.",
      "„Soll und Ist“ zeigt alle Anfragen der Nutzer, gleich welcher Workload gewählt ist.",
    ],
    "Disks, Uhren und andere Störungen": [
      `Ein Szenario von „Was wäre, wenn…“ dauert höchstens zehn Minuten. Ein Pod mit längerer Toleration wird in dieser
        Zeit nicht geräumt.`,
      `Inodes und die Logs von Containern belegen keinen Platz auf der Disk. etcd und das Kubelet können auch auf
        eine volle noch schreiben.`,
      `Ein eingefrorener Server schließt den TLS-Handshake noch ab. Mit dem Hauptprozess eines Containers friert alles
        darin ein.`,
      "Nur dd mit oflag=sync oder dsync bremst eine Disk, um einen erfundenen Faktor.",
      "etcd zählt die Größe seiner Werte als JSON und kennt nur den Alarm NOSPACE.",
      "Ohne shutdownGracePeriod nimmt der Knopf zum Herunterfahren 30 s an. shutdown in einer Shell tut das nicht.",
      `Kein Zeitdienst stellt eine falsche Uhr richtig. Ein Node, dessen Uhr zurückgestellt wurde, bleibt Ready; ein
        echter kann als stumm gelten.`,
      `Ein API-Server liest sein Zertifikat nur beim Start; ein echter bemerkt auch eine neue Datei. Niemand prüft die
        Laufzeit der Server-Zertifikate von Kubelets und Admission-Webhooks. Bei etcd wird nur die Laufzeit des
        Server-Zertifikats geprüft.`,
      `Controller, CoreDNS und kube-proxy nutzen keine ServiceAccount-Tokens, darum stört sie ein neuer sa.key nicht.
        /openid/v1/jwks zeigt immer den ursprünglichen Schlüssel.`,
      `Ein Scheduler, der nach dem Einfrieren aufwacht, lässt einen Pod in Ruhe, den inzwischen ein anderer platziert
        hat. Ein echter versucht es womöglich noch einmal und meldet am Pod einen Fehler.`,
    ],
  },
};
