/** The stations of a kubelet's round, each with its caption. */
import type { PodSyncView, StepId, StepView } from "../../../scene/inside/kubelet-types";
import { insideWords } from "../../i18n/inside";
import type { Spoken } from "../../i18n/tell";
import type { Station } from "../drawing";

/** Upstream terms. Other steps show their subject instead. */
const TERMS: Readonly<Partial<Record<StepId, string>>> = {
  admit: "admission",
  runtime: "CRI",
  network: "CNI",
  sandbox: "RunPodSandbox",
  backoff: "back-off",
  container: "StartContainer",
  hook: "preStop",
  signal: "StopContainer",
  teardown: "StopPodSandbox",
};

function saidOf({ id, state, what, reason, message, left, hasWaited }: StepView): Spoken {
  const { said, runtimeDown } = insideWords().kubelet;
  if (id === "admit") return said.refused(reason, message);
  if (state === "failed") return said.failed(reason, left, message);
  switch (id) {
    case "runtime":
      return runtimeDown;
    case "volumes":
      return state === "waiting" && hasWaited ? said.volumeWaits(message) : said.volumes(what !== "");
    case "backoff":
      return hasWaited ? said.backoff(left) : said.noBackoff;
    case "image":
      return hasWaited || state === "waiting" ? said.pull(what) : said.present(what);
    case "container":
      return reason === "PodInitializing" ? said.init(what) : said.container(what);
    case "probes":
      return what === "" ? said.noProbe : state === "done" ? said.probed : said.probing(message);
    case "signal":
      return said.signal(what, left);
    default:
      return said[id];
  }
}

function stationOf(step: StepView): Station {
  const { steps, none } = insideWords().kubelet;
  const { id, state, what, hasWaited } = step;
  const term = TERMS[id] ?? (id === "image" && hasWaited ? `PullImage ${what}` : what || none);
  return { id, state, title: steps[id], term, said: state === "ahead" ? undefined : saidOf(step) };
}

type Outcome = Pick<Station, "state" | "said">;

const AHEAD: Outcome = { state: "ahead" };

function runsOf({ name, after: { ip, containers } }: PodSyncView): Outcome {
  const { said } = insideWords().kubelet;
  const runs = ip !== undefined && containers.some(({ state }) => state === "running");
  return { state: "done", said: runs ? said.runs(name, ip) : said.runsNot(name) };
}

function reportOf({ name, report: { state, status, isReady } }: PodSyncView): Outcome {
  const { said, ready, unready } = insideWords().kubelet;
  if (state === "ahead" || state === "gone") return { state: "skipped" };
  if (state === "deleted") return { state: "done", said: said.deleted(name) };
  const told = status === "Running" ? `${status}, ${isReady ? ready : unready}` : status;
  return { state, said: state === "failed" ? said.unsent : said.reports(name, told) };
}

export function stationsOf(sync: PodSyncView | undefined): Station[] {
  const { stations, should } = insideWords().kubelet;
  const station = (id: keyof typeof stations, outcome: Outcome): Station => ({
    id,
    ...stations[id],
    ...outcome,
  });
  const isThrough = sync !== undefined && sync.steps.every(({ state }) => state !== "waiting");
  return [
    station("should", sync ? { state: "done", said: should[sync.why](sync.name, sync.cause) } : AHEAD),
    ...(sync?.steps.map(stationOf) ?? []),
    station("runs", isThrough ? runsOf(sync) : AHEAD),
    station("report", isThrough ? reportOf(sync) : AHEAD),
  ];
}
