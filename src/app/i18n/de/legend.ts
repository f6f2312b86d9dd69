/** German messages for the stage legend. */
import type { LegendMessages } from "../en/legend";
import { about } from "./about";

export const legend: LegendMessages = {
  about,
  title: "Legende",
  close: "Schließen",
  groups: {
    pods: "Pods: Jede Box ist einer und enthält Container",
    machines: "Maschinen",
    lines: "Linien",
    loops: "Die Ansicht Loops",
    parts: "Teile, wo Namen keinen Platz haben",
    messages: "Auf den Leitungen",
    figures: "Zahlen",
  },
  signs: {
    ready:
      "Gefüllt: bereit. Ein Pod zeigt das Tag seines Images. In jedem anderen Zustand ist er gestrichelt.",
    "not-ready": "Läuft, ist aber nicht bereit für Anfragen",
    creating: "Entsteht",
    pending: "Wartet auf einen Node (Pending)",
    crash: "Ein Fehler, mit dem Wort von kubectl, etwa CrashLoopBackOff",
    terminating: "Terminating: Er wird beendet",
    succeeded: "Fertig",
    unknown: "Schraffiert: unbekannt oder verwaist (gelöscht, läuft aber noch)",
    believed: "Läuft nicht, wird aber noch als laufend gemeldet",
    letter: "Pods mit demselben Buchstaben gehören zu einem Workload",
    versions: "Jede Version hat eine Farbe und eine Form: an ihren Pods, Anfragen und Antworten",
    oldRevision: "„alt“ und spitze Ecken: ein alter Pod, in einem Rollout ohne neue Version",
    newRevision: "„neu“ oder eine gefüllte Ecke: ein neuer Pod, in einem solchen Rollout",
    restarts: "Zahl der Neustarts",
    readyContainers:
      "Einer von zwei Containern ist bereit, wie in der Spalte READY von kubectl. Sidecars zählen mit.",
    backoff: "Back-off: die Zeit, bis das Kubelet erneut einen Container startet oder sein Image lädt",
    standIn: "Das Programm oder eine seiner Einstellungen ist nicht simuliert",
    left: "Hier war eben noch ein Pod",
    bar: "Viele Pods: ein Balken mit einem Teil für jeden Zustand",
    volume: "Ein Volume. Mit Schloss kann es seinen Node nicht verlassen.",
    crown: "Der Leader von etcd oder unter den Instanzen einer Komponente",
    active:
      "Eine ausgefüllte Komponente läuft und ist aktiv. Wähle einen Master, um kubelet und containerd zu sehen.",
    standby: "Ein Symbol ohne Namen ist im Standby: Es kann die führende Instanz ablösen",
    slot: "Ein leerer Platz: Dieser Teil ist nicht gestartet. Start oder ▶ startet ihn.",
    starting: "Dieser Teil startet oder stoppt gerade",
    stopped: "Dieser Teil läuft nicht: Er ist gestoppt, abgestürzt oder ohne Strom",
    learner: "Ein neues etcd-Mitglied. Es kopiert das Log und zählt erst nach der Beförderung zum Quorum.",
    version:
      "Die Version von kubelet oder API-Server, solange es verschiedene gibt. Die neueste ist gefüllt.",
    etcdValue:
      "Die Replicas des Workloads im Fokus, wie dieses etcd-Mitglied sie speichert. " +
      "Gold: der Eintrag, den der Schritt schreibt. Gestrichelt: Das Mitglied ist im Rückstand.",
    countdown:
      "Die Zeit, bis der Node einer ausgefallenen Maschine NotReady wird, und dann bis zur Räumung seiner Pods",
    rules:
      "Die Netzwerkregeln des Nodes. Anfragen an einen Service durchlaufen sie; kube-proxy schreibt sie nur. " +
      "Sichtbar, wenn die Maschine gewählt ist, eine Anfrage verfolgt wird oder sie nicht mehr aktualisiert werden.",
    uninitialized: "Für Pods gesperrt, bis der Cloud-Controller den Node eingerichtet hat",
    cordon: "Gesperrt (Cordon) für neue Pods. Nach einem Drain sind auch seine Pods fort.",
    off: "Netzschalter: Ein Klick schaltet die Maschine aus, der nächste wieder ein. Ohne Strom ist sie rot.",
    reportedReady: "Die Maschine steht still oder ist getrennt, aber ihr Node ist noch als Ready gemeldet",
    slowDisk: "Eine langsame Disk",
    meter:
      "Angeforderte CPU oder angeforderter Speicher, ein Abschnitt je Pod. " +
      "Auf großen Bildschirmen ist der Rand das Limit und der Strich die Nutzung.",
    taint: "Ein Taint. Er hält Pods fern, die ihn nicht tolerieren.",
    label: "Ein Label des Nodes. Pods können Nodes danach auswählen.",
    rejection: "Der Grund, aus dem der Scheduler den gewählten Pod nicht auf diesen Node legt",
    rail: "Der etcd-Cluster: Jedes Mitglied spricht mit allen anderen",
    quorum:
      "Ein Haken für jedes etcd-Mitglied, das antwortet oder abstimmt. Schreiben braucht mehr als die Hälfte.",
    hop: "Die Reihenfolge der Komponenten in einer Kette von Ursachen",
    refused: "Am API-Server: Er hat die Anfrage abgelehnt",
    cut: "Das Netzwerk ist getrennt. Ein Klick verbindet es.",
    bad: "Das Netzwerk ist langsam oder verliert Nachrichten",
    settled: "Abgeglichen: Der Loop hat nichts zu tun. Seine zwei Zahlen stammen aus seinem eigenen Cache.",
    working: "Aktiv: Der Loop hat etwas zu tun, oder wartet auf einen Countdown",
    held: "Zurückgestellt: Der Loop wartet absichtlich, etwa bei einem pausierten Rollout",
    blocked: "Blockiert: Der Loop kann seine Arbeit nicht erledigen",
    loopStopped: "Gestoppt: Der Prozess des Loops läuft nicht, also ändern sich seine Zahlen nicht",
    disconnected: "Der Prozess läuft, erreicht aber keinen API-Server",
    loopPath:
      "Ein Watch (gepunktet) meldet die Änderung, der Loop schreibt an den API-Server (Write), " +
      "und etcd speichert (Store)",
  },
  meanings: {
    idle: "Eine Netzwerkverbindung: Diese beiden erreichen einander",
    request: "Eine Anfrage oder ein Schreibzugriff",
    watch: "Ein Watch: Der API-Server meldet einer Komponente eine Änderung",
    response: "Eine Antwort",
    owns: "Eine Owner Reference, vom Besitzer zum abhängigen Objekt",
    refers: "Ein Verweis über einen Namen oder einen Selector",
    mounts: "Der Pod hängt dieses Volume ein",
    former: "Eine Verbindung, die ausgefallen oder gerade beendet ist",
  },
  lineStates: {
    ok: "Anfragen auf dieser Linie gelingen. Wähle einen Service, um die Linien zu seinen Pods zu sehen.",
    current: "Der aktuelle Schritt",
    failed: "Anfragen auf dieser Linie schlagen fehl, oder der Verweis führt ins Leere",
  },
  shapes: {
    write: "Ein Schreibzugriff oder seine Kopie in etcd. Die Beschriftung nennt, was er ändert.",
    watch: "Ein Watch-Event: Es meldet eine Änderung. Ohne Beschriftung ist es eine Raute.",
    lost: "Eine verlorene Nachricht oder ein gescheiterter Schreibzugriff",
    reason: "Warum eine Komponente handelt, nach dem, was sie weiß",
    heartbeat:
      "Ein Heartbeat: Das Kubelet hat seine Lease erneuert. Geht er verloren, ist das Herz leer und rot.",
    traffic: "Eine erfolgreiche Anfrage eines Nutzers. Nur wenige werden gezeigt.",
    failed: "Hier ist die Anfrage eines Nutzers gescheitert",
    stopped: "Eine NetworkPolicy blockiert die Verbindung",
    dropped: "Ein anderer Aufruf, der verloren geht",
  },
  figures: {
    desired: { name: "Gewünscht", means: "Wie viele Pods verlangt sind" },
    created: { name: "Erstellt", means: "Pod-Objekte, die weder beendet werden noch fertig sind" },
    scheduled: { name: "Eingeplant", means: "Erstellte Pods, die einen Node haben" },
    running: { name: "Laufend", means: "Eingeplante Pods, deren Container laufen" },
    ready: { name: "Ready", means: "Pods mit der Condition Ready, wie kubectl sie meldet" },
    actual: { name: "Erreichbar", means: "Pods, die wirklich laufen und antworten, auch beim Beenden" },
    believed: { name: "Gemeldet", means: "Wie viele bereit sind, soweit der Cluster weiß" },
    budget: {
      name: "Budget",
      means: "Ein PodDisruptionBudget: So viele Pods müssen bei Evictions bereit bleiben",
    },
    term: { name: "Term", means: "Zählt die Wahlen in etcd" },
    follower: { name: "Follower", means: "Ein Mitglied von etcd, das das Log des Leaders übernimmt" },
    log: { name: "Log", means: "Die Nummer des letzten Eintrags dieses Mitglieds" },
    commit: { name: "Commit", means: "Der letzte Eintrag, den ein Quorum bestätigt hat" },
    rev: { name: "Rev.", means: "Revision: zählt die Änderungen an den Daten in etcd" },
    watches: { name: "Watches", means: "Offene Anfragen, die jede Änderung gemeldet bekommen" },
  },
};
