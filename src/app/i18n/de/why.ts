/** German messages for the "Why" view. */
import type { PolicyPeerView, Reasons } from "../../../scene/why/reasons";
import type { Component } from "../../../shared/contracts/components";
import { story } from "./story";
import type { WhyMessages } from "../en/why";
import { baseName } from "../../../shared/text/path";
import { httpErrorText } from "./problems";
import { denialReason } from "./policy-denial";
import { nameList } from "../name-list";
import { deletionWait, drainWait } from "./endings";
import { decimalText, spanText } from "../units";
import { instanceName } from "./start-stop";
import { scalingDecisionText } from "./scaling-decision";
import { plural } from "./plural";
import { problems } from "./problems";
import { status } from "./status";
import { storageProblems } from "./storage-captions";
import { logs } from "./logs";
import { accessReasons } from "./why-access";
import { because, containerReasons, retry } from "./why-container";
import { and, sharedReasons } from "./diagnosis";
import { links } from "./links";
import { causeAndCheck, checkText } from "../link-lines";
import { captionAdvice } from "./caption-advice";
import { obstacleText } from "./obstacles";

const span = (seconds: number): string => spanText(seconds * 1e6);

const one = (names: readonly string[], verb: string, verbs: string): string =>
  names.length === 1 ? `Policy ${names[0]} ${verb}` : `die Policies ${and(names)} ${verbs}`;

/** Describes the peers that a rule selects. */
function peerText({ pods, namespaces, block, except = [] }: PolicyPeerView): string {
  if (block !== undefined)
    return `${block.includes("/") ? "Adressen aus " : ""}${block}${except.length > 0 ? ` außer ${and(except)}` : ""}`;
  const who = pods === "" ? "alle Pods" : `Pods mit ${pods}`;
  if (namespaces === undefined) return `${who} aus dem eigenen Namespace`;
  return namespaces === "" ? `${who} aus jedem Namespace` : `${who} aus Namespaces mit ${namespaces}`;
}

const MISSING: Readonly<Record<Component, string>> = {
  etcd: "Kein etcd läuft: Der Cluster kann nichts speichern.",
  "kube-apiserver": "Kein API-Server läuft: Niemand kann Objekte lesen oder ändern.",
  "kube-controller-manager":
    "Keine Controller laufen: Niemand legt Pods an oder trägt sie bei einem Service ein.",
  "kube-scheduler": "Kein Scheduler läuft: Niemand wählt einen Node für einen Pod.",
  "cloud-controller-manager":
    "Kein Cloud-Controller-Manager läuft: Niemand bestellt bei der Cloud einen Load Balancer.",
  containerd: "Auf keinem Worker läuft containerd: Keiner kann Container starten.",
  kubelet: "Auf keinem Worker läuft ein Kubelet: Keiner kann einen Pod aufnehmen.",
  "kube-proxy": "Kein kube-proxy läuft: Niemand schreibt die Regeln, die vom Service zu seinen Pods führen.",
};

const listed = nameList("und");
/** A cluster can have many zones. */
const MAX_PLACES = 3;

function pinnedVolumeText({ claim, scope, names, others }: Reasons["volume-pinned"]): string {
  const [area, areas] = scope === "zone" ? ["Zone", "Zonen"] : ["Region", "Regionen"];
  const where =
    scope === "label"
      ? `braucht einen Node mit ${names.join(" oder ")}`
      : `liegt ${scope === "node" ? "auf" : `in ${area}`} ${and(names)}`;
  const nodes = others
    .slice(0, MAX_PLACES)
    .map(
      ({ place, nodes }) =>
        ` ${listed(nodes, "Nodes")} ${nodes.length === 1 ? "steht" : "stehen"} in ${place || `keiner ${area}`}.`,
    );
  const rest = others.length - MAX_PLACES;
  const more = rest > 0 ? ` Andere stehen in ${rest} weiteren ${rest === 1 ? area : areas}.` : "";
  return `Das Volume des Claims ${claim} ${where}.${nodes.join("")}${more}`;
}

