import type { tries as english } from "../en/tries";

export const tries: typeof english = {
  tab: "Ausprobieren",
  intro: "Ein Knopf tut es auf der Bühne. Z nimmt es zurück.",
  items: {
    worker: {
      title: "Einen Worker ausschalten",
      explanation:
        "Seine Pods stehen sofort still. Der Cluster glaubt normalerweise an sie, " +
        "bis 50 s ein Lebenszeichen fehlt. Dann ist " +
        "der Node NotReady und bekommt einen Taint. Fünf Minuten später werden seine Pods verdrängt, und andere " +
        "starten anderswo. Schalte den Worker wieder ein. Warum etwas so ist, wie es ist, erfährst du so: Wähle es " +
        "aus und drücke `W`.",
    },
    masters: {
      title: "Den Master ausschalten, der etcd führt, dann noch einen",
      explanation:
        "Nach dem ersten wählen die anderen einen neuen Leader. Nach dem zweiten gibt es kein Quorum mehr: " +
        "Niemand kann etwas schreiben, aber was läuft, läuft weiter.",
    },
    pod: {
      title: "Einen Pod löschen, dann einen Container abstürzen lassen",
      explanation:
        "Ein neuer Pod mit neuem Namen ersetzt den gelöschten. Ein abgestürzter Container startet im selben Pod " +
        "neu und wartet nach jedem Absturz länger.",
    },
    update: {
      title: "Viele Replicas starten, dann ihr Image ändern",
      explanation:
        "Ein Rolling Update arbeitet mit zwei ReplicaSets. Sieh zu, wie es seine Grenzen einhält: Genug Pods sind " +
        "bereit, und nie gibt es zu viele.",
    },
    past: {
      title: "Zurückgehen und etwas anderes tun",
      explanation:
        "Trenne einen gesunden Worker vom Netz: Seine Pods laufen, und der Cluster weiß es nicht. Zieh dann die " +
        "Zeitleiste zurück oder klicke auf eine Zeile des Verlaufs, und tu dort etwas anderes. Ein neuer Branch " +
        "beginnt. Der alte bleibt unter „Branches“ neben der Uhr: Du kannst dort weitermachen oder beide " +
        "nebeneinander sehen.",
    },
    terminal: {
      title: "kubectl auf der Seite tippen",
      explanation:
        "Das Terminal hat `kubectl` (auch als `k`), `etcdctl` (nach `source etcd.env`), `vi`, Pipes und Dateien. Mit " +
        "`ssh` und `scp` erreichst du die Maschinen des Clusters. Versuch `kubectl apply -f web.yaml`, dann " +
        "`kubectl get pods -w`, und zeig auf eine Zeile: Die Bühne zeigt, worum es geht. Ein eigenes Manifest " +
        "wendest du an, indem du es auf die Seite ziehst. Die der Dokumentation gibt es unter ihren Adressen: " +
        "`kubectl apply -f https://k8s.io/examples/application/deployment.yaml`.",
    },
    client: {
      title: "kubectl in der eigenen Shell tippen",
      explanation:
        "Füge die Zeile ein, die `npm start` ausgibt, und behalte diese Seite im Blick. Tippe " +
        "`kubectl scale deployment/web --replicas=6`. Schalte dann die Master aus und frag noch einmal.",
    },
    controller: {
      title: "Schreibe deinen eigenen Controller",
      explanation:
        "Etwa 20 Zeilen JavaScript laufen als Pod. Teste sie dann mit Abstürzen und anderen Störungen.",
    },
  },
  off: (host) => `${host} ausschalten`,
  delete: (pod) => `${pod} löschen`,
  crash: (pod) => `${pod} abstürzen lassen`,
  scale: (name, count) => `${name} auf ${count} skalieren`,
  image: (name) => `Image von ${name} ändern…`,
  cut: (host) => `${host} vom Netz trennen`,
  terminal: "Terminal öffnen",
  connect: "kubectl verbinden",
  more: "Gut zu wissen",
  facts: [
    "Die Seite merkt sich in diesem Browser, was du getan hast, und bietet es nach dem Neuladen wieder an.",
    "Das Menü „Teilen“ macht einen Link, der sich bei diesem Augenblick öffnet, eine Datei, ein Bild oder den " +
      "Verlauf als Text. Mit `?embed` in der Adresse passt der Link in einen Rahmen auf einer anderen Seite.",
    "„Einen Cluster bauen“ im Menü „Cluster“ gibt dir leere Maschinen. Starte die Komponenten in beliebiger " +
      "Reihenfolge: Eine Liste sagt, was fehlt und warum. Beim Präsentieren startet „Bild ab“ die nächste.",
    "Das Menü „Cluster“ kann eine Situation beginnen, zum Beispiel eine Version, die abstürzt.",
    "Auf dem Telefon tippst du auf eine Maschine, einen Pod oder einen Workload: Die Leiste unten zeigt, was du " +
      "damit tun kannst.",
    "Vor Publikum drückst du `P`: Die Schrift wird groß, und die Menüs stehen unten. Das helle Design " +
      "ist dann schwarz auf weiß, für schwache Projektoren.",
  ],
};
