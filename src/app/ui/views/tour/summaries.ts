/** Condenses a recorded round into the rows of a card and one sentence. */
import type { CaptionText } from "../../../i18n/captions";
import type { InsideMessages } from "../../../i18n/en/inside/messages";
import { insideMessages } from "../../../i18n/inside";
import { text } from "../../../i18n/text";
import { phraseText } from "../../../i18n/views";
import type { RequestView } from "../../../../scene/inside/apiserver-types";
import type { SyncView } from "../../../../scene/inside/controller-types";
import type { ReconcileView } from "../../../../scene/inside/custom-types";
import type { EtcdPicture } from "../../../../scene/inside/etcd-types";
import type { PodSyncView } from "../../../../scene/inside/kubelet-types";
import type { ProxyPicture } from "../../../../scene/inside/proxy-types";
import type { AttemptView } from "../../../../scene/inside/scheduler-types";
import type { TrailStop } from "../../../../scene/inside/types";
import { requestLine } from "../inside/apiserver/request-line";
import { stationsOf as requestStations } from "../inside/apiserver/stations";
import { loopName } from "../inside/controller/loops";
import { actionSummary, hasFailed, mainAct, stationsOf as syncStations } from "../inside/controller/stations";
import { callStationsOf } from "../inside/custom/stations";
import type { Station } from "../inside/drawing";
import { holdersOf, labelOf, stationsOf as entryStations } from "../inside/etcd/stations";
import { stationsOf as podStations } from "../inside/kubelet/stations";
import { stationsOf as proxyStations } from "../inside/proxy/stations";
import { stationsOf as attemptStations } from "../inside/scheduler/stations";

export interface Row {
  readonly label: keyof InsideMessages["tour"]["rows"];
  /** A row with an empty value is not shown. */
  readonly value: string;
  /** Counts that are drawn as squares, or as outlines if `have` is absent. */
  readonly count?: { readonly want: number; readonly have?: number };
}

interface Summary {
  readonly name: string;
  /** Defaults to the name. */
  readonly title?: string;
  readonly rows: readonly Row[];
  readonly stations: readonly Station[];
  /** Used only if no station failed or waits. Defaults to the last station's caption. */
  readonly success: CaptionText | undefined;
  /** Further entities to highlight. */
  readonly about?: readonly string[];
}

function requestSummary(request: RequestView): Summary {
  const { tour, apiserver } = insideMessages();
  const stations = requestStations(request);
  const failed = stations.find(({ state }) => state === "failed");
  const passed = stations.filter(
    ({ id, state }) => state === "done" && ["authentication", "authorization", "validation"].includes(id),
  );
  const outcome = (failed ?? stations.find(({ id }) => id === "storage"))?.outcome;
  return {
    name: tour.apiServer,
    stations,
    rows: [
      { label: "gets", value: requestLine(request) },
      {
        label: "checks",
        value: failed ? `✕ ${failed.title}` : passed.map(({ title }) => `✓ ${title}`).join("\n"),
      },
      {
        label: "response",
        value: request.status ? `${request.status}: ${outcome}` : outcome || apiserver.waiting,
      },
    ],
    success: request.storage === "written" ? tour.accepted : undefined,
  };
}

function entrySummary(picture: EtcdPicture): Summary | undefined {
  const { tour } = insideMessages();
  const entry = picture.masters.write;
  if (!entry) return undefined;
  const holders = holdersOf(entry, picture.masters.hosts);
  const have = holders.length;
  const want = entry.copies.length;
  return {
    name: "etcd",
    stations: entryStations(picture.masters),
    rows: [
      { label: "gets", value: labelOf(entry) },
      { label: "disks", value: text.masters.count(have, want), count: { want, have } },
    ],
    success: tour.stored(have, want),
    about: holders.map((host) => `${host}/etcd`),
  };
}

function comparisonRows({ name, counts, silence, compared, change }: SyncView): Row[] {
  const { controller } = insideMessages();
  if (silence) return [{ label: "sees", value: `${name}: ${controller.silentFor(silence.age)}` }];
  if (counts && counts.want !== counts.have)
    return [
      { label: "wants", value: String(counts.want), count: { want: counts.want } },
      { label: "counts", value: String(counts.have), count: counts },
    ];
  if (!compared) return [{ label: "sees", value: change ? `${change.kind} ${change.name}` : name }];
  return [
    { label: "wants", value: phraseText(compared.want) },
    { label: "sees", value: phraseText(compared.have) },
  ];
}

/** The number of main requests. A round retains only some of a large batch, so that is capped by the pod count. */
function writeCount(sync: SyncView): number {
  const { counts, unlisted } = sync;
  const listed = mainAct(sync)?.count ?? 0;
  return counts?.of === "pods" ? Math.min(listed + unlisted, Math.abs(counts.want - counts.have)) : listed;
}

function writeRow(sync: SyncView, { written }: TrailStop): Row {
  const main = mainAct(sync);
  const object = written.find(({ verb }) => verb !== "status") ?? written[0];
  if (!main) return { label: "sends", value: "" };
  if (hasFailed(main)) return { label: "sends", value: `✕ ${main.line}` };
  if (!object || main.isCloud) return { label: "sends", value: main.line };
  const others = writeCount(sync) - 1;
  return {
    label: object.verb === "delete" ? "deletes" : "writes",
    value: `${object.kind} ${object.name}${others > 0 ? `, ${insideMessages().frame.more(others)}` : ""}`,
  };
}

