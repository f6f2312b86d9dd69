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
    parts: "Teile, wo Namen keinen Platz haben",
    messages: "Auf den Leitungen",
    figures: "Zahlen",
  },
  signs: {
    ready: "Bereit. Rand: Er steht in etcd. Füllung: Er läuft auf der Maschine.",
    "not-ready": "Läuft, ist aber nicht bereit für Anfragen",
    creating: "Entsteht",
    pending: "Wartet auf einen Node (Pending)",
    crash: "Abgestürzt, gescheitert oder ohne Image",
    terminating: "Terminating: Er wird beendet",
    succeeded: "Fertig",
    unknown: "Schraffiert: unbekannt oder verwaist (gelöscht, läuft aber noch)",
    believed: "Läuft nicht, wird aber noch als laufend gemeldet",
    letter: "Pods mit demselben Buchstaben gehören zu einem Workload",
    oldRevision: "Spitze Ecken: während eines Rollouts ein Pod einer alten Revision",
    newRevision: "Eine gefüllte Ecke: während eines Rollouts ein Pod der neuen Revision",
    restarts: "Ein Strich für jeden Neustart, oder ihre Zahl",
    readyContainers:
      "Einer von zwei Containern ist bereit, wie in der Spalte READY von kubectl. Sidecars zählen mit.",
    backoff: "Back-off: die Zeit, bis das Kubelet erneut einen Container startet oder sein Image lädt",
    standIn: "Vertretung für ein Programm, das nicht simuliert ist",
    left: "Hier war eben noch ein Pod",
    bar: "Viele Pods: ein Balken mit einem Teil für jeden Zustand",
    volume: "Ein Volume. Mit Schloss kann es seinen Node nicht verlassen.",
    crown: "Der Leader unter den Teilen dieses Namens",
    standby: "Ein nur umrandeter Teil ist im Standby: Er kann den Leader ablösen",
    slot: "Ein leerer Platz: Dieser Teil ist nicht gestartet. Start oder ▶ startet ihn.",
    starting: "Dieser Teil ist gestartet, läuft aber noch nicht",
    stopped: "Dieser Teil läuft nicht: Er ist gestoppt, abgestürzt oder ohne Strom",
    learner: "Ein neues etcd-Mitglied. Es kopiert das Log und zählt erst nach der Beförderung zum Quorum.",
    version:
      "Die Version von kubelet oder API-Server, solange es verschiedene gibt. Die neueste ist gefüllt.",
    log:
      "Die letzten Einträge im Log von etcd und das zuletzt geschriebene Objekt. " +
      "Gestrichelte Einträge hat das Quorum noch nicht bestätigt.",
    lease:
      "Die Lease des Nodes, die sein kubelet erneuert. Gold: Sie ist überfällig, oder Pods werden bald geräumt.",
    rules:
      "Die Netzwerkregeln des Nodes. Anfragen an einen Service durchlaufen sie; kube-proxy schreibt sie nur. " +
      "Sichtbar, wenn die Maschine gewählt ist, eine Anfrage verfolgt wird oder sie nicht mehr aktualisiert werden.",
    fold: "Öffnet kubelet, kube-proxy und containerd eines Masters. Am Handy: Tippe auf die Maschine.",
    uninitialized: "Für Pods gesperrt, bis der Cloud-Controller den Node eingerichtet hat",
    cordon: "Gesperrt (Cordon) für neue Pods",
    off: "Kein Strom: Die Maschine ist schraffiert. Ein Klick schaltet sie ein.",
    slowDisk: "Eine langsame Platte",
    meter:
      "Angeforderte CPU oder angeforderter Speicher, ein Abschnitt je Pod. " +
      "Auf großen Bildschirmen ist der Rand das Limit und der Strich die Nutzung.",
    taint: "Ein Taint. Er hält Pods fern, die ihn nicht tolerieren.",
    label: "Ein Label des Nodes. Pods können Nodes danach auswählen.",
    rejection: "Der Grund, aus dem der Scheduler den gewählten Pod nicht auf diesen Node legt",
    wire: "Das Netzwerk. Gestrichelt: Hier kommt gerade nichts an.",
    rail: "Zwischen den Mitgliedern von etcd",
    endpoint: "Der Service schickt Anfragen an diesen Pod. Wähle einen Service, um seine Linien zu sehen.",
    deadEndpoint: "Der Service schickt noch Anfragen an einen toten Pod",
    hop: "Die Schritte dessen, was der Satz erzählt, der Reihe nach",
    refused: "Am API-Server: Er hat die Anfrage abgelehnt",
    cut: "Das Netzwerk ist getrennt. Ein Klick verbindet es.",
    bad: "Das Netzwerk ist langsam oder verliert Nachrichten",
  },
  shapes: {
    write: "Schreiben",
    read: "Lesen",
    response: "Antwort, mit ihrem Code",
    watch: "Watch-Ereignis: meldet eine Änderung",
    raft: "Anfrage innerhalb von etcd (Raft)",
    "raft-reply": "ihre Antwort: + ja, − nein",
    heartbeat: "Heartbeat oder Erneuerung",
    traffic: "Anfragen der Nutzer",
    call: "Probe, Prüfung, Metriken",
    cri: "zwischen kubelet und containerd",
    stopped: "von einer NetworkPolicy aufgehalten",
    dropped: "unterwegs verloren",
  },
  figures: {
    desired: { name: "Gewünscht", means: "Wie viele Pods verlangt sind" },
    believed: { name: "Gemeldet", means: "Wie viele bereit sind, soweit der Cluster weiß" },
    actual: { name: "Laufend", means: "Wie viele wirklich laufen und bereit sind" },
    term: { name: "Term", means: "Zählt die Wahlen in etcd" },
    follower: { name: "Follower", means: "Ein Mitglied von etcd, das das Log des Leaders übernimmt" },
    log: { name: "Log", means: "Die Nummer des letzten Eintrags dieses Mitglieds" },
    commit: { name: "Commit", means: "Der letzte Eintrag, den ein Quorum bestätigt hat" },
    rev: { name: "Rev.", means: "Revision: zählt die Änderungen an den Daten in etcd" },
    watches: { name: "Watches", means: "Offene Anfragen, die jede Änderung gemeldet bekommen" },
  },
};
