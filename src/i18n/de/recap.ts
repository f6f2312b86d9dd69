/** German recaps of the courses. */
import type { recap as english } from "../en/recap";

export const recap: typeof english = {
  title: "Das hast du gelernt",
  progress: (done, all) => `Du hast ${done} von ${all} Lektionen geschafft.`,
  next: (course) => `Nächster Kurs: ${course}`,
  points: {
    "The parts of a cluster": [
      "Master entscheiden. Auf Workern laufen deine Pods.",
      "Der API-Server prüft jede Änderung. etcd speichert sie mit Mehrheit.",
      "Controller stellen den Sollzustand her.",
      "Der Scheduler wählt den Node. Das Kubelet lässt die Runtime Container starten.",
      "kube-proxy schreibt die Regeln, die zu Pods führen.",
      "Der Cloud-Controller bestellt Load Balancer.",
    ],
    "Build a cluster": [
      "etcd und API-Server speichern nur Objekte.",
      "Controller legen Pods an. Der Scheduler gibt ihnen einen Node.",
      "Ein Kubelet meldet seinen Node an und braucht eine Runtime.",
      "In der Cloud wartet ein neuer Node auf den Cloud-Controller.",
      "Nutzer brauchen die Regeln von kube-proxy.",
      "etcd braucht die Mehrheit, ein Scheduler die Lease.",
    ],
    "45 minutes": [
      "Ein gelöschter Pod wird ersetzt. Ein abgestürzter Container startet im selben Pod neu.",
      "Die Teile arbeiten über den API-Server zusammen.",
      "Ein Rolling Update wartet, bis neue Pods bereit sind.",
      "Die Pods eines toten Workers werden nach fast sechs Minuten ersetzt.",
      "Ohne Mehrheit in etcd laufen Pods weiter, aber du kannst nichts ändern.",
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
    "Extend Kubernetes": [
      "Eine CustomResourceDefinition fügt eine Art hinzu.",
      "Der API-Server prüft und speichert ihre Objekte nur.",
      "Nichts geschieht, bis ein Controller sie liest.",
    ],
    "distributed systems": [
      "Eine stille Maschine kann tot sein oder nur abgeschnitten.",
      "etcd braucht eine Mehrheit. Vier Mitglieder überstehen nicht mehr Ausfälle als drei.",
      "Ein abgeschnittener Leader kann nichts festschreiben.",
      "Eine Änderung an einer alten Version wird abgelehnt.",
      "Ein Backup von etcd enthält Objekte, nicht die Daten deiner Apps.",
    ],
    "towards the CKA": [
      "Events und Conditions sagen, warum ein Pod oder Node hängt.",
      "401 fragt, wer du bist. 403 sagt, dass du nicht darfst.",
      "Ein Drain achtet Budgets. etcd braucht eine Mehrheit und ein Backup.",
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
