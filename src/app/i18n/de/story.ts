/** German story captions. */
import { X509_ERROR } from "../../../shared/kubernetes/messages";
import type { CaptionMessages } from "../../../scene/narration/caption-messages";
import { isPullError } from "../../../shared/kubernetes/image-errors";
import { joinSentences, withDetail } from "../caption-lines";
import { closingCaption, linkCaption, type ClosingMessages } from "../closing-caption";
import type { StoryMessages } from "../en/story";
import { formatUserAction } from "../action-messages";
import { nameList } from "../name-list";
import { schedulerReasons } from "../refusal";
import { faultCaptions, leakCaption } from "./faults";
import { deletionWait, drainWait, lossesText, recoveredSentence } from "./endings";
import { obstacleText } from "./obstacles";
import { plural, by } from "./plural";
import { theContainer, these, are, evictionText, formatWait, graceText } from "./pod-phrases";
import { links } from "./links";
import { firstWords, problems } from "./problems";
import { refusedSentence, unsentSentences } from "./refusals";
import { trafficCaptions } from "./traffic-captions";
import { startStopCaptions, TAINTS } from "./start-stop";
import { views } from "./views";
import { actor, failureText, remainingText, workloadCaptions } from "./workload-captions";
import { kubeletCallCaptions } from "./kubelet-calls";
import { autoscalerCaptions } from "./autoscaler-captions";
import { mechanismCaptions } from "./mechanism-captions";
import { masterCaptions } from "./masters";
import { storageCaptions } from "./storage-captions";
import { blamed, causes } from "./caption-causes";
import { captionAdvice } from "./caption-advice";
import { decimalText } from "../units";

const listed = nameList("und");

const writer = (byController = false): string => (byController ? "Dein Controller hat" : "Du hast");

const LOST_MASTER = {
  provider: "Die Maschine gehört dem Cloud-Anbieter. Keiner deiner Pods läuft dort.",
  "only-master": "Dort liefen die Control Plane und Pods. Beides ist ausgefallen.",
};
const STOPPED_PODS = {
  some: "Auch die Pods der ausgefallenen Maschinen stehen still, und nichts kann sie ersetzen.",
  all: "Auch die Anwendung ist ausgefallen: Keine Maschine führt mehr ihre Pods aus.",
};

const STOPS = {
  killed: "Er lief nach der Grace Period noch und wurde mit SIGKILL beendet.",
  deleted: "Er sollte sich beenden, weil sein Pod gelöscht wird.",
};

const NO_MAJORITY = "Deine Anfrage ist gescheitert: etcd hat kein Quorum.";
const NOT_STORED = "etcd hat kein Quorum und kann deine Änderung nicht speichern.";
const waiting = (sentence: string, noMajority = false): string | [string, string] =>
  noMajority ? [sentence, "etcd hat kein Quorum. Anfragen warten darauf und scheitern dann."] : sentence;

const ofFault = ({ fault, target }: CaptionMessages["fault-began"], phase: "began" | "ended"): string =>
  faultCaptions[fault][phase].replace("%", target.replace(/(.*?)\/(.*)/, "$2 auf $1"));

const closing: ClosingMessages = {
  problems,
  links,
  firstWords,
  down: (hosts) => `${listed(hosts, "Nodes")} sind ausgefallen.`,
  unreplaced: (pod) => `Das StatefulSet ersetzt ${pod} nicht, solange der alte Pod noch laufen könnte.`,
  failure: failureText,
  deletionWait,
  drainWait,
  also: (problem) => `Außerdem: ${problem}.`,
  lastError: (error) => `Der letzte Fehler: ${error}.`,
};