function syncSentence(sync: SyncView, title: string, write: Row): CaptionText | undefined {
  const { tour } = insideMessages();
  const { counts, compared, silence, memberCount } = sync;
  const main = mainAct(sync);
  if (silence && main?.line === "PUT /nodes/status") return tour.marks(title, sync.name);
  if (silence || !main) return undefined;
  if (counts && counts.want !== counts.have) {
    const missing = counts.want - counts.have;
    if (counts.of === "addresses") return tour.lists(title, counts.want);
    if (counts.of === "pods")
      return tour[missing > 0 ? "creates" : "deletes"](title, Math.abs(missing), writeCount(sync));
    if (memberCount === 1 && main.line.startsWith("PUT")) return tour.resizes(counts.want);
  }
  if (write.label === "deletes") return tour.removes(title, write.value);
  return tour.acts(title, compared ? actionSummary(compared) : main.line);
}

function syncSummary(sync: SyncView, stop: TrailStop): Summary {
  const write = writeRow(sync, stop);
  const name = loopName(stop.loop);
  const title = insideMessages().tour.controller(name);
  return {
    name,
    title,
    stations: syncStations(sync, name, stop.head.state === "open"),
    rows: [...comparisonRows(sync), write],
    success: syncSentence(sync, title, write),
    about: sync.silence ? [sync.name] : [],
  };
}

function attemptSummary(attempt: AttemptView, { head }: TrailStop): Summary {
  const { tour } = insideMessages();
  const { pod, chosen, feasibleCount, nodeCount, binding } = attempt;
  const isBound = binding === "written";
  return {
    name: tour.scheduler,
    stations: attemptStations(attempt, head.state === "broken"),
    rows: [
      { label: "sees", value: tour.unbound(pod) },
      { label: "finds", value: tour.fits(feasibleCount, nodeCount) },
      { label: "writes", value: isBound ? `nodeName: ${chosen}` : "" },
    ],
    success: isBound ? tour.binds(pod, chosen) : undefined,
    about: isBound ? [chosen] : [],
  };
}

const STEP_SIGNS = { done: "✓", failed: "✕", waiting: "…", ahead: "" };
const MAX_STEPS = 3;

function podSummary(sync: PodSyncView): Summary {
  const { tour, kubelet } = insideMessages();
  const { name, uid, why, steps, report } = sync;
  const reached = steps.filter(({ state }) => state !== "ahead");
  const hasReached = (step: string): boolean => reached.some(({ id }) => id === step);
  const listed = reached.filter(({ id, state }) => id !== "probes" || state !== "done").slice(-MAX_STEPS);
  const status = report.isReady ? `${report.status}, ${kubelet.ready}` : report.status;
  return {
    name: "kubelet",
    stations: podStations(sync),
    rows: [
      { label: "sees", value: `${name}: ${kubelet.reasons[why]}` },
      {
        label: "does",
        value: listed.map(({ id, state }) => `${STEP_SIGNS[state]} ${kubelet.steps[id]}`).join("\n"),
      },
      { label: "reports", value: report.state === "done" ? status : "" },
      { label: "deletes", value: report.state === "deleted" ? `Pod ${name}` : "" },
    ],
    success: hasReached("container")
      ? tour.starts(name)
      : hasReached("signal")
        ? tour.stops(name)
        : undefined,
    about: [uid],
  };
}

function reconcileSummary(reconcile: ReconcileView): Summary {
  const { change, key } = reconcile;
  const stations = callStationsOf(reconcile);
  const writes = stations.filter(({ request }) => request).slice(0, MAX_STEPS);
  return {
    name: insideMessages().custom.name,
    stations,
    rows: [
      { label: "sees", value: change ? `${change.kind} ${change.name}` : key },
      { label: "does", value: writes.map(({ title }) => title).join("\n") },
    ],
    success: writes[0]?.caption,
  };
}

function proxySummary(picture: ProxyPicture): Summary {
  const { tour, proxy } = insideMessages();
  const { round, ofRound, service, namespace } = picture;
  const { ready = 0, known = 0, total = 0, address = "", rules = [] } = ofRound ?? {};
  const target = rules.find(({ isLit }) => isLit);
  const isRequest = round?.kind === "request";
  return {
    name: "kube-proxy",
    stations: proxyStations(picture),
    rows: isRequest
      ? [
          { label: "gets", value: address },
          { label: "finds", value: target ? target.pod || target.ip : proxy.noTarget },
        ]
      : [
          { label: "sees", value: `${service}: ${proxy.ready(ready, known)}` },
          { label: "writes", value: proxy.count(total) },
        ],
    success: isRequest || total === 0 ? undefined : tour.routes(service, total),
    about: [`${namespace}/${service}`],
  };
}

export function summaryOf(stop: TrailStop): Summary | undefined {
  const { picture } = stop;
  switch (picture.kind) {
    case "apiserver":
      return picture.request && requestSummary(picture.request);
    case "etcd":
      return entrySummary(picture);
    case "controller":
      return picture.sync && syncSummary(picture.sync, stop);
    case "custom":
      return picture.reconcile && reconcileSummary(picture.reconcile);
    case "scheduler":
      return picture.attempt && attemptSummary(picture.attempt, stop);
    case "kubelet":
      return picture.sync && podSummary(picture.sync);
    case "proxy":
      return proxySummary(picture);
  }
}