const reasons: WhyMessages["reasons"] = {
  ...accessReasons,
  "no-power": ({ host }) => `${host} hat keinen Strom.`,
  "cut-off": ({ host }) => `${host} ist von allen anderen abgeschnitten.`,
  "link-cut": ({ host, machines }) =>
    `Das Netzwerk zwischen ${host} und ${listed(machines, "anderen Maschinen")} ist getrennt.`,
  "cloud-outage": () => "Die API des Cloud-Providers ist ausgefallen.",
  barred: ({ host }) => `Die Firewall von ${host} lässt die Maschine nicht zur API.`,
  fault: ({ fault, target, seconds }) =>
    fault === "clock-skew"
      ? `Die Uhr von ${target} geht ${span(Math.abs(seconds))} ${seconds > 0 ? "vor" : "nach"}.`
      : [story.captions["fault-began"]({ fault, target })].flat().join(" "),
  "slow-disk": ({ host, times: count }) => `Die Disk von ${host} ist ${count}-mal so langsam wie sonst.`,
  "bad-link": ({ host, ms, percent }) =>
    `Zwischen ${host} und der API ` +
    (percent > 0
      ? `gehen ${decimalText(percent)} % der Pakete verloren.`
      : `braucht jedes Paket ${decimalText(ms)} ms länger.`),
  "process-down": ({ host, process }) => `${process} läuft nicht auf ${host}.`,
  "process-starting": ({ host, process }) => `${process} startet gerade auf ${host}.`,
  "not-started": ({ host, process }) => `${process} läuft auf ${host} nicht und wartet auf den Start.`,
  "exits-without": ({ host, process, dependency }) =>
    `${process} auf ${host} endet nach jedem Start: ${dependency} läuft dort nicht.`,
  "back-off": ({ process, seconds }) =>
    `Das Kubelet wartet, bevor es ${process} neu startet.${retry(seconds)}`,

  "component-missing": ({ component }) => MISSING[component],
  obstacle: ({ obstacle }) => obstacleText(obstacle),
  "no-quorum": ({ alive, members }) =>
    `Kein Quorum in etcd (${alive} von ${members}): Nichts kann geschrieben und kaum etwas gelesen werden.`,
  "master-joining": ({ host }) => `${host} tritt der Control Plane bei. kubeadm startet die Komponenten.`,
  "master-leaving": ({ host }) => `${host} wird aus dem Cluster entfernt.`,
  "etcd-learner": ({ percent }) =>
    `etcd ist hier ein Learner mit ${percent} % des Logs. Bis zur Beförderung hat er keine Stimme.`,
  "etcd-starting": () => "etcd startet gerade.",
  "no-space": () =>
    "etcd ist voll (NOSPACE): Bis der Alarm aufgehoben ist, wird nichts gespeichert. " +
    "Prüfe, ob compact und defrag genug Platz schaffen.",
  "no-api": () => "Kein API-Server ist erreichbar.",

  "not-recorded": () => "In etcd steht nichts davon.",
  forgotten: () => "Was vor so langer Zeit aufgezeichnet wurde, ist nicht mehr da.",
  ending: ({ seconds }) =>
    seconds > 0 ? `Der Pod soll enden und hat dafür noch ${seconds} s.` : "Der Pod soll enden.",
  "ending-unheard": ({ host }) =>
    `Der Pod soll enden, aber ${host} schweigt: Niemand kann sagen, ob es geschehen ist. ${deletionWait}`,
  "ending-unready": ({ host }) =>
    `Der Pod soll enden, aber ${host} ist nicht bereit und hat ihn noch nicht beendet.`,
  "tolerates-unready": ({ host, seconds }) =>
    `${host} meldet, nicht bereit zu sein. Bleibt das so, wird der Pod in ${seconds} s entfernt.`,
  "ended-by-kubelet": ({ message }) =>
    `Das Kubelet hat den Pod beendet, er bleibt als Failed in der Liste${because(message)}`,
  "fits-nowhere": ({ message }) => `Kein Node passt${because(message)}`,
  nominated: ({ host, victims }) =>
    `Der Pod ist für ${host} nominiert und wartet auf ` +
    (victims.length === 0
      ? "den nächsten Versuch des Schedulers."
      : victims.length === 1
        ? `das Ende des verdrängten Pods ${victims[0]}.`
        : `das Ende verdrängter Pods: ${listed(victims, "Pods")}.`),
  "needs-label": ({ labels, nodes }) =>
    `Verlangt ist das Node-Label ${labels.join(" oder ")}, das ` +
    (nodes.length === 0
      ? "kein Node hat."
      : `nur ${listed(nodes, "Nodes")} ${nodes.length === 1 ? "hat" : "haben"}.`),
  "managed-masters": () =>
    "Die Master betreibt der Anbieter. Sie sind keine Nodes, daher kann dort kein Pod laufen.",
  "volume-pinned": pinnedVolumeText,
  "not-looked-at": () => "Der Scheduler hat den Pod noch nicht angesehen.",
  gated: ({ name }) => `Kein Scheduler sieht den Pod an, bis jemand sein Gate ${name} entfernt.`,
  tolerates: ({ host, seconds }) =>
    seconds > 0
      ? `${host} schweigt. Der Node hat noch ${seconds} s, um zurückzukommen, dann wird der Pod entfernt.`
      : `${host} schweigt schon zu lange: Der Pod wird entfernt.`,
  ...sharedReasons,
  ...containerReasons,
  starting: ({ host }) => `${host} lädt noch das Image oder startet die Container.`,
  "not-ready": ({ message }) => `Der Pod ist nicht bereit${because(message)}`,
  failed: ({ reason, message }) => `Der Pod ist gescheitert${reason && `, ${reason}`}${because(message)}`,
  done: () => "Die Arbeit ist erledigt.",
  "mirror-deleted": ({ host }) =>
    "Dieser Mirror-Pod wird gelöscht. Das beendet den statischen Pod nicht: " +
    `Das Kubelet startet ihn aus einem Manifest auf ${host}.`,
  "no-mirror": () => "Der Pod hat gerade keinen Mirror-Pod, daher zeigt kubectl ihn nicht.",
  forbidden: ({ account, verb, resource, name, namespace, seconds }) =>
    `Der Pod hat eine Anfrage gesendet, die der API-Server vor ${span(seconds)} abgelehnt hat: ` +
    `Dem ServiceAccount ${account} fehlte das Recht ${verb} auf ${resource}${name && ` namens ${name}`} ` +
    (namespace ? `im Namespace ${namespace}.` : "auf Cluster-Ebene."),

  kept: ({ kind, name, want }) =>
    kind === "DaemonSet"
      ? `Weil ${name} auf jedem Node einen Pod möchte.`
      : kind === "Job"
        ? `Weil der Job ${name} erledigt werden soll.`
        : `Weil du ${plural(want, "Pod", "Pods")} von ${name} möchtest.`,
  static: ({ host }) => `Weil das Manifest auf ${host} liegt: Das Kubelet dort hält den Pod am Laufen.`,
  "custom-owner": ({ kind, name }) =>
    `Der Pod gehört zu ${kind} ${name}. Wie viele Pods es gibt, entscheidet der Controller dieser Art.`,
  "by-controller": ({ kind, name }) => `Weil dein Controller ${kind} ${name} erstellt hat, ohne Besitzer.`,
  yours: () => "Weil du den Pod erstellt hast. Niemand ersetzt ihn, wenn er weg ist.",

  owned: ({ kind, name }) => `Das Objekt gehört ${kind} ${name}. Sind alle Besitzer weg, wird es gelöscht.`,
  "owner-gone": ({ kind, name }) =>
    `Der Besitzer, ${kind} ${name}, ist weg. Darum kümmert sich der Garbage Collector.`,
  "no-object": ({ kind, name }) => `${kind} ${name} gibt es nicht.`,
  unowned: () => "Das Objekt hat keinen Besitzer. Es bleibt, bis jemand es löscht.",
  finalizers: ({ text }) => `Das Objekt wurde gelöscht und wartet auf seine Finalizer: ${text}.`,
  "names-missing": ({ kind, name }) => `Das Objekt nennt ${kind} ${name}, doch das gibt es nicht.`,
  "matches-none": ({ selector }) => `Kein Pod passt zum Selector ${selector || "{}"}.`,
  "used-by": ({ pods }) => (pods === 1 ? "Ein Pod nutzt das Objekt." : `${pods} Pods nutzen das Objekt.`),

  paused: () => "Der Rollout ist angehalten.",
  held: ({ hold }) =>
    ({
      suspended: "Der Workload ist ausgesetzt (suspend) und startet nichts Neues.",
      partition:
        "Der Rollout hat seine Partition erreicht. Pods mit kleinerer Nummer behalten das alte Template.",
      "on-delete":
        "Die Update-Strategie ist OnDelete: Ein alter Pod wird erst ersetzt, wenn er gelöscht wird.",
      forbid: "Läufe fallen aus: Ein Job ist noch aktiv, und die concurrencyPolicy ist Forbid.",
      gated: "Der Pod wartet, bis seine Scheduling Gates entfernt sind.",
    })[hold],
  "workload-failed": ({ message }) => `Der Workload ist fehlgeschlagen${because(message)}`,
  converging: () => "Der gewünschte Zustand ist noch nicht erreicht.",
  completions: ({ succeeded, want }) => `${succeeded} von ${want} Durchläufen waren erfolgreich.`,
  cron: ({ schedule, active, nextRun }) =>
    (nextRun
      ? `Der nächste Lauf ist in ${spanText(nextRun.wait)} (${nextRun.time} UTC).`
      : "Es ist kein Lauf geplant.") + ` Der Zeitplan ist ${schedule}. Aktive Jobs: ${active}.`,
  autoscaler: ({ decision }) => scalingDecisionText(decision),
  rolling: ({ held, minAvailable, maxTotal }) => {
    const keeps = `Mindestens ${minAvailable} müssen verfügbar sein (maxUnavailable): Deshalb bleiben die alten Pods.`;
    const stops = `Höchstens ${maxTotal} darf es geben (maxSurge): Deshalb warten die neuen.`;
    return held === "both" ? `${keeps} ${stops}` : held === "old" ? keeps : stops;
  },
  "ordered-wait": (wait) =>
    `${status.diagnosis.orderedWait(wait)}, denn ein StatefulSet ändert seine Pods der Reihe nach.`,
  "not-made": ({ message }) => `Die Pods können nicht erstellt werden${because(message)}`,
  lacks: ({ ready, want, pod }) => `${ready} von ${want} sind bereit${pod && `; ${pod} ist es nicht`}.`,
  "as-declared": ({ name, want }) => `${name} ist wie gewünscht: ${want} von ${want} bereit.`,

  "no-claim": ({ name }) => `Er wartet auf einen Claim ${name}, doch es gibt keinen, der so heißt.`,
  unbound: ({ name, message }) => `Der Claim ${name} hat noch kein Volume${because(message)}`,
  "claim-held": (values) => storageProblems["claim-held"](values).join(" "),
  "volume-held": (values) => storageProblems["volume-held"](values).join(" "),
  "claim-blocked": (values) => storageProblems["claim-blocked"](values).join(" "),
  attaching: ({ name, host }) => `Die Disk von ${name} ist auf dem Weg zu ${host}.`,
  "not-attached": ({ name, host }) => `Die Disk von ${name} hängt nicht an ${host}.`,
  "attached-elsewhere": ({ name, host }) =>
    `Die Disk von ${name} hängt noch an ${host} und kann nur an einer Maschine zugleich sein.`,
  "volume-taken": ({ name, claim }) =>
    `Für den Claim ist kein Volume frei: ${name} ist an ${claim} gebunden, und ein Volume gehört nur einem Claim.`,
  "volume-available": ({ storageClass }) =>
    `Kein Claim ist daran gebunden. Nur einer mit storageClassName "${storageClass}" kommt infrage. ` +
    "Ein Claim ohne dieses Feld erhält die Standard-StorageClass, falls es eine gibt.",
  "volume-free": ({ name }) =>
    `Kein Pod benutzt ${name}. Was darauf geschrieben wurde, bleibt für den nächsten.`,
  "volume-used": ({ name, pod, host }) => `${pod} auf ${host} benutzt ${name}.`,

  "broken-link": ({ problem }) => story.linkLines(problem)[0],
  diagnosis: ({ problem, isFieldOnly }) => (isFieldOnly ? checkText : causeAndCheck)(problem, links),
  "link-detail": ({ problem }) => story.linkLines(problem)[1],
  "selects-none": ({ selector }) => `Der Service wählt keinen Pod: Keiner hat ${selector}.`,
  "selects-unready": ({ selector, pods }) =>
    `Der Service hat niemanden, dem er Anfragen schicken kann: Von ${pods} Pods mit ${selector} ist keiner bereit.`,
  "selects-nothing": () => "Der Service wählt selbst keine Pods: Seine Endpoints schreiben andere.",
  "external-name": ({ name }) =>
    `Der Service ist ein DNS-Alias (CNAME) für ${name} und braucht keine Endpoints.`,
  "port-not-found": ({ name }) =>
    `Kein Container-Port der bereiten Pods heißt ${name}, wie es der targetPort verlangt.`,
  "port-name-mismatch": ({ slice, name }) =>
    `Dem EndpointSlice ${slice} fehlt ein Port ${name ? `namens ${name}` : "ohne Namen"}. ` +
    "Die Portnamen müssen übereinstimmen.",
  "balancer-pending": () => "Bisher geht nur ein Node-Port. Die Cloud richtet den Load Balancer noch ein.",
  "no-address": () => "Die Cloud hat dem Service noch keine Adresse gegeben.",
  serves: ({ selector, ready, isHeadless }) =>
    isHeadless
      ? `Der Service ist headless: DNS liefert die Adressen der bereiten Pods mit ${selector}, derzeit ${ready}. ` +
        "Clients verbinden sich direkt, daher setzt keine Regel seinen Port auf den targetPort um."
      : ready === 1
        ? `Der Service schickt Anfragen an 1 bereiten Pod mit ${selector}.`
        : `Der Service schickt Anfragen an ${ready} bereite Pods mit ${selector}.`,

  "no-controller": ({ name }) =>
    `Es läuft kein Controller, der sich darum kümmert${name && ` (Klasse ${name})`}. ` +
    "Prüfe, ob einer installiert ist.",
  "unmodelled-controller": ({ name }) =>
    `Der Controller${name && ` (${name})`} wird hier nicht simuliert, daher kommt keine Anfrage durch. ` +
    "In einem echten Cluster kann es funktionieren.",
  "no-class": () =>
    "Es ist keine Klasse genannt, und ohne Klasse kümmert sich kein laufender Controller darum.",
  "unknown-class": ({ name }) =>
    `Es gibt keine Klasse ${name}, und kein laufender Controller kümmert sich darum.`,
  "address-soon": () =>
    "Der Controller kümmert sich darum. Sobald er eine Adresse hat, trägt er sie binnen einer Minute ein.",
  "leads-nowhere": ({ place, message }) => `Wer ${place} aufruft, bekommt 503${because(message)}`,
  "broken-backend": (problem) => `${problems["broken-backend"](problem)}.`,
  "service-elsewhere": ({ name, namespaces, isIngress }) =>
    `Einen Service ${name} gibt es ` +
    `${namespaces.length === 1 ? "im Namespace" : "in"} ${listed(namespaces, "Namespaces")}. ` +
    (isIngress
      ? "Ein Ingress kann nur die Services seines eigenen Namespace nutzen."
      : "Prüfe, ob die Route diesen meint. " +
        "Ein backendRef in einen anderen Namespace setzt dort einen ReferenceGrant voraus."),
  "in-its-words": ({ message }) => `Der Controller sagt: ${message}`,
  "leads-on": ({ address }) => `Erreichbar unter ${address}, und alles, wohin es führt, ist da.`,

  "stand-in": () =>
    "Hier läuft ein Ersatz. Er besteht Prüfungen, an denen das echte Programm scheitern kann: runAsNonRoot, " +
    "Probes auf Dateien und fast jeden Pfad, Abfragen von Prometheus.",

  stopped: ({ way, from, to, port, policies }) =>
    port === 53 && way === "out"
      ? `${from} kann keine Namen nachschlagen: ${one(policies, "lässt", "lassen")} ihn nicht zum DNS.`
      : `${from} erreicht ${to} auf Port ${port} nicht: ${one(policies, "lässt", "lassen")} ihn nicht ` +
        `${way === "in" ? "herein" : "hinaus"}.`,
  "rule-mismatch": ({ denial }) =>
    `${denialReason(denial)} Prüfe ${denial.field} in ${baseName(denial.policy)}.`,
  "would-need": ({ way, pod, peers, on }) =>
    `Dafür bräuchte es eine Policy für ${pod}, die auf Port ${on} ` +
    `${way === "in" ? "hereinlässt" : "hinauslässt"}: ${and(peers.map(peerText))}.`,
  masqueraded: () =>
    "Was ein anderer Node angenommen hat, kommt mit dessen Adresse, nicht mit der des Nutzers.",
  "shut-out": ({ name, policies }) =>
    `${name} ist für Nutzer geschlossen: ${one(policies, "lässt", "lassen")} sie nicht herein.`,
  guarded: ({ way, policies }) =>
    `${way === "in" ? "Wer ihn erreicht" : "Wen er erreicht"}, entscheidet ${one(policies, "", "").trim()}.`,
  "policy-selects": ({ selector, pods }) =>
    `Sie gilt für ${selector === "" ? "alle Pods ihres Namespace" : `die Pods mit ${selector}`}: ` +
    `${pods === 0 ? "zurzeit keinen" : pods === 1 ? "zurzeit einen" : `zurzeit ${pods}`}.`,
  "policy-silent": ({ way }) =>
    way === "in" ? "Wer herein darf, sagt sie nicht." : "Wohin sie dürfen, sagt sie nicht.",
  "policy-shuts": ({ way }) => (way === "in" ? "Niemand darf herein." : "Sie dürfen nirgendwohin."),
  "policy-lets": ({ way, peers, ports }) => {
    const where =
      ports.length === 0 ? "" : `, auf ${ports.length === 1 ? "Port" : "den Ports"} ${and(ports)}`;
    const who = peers.length === 0 ? "alle" : and(peers.map(peerText));
    return `${way === "in" ? "Herein dürfen" : "Erreichbar sind für sie"}: ${who}${where}.`;
  },

  "provider-machine": ({ host }) =>
    `Der Cloud-Anbieter betreibt ${host}. Die Maschine ist kein Node deines Clusters.`,
  "not-joined": ({ host }) =>
    `Es gibt kein Node-Objekt namens ${host}. Ein Kubelet registriert seinen Node nur beim Start.`,
  silent: ({ host, seconds }) =>
    `${host} hat keinen Heartbeat geschickt und gilt seit ${span(seconds)} als NotReady.`,
  unready: ({ host, message }) => `${host} ist nicht bereit${because(message)}`,
  "disk-pressure": ({ host }) =>
    `${host} meldet DiskPressure und nimmt keine neuen Pods. ` +
    "Das endet normalerweise 5 Minuten, nachdem wieder Platz ist.",
  "no-pod-cidr": ({ host }) =>
    `${host} hat keine Adressen für Pods: Es laufen keine Controller, die sie vergeben.`,
  uninitialized: ({ host }) =>
    `${host} hat den Taint „uninitialized“. Er hält Pods fern, bis der Cloud-Controller-Manager ihn entfernt.`,
  "drain-blocked": ({ name, field, text, ready, want }) =>
    `Das PodDisruptionBudget ${name} blockiert den Drain: Mit spec.${field}: ${text} verlangt es ${want} ` +
    `${want === 1 ? "bereiten Pod" : "bereite Pods"} und hat ${ready}. ` +
    "Der Drain versucht es weiter, bis das Budget eine Räumung erlaubt.",
  "drain-waits": (values) => `Ein Drain wartet auf Pods dieses Nodes in Terminating. ${drainWait(values)}`,
  cordoned: ({ host }) => `${host} ist gesperrt (cordon) und nimmt keine neuen Pods auf.`,
  "believed-ready": ({ host }) => `Der Cluster hält ${host} noch für bereit.`,
  "node-fine": ({ host, seconds }) => `${host} ist seit ${span(seconds)} bereit.`,

  leads: ({ process, isAlone, lacksSuccessor }) =>
    `Diese Instanz von ${process} ist der Leader. ` +
    (isAlone
      ? "Es gibt keine weitere."
      : lacksSuccessor
        ? "Zurzeit könnte keine andere übernehmen."
        : "Fällt sie aus, übernimmt eine andere."),
  "stands-by": ({ process, leader }) => `Steht bereit: ${process} auf ${leader} führt.`,
  runs: ({ process, seconds }) => `${process} läuft seit ${span(seconds)}.`,
  "no-answer": ({ error }) => `Deine letzte Anfrage bekam keine Antwort${because(error)}`,
  refused: ({ status, message }) => `Deine letzte Anfrage wurde abgelehnt, ${status}${because(message)}`,
  answered: () => "Deine letzte Anfrage wurde beantwortet.",
  "users-fail": ({ percent, error }) => `${percent} % der Anfragen scheitern${because(error)}`,
  "no-requests": () => "Die Nutzer schicken gerade keine Anfragen.",
  "target-unexposed": ({ kind, name }) =>
    `Der ${kind} ${name} hat keine Adresse, die Nutzer aufrufen können.`,
  "users-elsewhere": () => `Die Nutzer rufen eine andere Anwendung auf. ${captionAdvice.sendUsers()}`,
  "http-error": (source) => `Die Anfragen erreichen einen Pod, aber ${httpErrorText(source)}.`,
  "users-served": () => "Alle Anfragen werden beantwortet.",
};

