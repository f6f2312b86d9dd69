/** German recaps of the courses. */
import type { recap as english } from "../en/recap";

export const recap: typeof english = {
  title: "Das Wichtigste",
  progress: (done, all) => `Du hast ${done} von ${all} Lektionen geschafft.`,
  next: (course) => `Nächstes Thema: ${course}`,
  points: {
    "45 minutes": [
      "Ein gelöschter Pod wird ersetzt. Ein abgestürzter Container startet im selben Pod neu.",
      "Die Teile arbeiten über den API-Server zusammen.",
      "Ein Rolling Update wartet, bis neue Pods bereit sind.",
      "Die Pods eines toten Workers werden nach fast sechs Minuten ersetzt.",
      "Ohne Quorum in etcd laufen Pods weiter, aber du kannst nichts ändern.",
    ],
    "a day": [
      "Du sagst, was du willst. Controller arbeiten darauf hin.",
      "Requests und Taints entscheiden, wohin ein Pod passt.",
      "Angenommen heißt nicht gestartet, und gestartet nicht bereit.",
      "Ein Service findet seine Pods an ihren Labels.",
      "Daten überleben den Pod nur auf einem dauerhaften Volume.",
      "Replicas, Probes und Budgets helfen gegen verschiedene Ausfälle.",
    ],
    Pods: [
      "Das Kubelet startet Container neu. Controller ersetzen Pods.",
      "Die Container eines Pods teilen Node und IP.",
      "Readiness steuert Anfragen, Liveness Neustarts.",
      "Ein Speicher-Limit beendet, ein CPU-Limit drosselt.",
      "Secrets sind standardmäßig unverschlüsselt.",
      "Das Löschen wartet auf Container und Finalizer.",
    ],
    Networking: [
      "Clients rufen den port auf. Pods lauschen am targetPort.",
      "NodePort baut auf ClusterIP auf, LoadBalancer auf NodePort.",
      "Ein Headless Service liefert Pod-IPs.",
      "Ein Ingress leitet nach Host und Pfad weiter.",
      "port-forward umgeht die Regeln des Service.",
      "Verfolge einen Fehler bis zur letzten Station.",
    ],
    Workloads: [
      "Ein Deployment ersetzt verlorene Pods und aktualisiert sie schrittweise.",
      "Ein DaemonSet startet einen Pod je Node. Ein Job läuft bis zum Abschluss.",
      "Quotas begrenzen, was angelegt wird, und Taints, wo es läuft.",
      "Auf einem PersistentVolume überdauern Daten den Pod.",
    ],
    Failures: [
      "Ein unerreichbarer Node kann ausgefallen oder nur vom Netz getrennt sein.",
      "Seine Pods werden nach fast sechs Minuten ersetzt.",
      "Ohne Quorum in etcd laufen Pods weiter, aber Schreibzugriffe scheitern.",
      "Verteile Master und Pods auf drei Zonen.",
    ],
    Administration: [
      "Verwaltete Master sind keine Nodes.",
      "Eine Anfrage, die keine Regel erlaubt, ist verboten.",
      "Räume Nodes einzeln, mit einem Disruption Budget.",
      "Aktualisiere erst die Control Plane, dann die Kubelets.",
    ],
    Security: [
      "Wer Secrets auflisten oder Pods anlegen darf, kann die Secrets des Namespace lesen.",
      "Ein Container läuft als root, wenn weder Image noch Security Context einen anderen Benutzer nennt.",
      "Pod Security Admission lehnt neue Pods ab. Laufende stoppt sie nicht.",
    ],
    Helm: [
      "--set überschreibt eine Values-Datei, und diese die Standardwerte. Ein unbekannter Schlüssel wirkt nicht.",
      "Ein Upgrade mit neuen Werten verwirft deine früheren, wenn du sie nicht übergibst oder übernimmst.",
      "Eine Prüfsumme in der Pod-Vorlage macht aus einer geänderten ConfigMap einen Rollout.",
    ],
    Internals: [
      "Der Cache eines Informers kann veraltet sein.",
      "CRI, CNI und CSI binden Runtime, Netzwerk und Speicher an.",
      "Eine Custom Resource wirkt erst, wenn ein Controller sie liest.",
    ],
    "distributed systems": [
      "Eine stille Maschine kann tot sein oder nur abgeschnitten.",
      "etcd braucht ein Quorum. Vier Mitglieder überstehen nicht mehr Ausfälle als drei.",
      "Ein abgeschnittener Leader kann nichts festschreiben.",
      "Eine Änderung an einer alten Version wird abgelehnt.",
      "Ein Backup von etcd enthält Objekte, nicht die Daten deiner Apps.",
    ],
    "towards the CKA": [
      "Events und Conditions sagen, warum ein Pod oder Node hängt.",
      "401 fragt, wer du bist. 403 sagt, dass du nicht darfst.",
      "Ein Drain achtet Budgets. etcd braucht ein Quorum und ein Backup.",
      "Services brauchen passende Labels, Ingresses und Gateways einen Controller.",
      "Requests, Taints und Volumes entscheiden, wo ein Pod laufen kann.",
    ],
    Incidents: [
      "Beginne mit dem, was Nutzer merken, und folge ihm Teil für Teil.",
      "Lies Events, Conditions und Logs, bevor du etwas änderst.",
      "Zeigt kubectl keine Ursache, sieh mit ssh auf der Maschine nach.",
      "Behebe die Ursache, sonst kommt das Symptom zurück.",
      "Es ist erst vorbei, wenn die Reparatur hält.",
    ],
  },
};