const captionMessages: StoryMessages["captions"] = {
  ...startStopCaptions,
  ...masterCaptions,
  ...kubeletCallCaptions,
  ...autoscalerCaptions,
  ...mechanismCaptions,
  ...trafficCaptions,
  ...workloadCaptions,
  "you-cut-power": ({ host }) => `Du hast ${host} ausgeschaltet.`,
  "you-gave-power": ({ host }) => `Du hast ${host} wieder Strom gegeben.`,
  "you-killed-process": ({ host, process }) => `Du hast ${process} auf ${host} beendet.`,
  "you-killed-container": ({ pod, hangs, container }) =>
    hangs
      ? `Du hast das Programm ${container ? `im Container ${container} von` : "in"} ${pod} zum Hängen gebracht.`
      : `Du hast ${theContainer(container)} von ${pod} beendet.`,
  "you-leaked-memory": leakCaption,
  "you-added-worker": ({ count }) =>
    count
      ? [`Du hast ${count} Maschinen hinzugefügt.`, "Sie starten und treten dem Cluster als Worker bei."]
      : ["Du hast eine Maschine hinzugefügt.", "Sie startet und tritt dem Cluster als Worker bei."],
  "you-removed-worker": ({ host }) => `Du hast ${host} für immer entfernt.`,
  "you-slowed-disk": ({ host, factor }) =>
    factor === 1
      ? `Die Disk von ${host} ist wieder so schnell wie zuvor.`
      : `Die Disk von ${host} ist jetzt ${decimalText(factor)}-mal so langsam.`,
  "you-sent-users": ({ kind, name, rate }) =>
    `Nutzer senden jetzt ${rate === undefined ? "ihre Anfragen" : `${decimalText(rate)} Anfragen/s`} ` +
    `an ${kind === "URL" ? "die" : "den"} ${kind} ${name}.`,
  "you-typed": ({ line, byLesson = false, byMouse = false, noMajority }) =>
    waiting(
      `${byLesson ? "Die Lektion hat" : "Du hast"} ${byMouse ? "ausgeführt" : "eingegeben"}: ${line}`,
      noMajority,
    ),
  "you-sent": ({ client, method, path, deed: action, noMajority, hasDeadBackend }) => {
    const request = `${client ? `${client} hat` : "Du hast"} ${method} ${path} gesendet`;
    const sent = action ? `Du hast gewählt: ${formatUserAction(action, views)}` : request;
    return noMajority
      ? [
          NOT_STORED,
          joinSentences(
            `${sent}. Die Anfrage wartet auf ein Quorum, höchstens bis zum Timeout.`,
            hasDeadBackend && causes.deadBackend,
          ),
        ]
      : sent;
  },
  "you-did": () => "Du hast eine frühere Aktion wiederholt.",
  "no-answer": ({ error, noMajority }) => [
    noMajority
      ? NO_MAJORITY
      : error.includes(X509_ERROR)
        ? "Das Zertifikat des API-Servers ist nicht gültig."
        : "Kein API-Server hat dir geantwortet.",
    error,
  ],
  "manifest-unsent": ({ manifest }) => unsentSentences(manifest),
  refused: ({ status, message, noMajority, refusal, isEarly }) => [
    noMajority ? NO_MAJORITY : refusedSentence({ status, message, refusal, ...(isEarly && { isEarly }) }),
    isEarly ? captionAdvice.applyAgain() : `${status}${message && `: ${message}`}`,
  ],

  "power-lost": ({ host, known = false, hasNoNode, shutDown, isMaster, role }) => [
    shutDown ? `${host} ist jetzt aus.` : `${host} hat keinen Strom mehr.`,
    role
      ? LOST_MASTER[role]
      : hasNoNode
        ? ""
        : known
          ? "Für den Cluster ist die Maschine schon nicht mehr bereit."
          : `Die Control Plane hat das noch nicht erkannt und meldet ` +
            (isMaster ? "den Node weiter als Ready." : "die Pods weiter als laufend."),
  ],
  "power-back": ({ host }) => (host === "users" ? "Nutzer senden jetzt Anfragen." : `${host} startet.`),
  "container-died": ({ pod, host, reason, code, isFault, probe, container, stop }) => {
    if (probe)
      return [
        `Die ${probe === "startup" ? "Startup" : "Liveness"}-Probe von ${pod} ist gescheitert, ` +
          `daher hat das Kubelet ${theContainer(container)} beendet.`,
        `Sein Exit-Code war ${code}.`,
      ];
    const subject = container ? `Der Container ${container}` : "Ein Container";
    const sentence = `${subject} von ${pod} auf ${host} endete mit Exit-Code ${code}.`;
    return reason === "OOMKilled"
      ? [sentence, "OOMKilled: Er wollte mehr Speicher, als er bekommen konnte."]
      : stop
        ? [sentence, STOPS[stop]]
        : blamed(sentence, isFault);
  },
  "processes-died": ({ processes, host, code, isFault, isReplaced }) =>
    isReplaced
      ? `Das Kubelet auf ${host} beendet ${listed(processes, "Prozesse")}, weil sich das Manifest geändert hat.`
      : code === 0
        ? `${listed(processes, "Prozesse")} auf ${host} ${by(processes, "wurde", "wurden")} angehalten.`
        : blamed(
            `${listed(processes, "Prozesse")} auf ${host} ${by(processes, "ist", "sind")} ` +
              `abgestürzt, Exit-Code ${code}.`,
            isFault,
          ),
  "processes-run": ({ processes, host, isAgain }) =>
    `${listed(processes, "Prozesse")} ${by(processes, "läuft", "laufen")} ${isAgain ? "wieder " : ""}auf ${host}.`,
  "link-cut": ({ from, to }) => `${from} kann ${to} nicht mehr erreichen.`,
  "link-bad": ({ from, to }) => `Die Leitung von ${from} zu ${to} ist schlecht.`,
  "link-back": ({ from, to }) => `${from} erreicht ${to} wieder.`,
  "network-set": ({ host, ms, percent }) =>
    `Das Netz von ${host} ` +
    (percent > 0
      ? `verliert ${decimalText(percent)} % der Pakete.`
      : ms > 0
        ? `braucht ${decimalText(ms)} ms länger.`
        : "ist wieder schnell."),
  "fault-began": (values) => [ofFault(values, "began"), faultCaptions[values.fault].detail],
  "fault-ended": (values) => ofFault(values, "ended"),
  "cut-off": ({ host }) => [
    `${host} ist abgeschnitten.`,
    "Die Programme dort laufen weiter, aber die Maschine kann mit dem Rest des Clusters nicht sprechen.",
  ],
  "in-touch": ({ host }) => `${host} ist wieder erreichbar.`,
  "cloud-silent": () => "Die Cloud antwortet nicht mehr.",
  "cloud-back": () => "Die Cloud antwortet wieder.",

  "leases-lost": ({ host, processes }) =>
    `${listed(processes, "Prozesse")} auf ${host} ` +
    by(
      processes,
      "konnte den Lease nicht erneuern und führt nicht mehr.",
      "konnten die Leases nicht erneuern und führen nicht mehr.",
    ),
  "woke-late": ({ host, processes }) => [
    `${listed(processes, "Prozesse")} auf ${host} ${are(processes)} zu spät aufgewacht.`,
    "Der Lease, das Recht zu führen, wurde nicht rechtzeitig erneuert.",
  ],
  "leases-taken": ({ hosts, processes, wasFree, controlPlane }) => [
    controlPlane === "managed"
      ? `Die Leader-Wahl ist beendet: ${listed(processes, "Prozesse")}.`
      : `${hosts[0]} führt jetzt: ${listed(processes, "Prozesse")}.`,
    wasFree
      ? "Der Leader-Lease war frei. Die erste Instanz, die ihn übernimmt, wird Leader."
      : "Der Leader-Lease ist abgelaufen. Die erste Instanz, die ihn übernimmt, wird Leader.",
  ],
  "etcd-leads": ({ host, votes, members, isFirst, controlPlane }) =>
    isFirst
      ? [
          `${host} ist der erste Leader von etcd${members > 1 ? `, mit ${votes} von ${members} Stimmen` : ""}.`,
          "Jetzt kann etcd Daten speichern.",
        ]
      : [
          controlPlane === "managed"
            ? "Das etcd des Anbieters hat einen neuen Leader gewählt."
            : votes > 0
              ? `${host} bittet um Stimmen, bekommt ${votes} von ${members} und führt jetzt etcd.`
              : `${host} ist der neue Leader von etcd.`,
          controlPlane === "shared"
            ? "etcd kann wieder Daten speichern."
            : "Ohne Leader konnte nichts geschrieben werden; was lief, lief weiter.",
        ],
  "settings-unsimulated": ({ host, process, settings }) =>
    `Kubarium simuliert diese Änderung an ${process} auf ${host} nicht: ` +
    `${settings.slice(0, 3).join(", ")}${settings.length > 3 ? " …" : "."}`,
  "etcd-restored": ({ host, revision }) => [
    `Ein Snapshot der Revision ${revision} wurde in einen Ordner auf ${host} geschrieben.`,
    "etcd nutzt ihn erst, wenn es mit diesem Ordner als Datenverzeichnis startet.",
  ],
  "quorum-lost": ({ alive, members, isPartitioned, stoppedPods }) => [
    isPartitioned
      ? `etcd hat kein Quorum mehr: Keine Mehrheit der ${members} Mitglieder ist verbunden.`
      : `etcd hat kein Quorum mehr: ${alive} von ${members} Mitgliedern ${alive === 1 ? "läuft" : "laufen"}.`,
    stoppedPods
      ? STOPPED_PODS[stoppedPods]
      : "Schreibzugriffe scheitern. Pods laufen weiter, aber keiner wird erstellt oder ersetzt.",
  ],
  "quorum-back": ({ alive, members }) => [
    `etcd hat wieder ein Quorum: ${alive} von ${members} Mitgliedern ${alive === 1 ? "läuft" : "laufen"}.`,
    "Sie wählen einen Leader, und der Cluster kann wieder schreiben.",
  ],
  "backend-back": ({ host }) => `Der Load Balancer schickt wieder Anfragen an ${host}.`,
  "backend-out": ({ host }) =>
    `${host} besteht den Health Check des Load Balancers nicht: keine neuen Verbindungen.`,
  "backends-out": ({ host }) =>
    `Auch ${host} ist nicht bereit, darum versucht der Load Balancer alle API-Server.`,
  "api-gone": ({ stoppedPods }) => [
    "Kein API-Server ist erreichbar.",
    stoppedPods
      ? STOPPED_PODS[stoppedPods]
      : "Niemand kann um etwas bitten, weder Menschen noch Komponenten. Was läuft, läuft weiter.",
  ],
  "api-back": () => "Die API ist wieder erreichbar.",

  "node-registered": ({ host }) => `${host} meldet sich beim API-Server an.`,
  "node-deleted": ({ host }) => [
    `Das Node-Objekt von ${host} ist gelöscht.`,
    "Ein kubelet registriert seinen Node nur beim Start.",
  ],
  "node-ready": ({ host, taint }) => [
    `${host} meldet Ready.`,
    taint ? TAINTS[taint] : "Neue Pods dürfen dorthin.",
  ],
  "node-silent": ({ host, isMaster }) => [
    `Von ${host} kommen keine Heartbeats an: Der Node ist NotReady.`,
    `Das stellt der Node-Controller fest.${isMaster ? "" : " Danach markiert er die Pods dort als nicht bereit."}`,
  ],
  "node-unready": ({ host, message, runtime }) => [
    runtime === "stalled"
      ? `Das Kubelet von ${host} sieht seine Container nicht mehr.`
      : runtime === "down"
        ? `${host} ist nicht bereit: containerd antwortet nicht.`
        : `${host} meldet, nicht bereit zu sein.`,
    message || "Dorthin kommen keine neuen Pods.",
  ],
  "disk-pressure": ({ host, on }) =>
    on
      ? [`${host} meldet DiskPressure.`, "Der Node bekommt einen Taint: Keine neuen Pods kommen dorthin."]
      : `${host} meldet kein DiskPressure mehr.`,
  "node-cordoned": ({ host }) => `${host} ist gesperrt (cordon): Keine neuen Pods kommen dorthin.`,
  "node-uncordoned": ({ host }) => `${host} nimmt wieder neue Pods auf.`,
  "node-tainted": ({ host, seconds }) => [
    `${host} hat einen Taint: NoExecute.`,
    seconds === undefined
      ? "Nur Pods, die den Taint tolerieren, dürfen bleiben."
      : seconds === 0
        ? "Pods, die den Taint nicht tolerieren, werden sofort entfernt."
        : `Seine Pods werden entfernt, wenn ihre Toleration abläuft, die ersten nach ${formatWait(seconds)}.`,
  ],
  "drain-blocked": ({ host, name, ready, want }) => [
    `Das PodDisruptionBudget ${name} blockiert den Drain von ${host}.`,
    `Es verlangt ${plural(want, "bereiten Pod", "bereite Pods")} und hat ${ready}. ` +
      "Die Räumung wird abgelehnt und wiederholt.",
  ],
  "node-untainted": ({ host }) => `${host} hat den Taint NoExecute nicht mehr: Die Pods dürfen bleiben.`,

  "pods-created": ({
    pods,
    owner,
    placed = 0,
    all: wanted = 0,
    byController,
    byYou,
    by: creator,
    hasNodeName,
  }) => {
    if (owner !== "" && wanted > 0 && !hasNodeName)
      return [
        `Der ${owner}-Controller will ${wanted} ${wanted === 1 ? "weiteren Pod" : "weitere Pods"}.`,
        "Er erstellt einen nach dem anderen. Zuerst steht ein Pod nur in etcd; dann bekommt er eine Maschine.",
      ];
    return [
      byYou || byController || (owner === "" && !creator)
        ? `${writer(byController)} ${by(pods, these(pods), `${pods.length} neue Pods`)} erstellt.`
        : `${creator ? actor(creator) : `Der ${owner}-Controller`} erstellt ` +
          `${by(pods, these(pods), `${pods.length} neue Pods`)}.`,
      hasNodeName
        ? "Mit nodeName umgeht ein Pod den Scheduler. NoSchedule-Taints wirken deshalb nicht."
        : placed > 0
          ? `Zuerst steht ein Pod nur in etcd. ${placed} von ${pods.length} ` +
            `${placed === 1 ? "hat" : "haben"} schon eine Maschine.`
          : by(
              pods,
              "Bis jetzt steht der Pod nur in etcd: Noch keine Maschine hat ihn.",
              "Bis jetzt stehen die Pods nur in etcd: Noch keine Maschine hat sie.",
            ),
    ];
  },
  "pods-placed": ({ pods, nodes, isSystem }) => [
    `Der Scheduler hat ${listed(nodes, "Nodes")} für ${these(pods, isSystem)} gewählt.`,
    "Er schreibt das Binding in den API-Server und kontaktiert keinen Node.",
  ],
  "pods-bound": ({ pods, host, byController }) => [
    `${writer(byController)} ${host} für ${these(pods)} gewählt.`,
    `Kein ${byController ? "anderer " : ""}Scheduler hat das geprüft.`,
  ],
  "pods-rejected": ({ pods, host, reason }) => [
    `Das Kubelet von ${host} lehnt ${these(pods)} ab.`,
    `Sein Grund: ${reason}. Ein Pod zieht nie auf einen anderen Node um.`,
  ],
  "pods-found": ({ pods, nodes, isUnreported }) => [
    new Set(nodes).size === 1
      ? `Das Kubelet von ${listed(nodes, "Nodes")} findet ${pods.length === 1 ? "seinen Pod" : "seine Pods"}.`
      : `Die Kubelets von ${listed(nodes, "Nodes")} finden ihre Pods.`,
    isUnreported
      ? "Die Container starten, aber ihr Status lässt sich noch nicht melden."
      : new Set(nodes).size === 1
        ? "Es beobachtet den API-Server und startet jetzt die Container."
        : "Sie beobachten den API-Server und starten jetzt die Container.",
  ],
  "pods-unplaced": ({ pods, message }) => [
    `${these(pods)} ${by(pods, "passt", "passen")} nirgendwohin.`,
    schedulerReasons(message) || "Kein Node ist geeignet.",
  ],
  "pods-ready": ({ pods, nodes, isSystem }) =>
    `${these(pods, isSystem)} ${are(pods)} bereit auf ${listed(nodes, "Nodes")}.`,
  "pods-unready": ({ pods }) => [
    `${these(pods)} ${by(pods, "gilt", "gelten")} nicht mehr als bereit.`,
    `${by(pods, "Er bekommt", "Sie bekommen")} gleich keine neuen Verbindungen.`,
  ],
  "pods-restarted": ({ pods, times, isUnreported, container }) => [
    `Das Kubelet hat ${theContainer(container)} von ${these(pods)} neu gestartet.`,
    isUnreported
      ? "Dafür braucht es keine Control Plane. Melden kann es den Neustart aber noch nicht."
      : pods.length === 1
        ? `Neustart ${times}, gleicher Pod, gleiche Maschine.`
        : "Gleiche Pods, gleiche Maschinen.",
  ],
  "pods-reported": ({ pods, seconds }) => [
    `Das Kubelet meldet jetzt den Status von ${these(pods)}.`,
    `Es hat den Container vor ${formatWait(seconds)} gestartet.`,
  ],
  "pods-waiting": ({ pods, reason, isCrashLoop, image = "", message = "" }) => [
    isPullError(reason) && image !== ""
      ? `Das Image ${image} lässt sich nicht holen: ${these(pods)} ${by(pods, "kann", "können")} nicht starten.`
      : isCrashLoop
        ? reason === "Completed"
          ? `${these(pods)} ${by(pods, "endet", "enden")} immer wieder.`
          : `${these(pods)} ${by(pods, "stürzt", "stürzen")} immer wieder ab.`
        : `${these(pods)} ${by(pods, "kann", "können")} nicht starten.`,
    isCrashLoop
      ? "Das Kubelet wartet jedes Mal länger. Die Pause heißt CrashLoopBackOff."
      : `${reason}: ${message || "Das Kubelet versucht es immer wieder und wartet jedes Mal länger"}.`,
  ],
  "pods-done": ({ pods }) => `${these(pods)} ${by(pods, "hat", "haben")} die Arbeit erledigt.`,
  "pods-evicted": (values) => [
    evictionText(values),
    by(
      values.pods,
      "Der Taint-Eviction-Controller löscht ihn über die API. " +
        "Bis das Kubelet ihn beendet hat, bleibt er „Terminating“.",
      "Der Taint-Eviction-Controller löscht sie über die API. " +
        "Bis das Kubelet sie beendet hat, bleiben sie „Terminating“.",
    ),
  ],
  "pods-ended": ({ pods, host, because }) =>
    `Das Kubelet von ${host} beendet ${these(pods)}` +
    (because === "shutdown"
      ? " vor dem Herunterfahren."
      : `, um Platz ${because === "disk" ? "auf der Disk" : "im Arbeitsspeicher"} zu schaffen.`),
  "pods-preempted": ({ pods }) =>
    `${these(pods)} ${by(pods, "muss einem Pod", "müssen Pods")} mit höherer Priorität weichen.`,
  "pods-deleted": (values) => {
    const { pods, byYou, by: deleter, all: wanted = 0, byController } = values;
    return [
      byYou || byController
        ? `${writer(byController)} ${these(pods)} gelöscht.`
        : `${deleter ? actor(deleter) : "Der Cluster"} löscht ${wanted > 0 ? `${wanted} Pods` : these(pods)}.`,
      graceText(values),
    ];
  },
  "pods-moved-on": ({ pods, host, isBare }) => [
    `${these(pods)} ${by(pods, "muss", "müssen")} ${host} verlassen.`,
    isBare
      ? "Ein Pod ohne Controller wird nicht ersetzt."
      : "Die Räumung achtet auf das PodDisruptionBudget; der Controller erstellt Ersatz.",
  ],
  "pods-gone": ({ pods }) => `${these(pods)} ${by(pods, "steht", "stehen")} nicht mehr in etcd.`,

  ...storageCaptions,

  "namespace-ending": ({ name }) => [
    `Der Namespace ${name} wird gelöscht, und mit ihm alles, was darin ist.`,
    "Der Namespace-Controller löscht eins nach dem anderen. Wenn nichts übrig ist, verschwindet auch der Namespace.",
  ],
  "namespace-gone": ({ name }) => `Der Namespace ${name} ist weg, und mit ihm alles, was darin war.`,

  "objects-written": ({ kind, names, change, byController }) => [
    `${writer(byController)} ${by(names, `${kind} ${names[0]}`, `${names.length} ${kind}-Objekte`)} ` +
      { created: "erstellt.", changed: "geändert.", deleted: "gelöscht." }[change],
    byController || change === "deleted"
      ? ""
      : "Das steht nur in etcd. Erst ein Controller macht etwas daraus.",
  ],

  recovered: (values) =>
    withDetail(
      recoveredSentence(values),
      joinSentences(lossesText(values), values.remaining && remainingText(values.remaining)),
    ),
  "problem-remains": (values) => closingCaption(values, closing),
};

export const story: StoryMessages = {
  captions: captionMessages,
  linkLines: (problem) => linkCaption(problem, closing),
  who: /^(?:Du|Dein Controller|Nutzer|Die Lektion|Die Cloud|Der \S+-(?:Provisioner|Attacher|Resizer|Binder))\b/,
  causes,
  obstacleText,
  autoscalerReason: (reason) => `Grund: ${reason}.`,
  standIn: (old, now) => `${old} gibt es in diesem Cluster nicht; ${now} steht dafür.`,
};