const acts: WhyMessages["acts"] = {
  started: () => "Ist gestartet.",
  elected: () => "Hat die Führung übernommen.",
  resigned: () => "Hat die Führung abgegeben.",
  created: (object) => `Hat ${object} angelegt.`,
  updated: (object) => `Hat ${object} geändert.`,
  deleted: (object) => `Hat ${object} gelöscht.`,
  accepted: (object) => `Hat eine Änderung an ${object} in etcd geschrieben.`,
  stored: (object) => `Hat eine Änderung an ${object} gespeichert.`,
  reported: (object) => `Hat den Zustand von ${object} gemeldet.`,
  placed: (pod, node) => `Hat für ${pod} den Node ${node} gewählt.`,
  unplaced: (pod) => `Hat für ${pod} keinen Node gefunden.`,
  "container-start": (pod) => `Hat einen Container von ${pod} gestartet.`,
  "container-exit": (pod) => `Hat bemerkt, dass ein Container von ${pod} beendet ist.`,
  rules: () => "Hat die Netzregeln des Nodes angepasst.",
  healthy: (host) => `Hat erkannt, dass ${host} Anfragen annehmen kann.`,
  unhealthy: (host) => `Hat erkannt, dass ${host} keine Anfragen annehmen kann.`,
  balanced: (service, ip) => `Hat für ${service} einen Load Balancer unter ${ip} eingerichtet.`,
  forwarded: (from, to) => `Hat eine Anfrage von ${from} an ${to} weitergegeben.`,
  endpoints: () => "Die Liste seiner Pods hat sich geändert.",
};

