/** A row of a pod's timeline that plots a container's memory usage against its request and its limit. */
import type { ReactNode } from "react";
import { bytesText } from "../../../../i18n/placement";
import { podMessages } from "../../../../i18n/pod";
import type { PodContainer, PodDetail } from "../../../../../scene/pod/types";
import { Curve, Level, PlotLabel, shareOfTime } from "../../shared/kit/plot";
import type { Lane } from "./lanes";
import type { TimeRange } from "./time-range";

const MAX_CURVES = 2;
/** The space above the highest value holds a label. */
const HEADROOM = 1.28;

const peakOf = ({ memoryCurve }: PodContainer): number =>
  Math.max(0, ...memoryCurve.map(({ value }) => value));
const isKilled = ({ exits }: PodContainer): boolean => exits.some(({ cause }) => cause === "oom");

/** The containers whose memory matters, and one with a limit if the timeline has little else to show. */
export function plottedContainers({ containers }: PodDetail): readonly PodContainer[] {
  const isCritical = (one: PodContainer): boolean =>
    one.isLeaking || isKilled(one) || 2 * peakOf(one) >= (one.memory.limit ?? Infinity);
  const hasRoom = (one: PodContainer): boolean =>
    containers.length === 1 && one.probes.length === 0 && one.memory.limit !== undefined;
  return containers.filter((one) => isCritical(one) || hasRoom(one)).slice(0, MAX_CURVES);
}

/** Leaves out a row of exits that a curve already marks. */
export const withoutPlottedExits = (
  lanes: readonly Lane[],
  plotted: readonly PodContainer[],
): readonly Lane[] =>
  lanes.filter(
    ({ id }) =>
      !plotted.some(
        ({ name, exits }) => id === `${name}/exits` && exits.every(({ cause }) => cause === "oom"),
      ),
  );

/** The last value is held until the present, which would draw a leak as if it had stopped. */
const samplesOf = ({ memoryCurve, isLeaking }: PodContainer): PodContainer["memoryCurve"] =>
  isLeaking && memoryCurve.length > 2 && memoryCurve.at(-1)?.value === memoryCurve.at(-2)?.value
    ? memoryCurve.slice(0, -1)
    : memoryCurve;

export function MemoryLane({
  container,
  range,
}: {
  readonly container: PodContainer;
  readonly range: TimeRange;
}): ReactNode {
  const words = podMessages();
  const { name, memoryCurve, exits } = container;
  const { used, request, limit } = container.memory;
  const peak = peakOf(container);
  const top = Math.max(peak, limit ?? 0, request ?? 0, 1);
  const scale = { from: range.from, to: range.to, max: HEADROOM * top };
  const kills = exits
    .filter(({ cause, at }) => cause === "oom" && at >= range.from)
    .flatMap(({ at }) => memoryCurve.find((sample) => sample.at === at) ?? []);
  const [requestText, limitText] = [
    request && words.request(bytesText(request)),
    limit && words.limit(bytesText(limit)),
  ];
  // The labels of two close levels would overlap.
  const isJoined = limit !== undefined && request !== undefined && limit - request < 0.55 * top;
  const level = (value: number) => ({ scale, sample: { at: range.from, value } });
  const lastKill = kills.at(-1);
  return (
    <div
      className="pod-lane row-span-5 in-data-[form=upright]:min-h-[9em]"
      data-lane={`${name}/memory`}
      data-kind="memory"
    >
      <p className="lane-name">
        {words.resources.memory}{" "}
        <b className="block text-pull in-data-[form=upright]:inline">
          {used !== undefined && bytesText(used)}
        </b>
      </p>
      <div className="lane-track">
        <div
          className="inset-x-0 border-b border-line2"
          role="img"
          aria-label={words.memoryCurve(name, bytesText(peak), limitText || words.noLimit)}
        >
          <Curve className="text-pull" scale={scale} samples={samplesOf(container)} />
          {request !== undefined && <Level className="text-mut" {...level(request)} />}
          {request !== undefined && !isJoined && (
            <PlotLabel className="pb-[0.15em] text-mut" {...level(request)}>
              {requestText}
            </PlotLabel>
          )}
          {limit !== undefined && <Level className="text-bad" {...level(limit)} />}
          {limit !== undefined && (
            <PlotLabel className="translate-y-full pt-[0.2em] text-bad" {...level(limit)}>
              {isJoined ? `${limitText} · ${requestText}` : limitText}
            </PlotLabel>
          )}
          {kills.map((kill) => (
            <PlotLabel
              key={kill.at}
              className="size-[0.7em] -translate-x-1/2 translate-y-1/2 rounded-full bg-bad"
              scale={scale}
              sample={kill}
            />
          ))}
          {lastKill && (
            <PlotLabel
              className={`pb-[0.35em] text-bad ${shareOfTime(scale, lastKill.at) > 0.5 ? "-translate-x-4/5" : ""}`}
              scale={scale}
              sample={lastKill}
            >
              OOMKilled
            </PlotLabel>
          )}
        </div>
      </div>
    </div>
  );
}
