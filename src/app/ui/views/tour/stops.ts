/** Builds the tour's stops: the user's action, then one for each round on its trail. */
import type { CaptionText } from "../../../i18n/captions";
import { insideMessages } from "../../../i18n/inside";
import { userActionText } from "../../../i18n/views";
import type { InsideView, TrailStop } from "../../../../scene/inside/types";
import type { WatchView } from "../../../../shared/contracts/actors";
import type { InsidePlace } from "../../../../shared/contracts/components";
import type { MarkView } from "../../../worker/protocol/protocol";
import { requestLine } from "../inside/apiserver/request-line";
import { summaryOf, type Row } from "./summaries";

export interface Stop {
  readonly name: string;
  readonly title: string;
  readonly rows: readonly Row[];
  readonly caption: CaptionText;
  /** `running`: time must pass for the round to finish. `stalled`: it has waited for too long. */
  readonly state: "done" | "failed" | "running" | "stalled";
  readonly startedAt: number;
  /** The time at which the stop's result becomes visible. */
  readonly time: number;
  /** The exact time at which its writes are stored, and those of the next stop are not. */
  readonly resultAt?: number;
  /** The latest time that the map may show, because a later stop then begins to create or delete pods. */
  readonly maxTime?: number;
  /** The acting process, then the one that it called. */
  readonly path: readonly string[];
  readonly watch?: WatchView;
  readonly about: readonly string[];
  readonly written?: TrailStop["written"];
  readonly stored?: TrailStop["stored"];
  /** Undefined for the user's action, which has no inside view. */
  readonly place?: InsidePlace;
}

/** The clock runs at most this long for an unfinished round (µs). Covers a pod's default grace period. */
const STALL_TIMEOUT = 35e6;

function targetsOf({ values }: MarkView["deed"]): string[] {
  if ("component" in values) return [`${values.host}/${values.component}`];
  if ("host" in values) return [values.host];
  if ("target" in values) return [values.target];
  if ("what" in values) return [values.what];
  return "a" in values ? [values.a, values.b] : [];
}

function actionStop({ at, deed: action }: MarkView, first: TrailStop | undefined): Stop {
  const { tour, frame } = insideMessages();
  const value = userActionText(action);
  const request = first?.picture.kind === "apiserver" ? first.picture.request : undefined;
  const stop: Stop = {
    name: tour.you,
    title: tour.you,
    rows: [{ label: "action", value }],
    caption: { ...tour.action(value), ...(!first && { more: frame.noTrail }) },
    state: "done",
    startedAt: at,
    time: at,
    path: [],
    about: targetsOf(action),
  };
  if (!first?.client || request?.client !== "") return stop;
  return {
    ...stop,
    rows: [...stop.rows, { label: "sends", value: requestLine(request) }],
    caption: tour.request,
    path: [first.client, `${first.host}/${first.component}`],
    about: [],
  };
}

/** A round that starts within this time after another has ended reacts directly to it (µs). */
const MAX_HANDOVER = 100_000;

function roundStop(stop: TrailStop, now: number, nextAt = Infinity): Stop[] {
  const { component, host, loop, round, head, endedAt, server, watch, written, stored } = stop;
  const summary = summaryOf(stop);
  if (!summary) return [];
  const { name, title = name, rows, stations, success, about = [] } = summary;
  const blocker = stations.find(({ state }) => state === "failed" || state === "waiting");
  const last = blocker?.caption ?? stations.findLast(({ caption }) => caption)?.caption;
  if (!last) return [];
  const isUnfinished = blocker !== undefined || (head.state === "open" && stations.at(-1)?.state === "ahead");
  const progress = now - head.at < STALL_TIMEOUT ? "running" : "stalled";
  const time = endedAt ?? (isUnfinished ? now : head.at);
  return [
    {
      name,
      title,
      rows: rows.filter(({ value }) => value !== ""),
      caption: success && !isUnfinished ? { ...success, more: success.more || last.more } : last,
      state: blocker?.state === "failed" ? "failed" : isUnfinished ? progress : "done",
      startedAt: head.at,
      time,
      resultAt: nextAt > head.at && nextAt < time + MAX_HANDOVER ? nextAt : time,
      path: [stop.process, ...(server === undefined ? [] : [server])],
      ...(watch && { watch }),
      about: [
        ...about,
        ...written.filter(({ kind, verb }) => kind === "Pod" && verb !== "status").map(({ uid }) => uid),
      ],
      written,
      stored,
      place: { component, host, loop, round },
    },
  ];
}

const changesPods = ({ written }: TrailStop): boolean =>
  written.some(({ kind, verb }) => kind === "Pod" && verb !== "status");

export function stopsOf(action: MarkView, { trail, time }: InsideView): Stop[] {
  // A round can end after the next one has acted, such as a Deployment's, which still writes its status.
  const first = trail.findIndex(changesPods);
  const maxTime = trail[first]?.head.at;
  const limit = maxTime === undefined ? {} : { maxTime };
  return [
    { ...actionStop(action, trail[0]), ...limit },
    ...trail.flatMap((round, at) => {
      // etcd stores the object of the API request before it.
      const { stored } = (round.component === "etcd" && trail[at - 1]) || round;
      const stops = roundStop({ ...round, stored }, time, trail[at + 1]?.head.at);
      return at < first ? stops.map((stop) => ({ ...stop, ...limit })) : stops;
    }),
  ];
}
