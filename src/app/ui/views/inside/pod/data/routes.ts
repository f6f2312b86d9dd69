/** Routes the lines from the stored keys to the container's settings, and from the container to its volumes. */
import { podMessages } from "../../../../../i18n/pod";
import { bottom, centreY, line, right, type Point, type Rect } from "../../../shared/kit/geometry";
import type { LineState } from "../../../shared/kit/line-styles";
import type { MeasuredArrow, Measurement } from "../../../shared/kit/measured-arrows";

/** One for each listed setting, in their order. */
export interface SettingLink {
  /** `KIND/NAME/KEY` */
  readonly key: string;
  readonly isFile: boolean;
  readonly isDecoded: boolean;
  readonly state: LineState | undefined;
}

const isStacked = ({ parent }: Measurement): boolean => parent.closest("[data-form=upright]") !== null;

/** A line that can be straight is. `x` is where any other one turns. */
function across(from: Rect, to: Rect, x: number, mayBeStraight: boolean): Point[] {
  const y = centreY(from);
  const isLevel = mayBeStraight && y > to.y + to.h / 8 && y < bottom(to) - to.h / 8;
  return isLevel ? line([right(from), y], y, to.x) : line([right(from), y], y, x, centreY(to), to.x);
}

function settingArrows(links: readonly SettingLink[], measurement: Measurement): MeasuredArrow[] {
  const { parent, boxOf, em } = measurement;
  const [sources, pod] = [boxOf(".data-sources"), boxOf(".pod-boundary")];
  const rows = parent.querySelectorAll("[data-setting]");
  const keys = [...new Set(links.map(({ key }) => key))];
  const arrows = links.flatMap(({ key, isFile, isDecoded, state }, at): MeasuredArrow | [] => {
    const [from, to] = [boxOf(`[data-source-key="${CSS.escape(key)}"]`), boxOf(rows[at])];
    if (!from || !to || !sources || !pod) return [];
    // Each key has its own lane.
    const share = (keys.indexOf(key) + 1) / (keys.length + 1);
    const isShared = links.some((other, index) => index !== at && other.key === key);
    const x = right(sources) + share * (pod.x - right(sources));
    const points = isStacked(measurement)
      ? line([from.x, centreY(from)], centreY(from), share * pod.x, centreY(to), to.x)
      : across(from, to, x, !isShared);
    const hasLabel = isDecoded && points.length === 3;
    return {
      points,
      meaning: isFile ? "mounts" : "refers",
      end: state === "failed" ? "cross" : "head",
      state,
      radius: 0.4,
      ...(state === "current" && { order: [0, 1] }),
      ...(hasLabel && {
        label: {
          at: [(right(sources) + pod.x) / 2, centreY(from) - 0.9 * em],
          text: podMessages().settings.decoded,
        },
      }),
    };
  });
  // Where lines share a segment, the marked one lies on top.
  const layerOf = ({ state }: MeasuredArrow): number =>
    state === "current" ? 2 : Number(state !== "failed");
  return arrows.toSorted((a, b) => layerOf(a) - layerOf(b));
}

/** @param mounted whether the container mounts each drawn volume */
export function routeData(
  links: readonly SettingLink[],
  mounted: readonly boolean[],
  measurement: Measurement,
): MeasuredArrow[] {
  const { parent, boxOf, em } = measurement;
  const from = boxOf("[data-container]");
  const mounts = [...parent.querySelectorAll(".pod-volume")].flatMap((volume, at): MeasuredArrow | [] => {
    const to = boxOf(volume);
    if (!from || !to || !mounted[at]) return [];
    const y = centreY(to);
    const points = isStacked(measurement)
      ? line([from.x + 0.8 * em, bottom(from)], y, to.x)
      : line([right(from), y], y, to.x);
    return { meaning: "mounts", points, radius: 0.3 };
  });
  return [...settingArrows(links, measurement), ...mounts];
}