export const why: WhyMessages = {
  acts,
  last: (ago) => `Zuletzt, vor ${ago}:`,
  relations: {
    owner: "Besitzer",
    selector: "Selector",
    clusterIP: "Adresse im Cluster",
    external: "Externe Adresse",
    ports: "Ports",
    endpoints: "Bereite Endpoints",
  },
  none: "nicht vorhanden",
  logs,
  rawFields: "Technische Details",
  idle: "nichts zu tun",
  reasons,
  ofPod: (sentence, pod) => sentence.replace(/\b[Dd]e[rn] Pod\b/, pod).replace("dieses Pods", `von ${pod}`),
  beginnings: {
    "you-stopped": (values) => `du ${instanceName(values)} gestoppt hast`,
    "you-cut-power": ({ host }) => `du ${host} ausgeschaltet hast`,
    "you-replaced-master": ({ host }) => `du ${host} ersetzt hast`,
    "you-removed-master": ({ host }) => `du ${host} entfernt hast`,
    "you-removed-worker": ({ host }) => `du ${host} aufgegeben hast`,
    "power-lost": ({ host }) => `${host} keinen Strom mehr hatte`,
    "cut-off": ({ host }) => `${host} abgeschnitten wurde`,
    "node-silent": ({ host }) => `${host} verstummt ist`,
    "deployment-made": ({ name, want }) => `du ${plural(want, "Pod", "Pods")} von ${name} wolltest`,
    "deployment-scaled": ({ name, want }, byAutoscaler) => {
      const pods = `${plural(want, "Pod", "Pods")} von ${name}`;
      return byAutoscaler ? `der Autoscaler ${pods} wollte` : `du ${pods} wolltest`;
    },
    "deployment-image": ({ name, images }) => `${name} ${images} ausführen soll`,
    "pods-deleted": ({ pods, byYou, byController }) =>
      byYou
        ? `du ${nameList("und")(pods, "Pods")} gelöscht hast`
        : `${byController ? "dein Controller" : "der Cluster"} ${nameList("und")(pods, "Pods")} gelöscht hat`,
  },
  because: (beginning, ago) => `Weil ${beginning} (vor ${ago}).`,
  nothing: "Es ist nichts bekannt, was nicht stimmt.",
  cause: "Ursache:",
  policies: "NetworkPolicies:",
  chain: "Wie es dazu kam",
  noChain: "Was hierher geführt hat, steht nicht mehr in der Geschichte.",
  verdicts: "Was gegen jeden Node spricht",
  you: "du",
  on: (process, host) => `${process} auf ${host}`,
  built: "am Anfang",
  later: (time) => `${time} später`,
  nodes: (count) => (count === 1 ? "1 Node" : `${count} Nodes`),
};
