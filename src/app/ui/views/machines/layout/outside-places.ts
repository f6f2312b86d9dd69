/** Places the workstation, the API load balancer, the provider and the users in the bands between the rows. */
import { textScaleOf, type Detail } from "./card-plans";
import { centreX, centreY, rect, right, type Rect } from "../../shared/kit/geometry";

interface Bands {
  readonly cloud: boolean;
  readonly detail: Detail;
  readonly hasStatus: boolean;
  readonly masters: Rect;
  /** The bands below the masters and below the workers. */
  readonly middle: Rect;
  readonly bottom: Rect;
  /** The x coordinates of the API servers' wires. */
  readonly ports: readonly number[];
}

interface OutsidePlaces {
  readonly hosts: ReadonlyMap<string, Rect>;
  readonly balancer: Rect;
  /** The area for pods without a node. */
  readonly waiting: Rect;
  readonly services: Rect;
}

/**
 * In a band narrower than `FULL_BAND_WIDTH`, you have only your first word, and the users no marks of responses.
 * `link` is the line from them to their Service, and `status` the least that the Services leave for the status.
 */
const WIDTH = {
  short: { workstation: 76, cloud: 96, balancer: 172, users: 200, link: 12, status: 150 },
  full: { workstation: 140, cloud: 120, balancer: 172, users: 392, link: 16, status: 170 },
  large: { workstation: 164, cloud: 120, balancer: 204, users: 468, link: 34, status: 170 },
};
export const LARGE_BAND_WIDTH = 1130;
const FULL_BAND_WIDTH = 820;
export const MIN_BAND_WIDTH = 400;
/** The minimum length of the line from you to the load balancer. */
const WORKSTATION_LINK = 24;

export const WAITING_ROW_HEIGHT = 26;
/** The row has room for its label, a pod and a count. */
const WAITING_ROW = { width: 284, gap: 8 };
export const WAITING_BOX = { minWidth: 200, maxWidth: 340, gap: 24, minBand: 600 };

/** A box beside the masters if they leave space, or else the row from the load balancer to `end`. */
function waitingRect({ masters, middle }: Bands, balancer: Rect, end: number): Rect {
  const x = right(masters) + WAITING_BOX.gap;
  if (x < right(middle)) return { ...masters, x, w: Math.min(WAITING_BOX.maxWidth, right(middle) - x) };
  const left = right(balancer) + WAITING_ROW.gap;
  return rect(left, centreY(middle) - WAITING_ROW_HEIGHT / 2, Math.max(1, end - left), WAITING_ROW_HEIGHT);
}

/** The minimum horizontal offset between the wires of the load balancer and of a master. */
const MIN_OFFSET = 22;

/** Below the only API server, or else in the middle, but no further right than `max`. */
function balancerCentre(band: Rect, ports: readonly number[], max: number): number {
  const x = Math.min(max, ports.length === 1 ? Math.min(...ports) : centreX(band));
  const near = ports.find((port) => Math.abs(port - x) < MIN_OFFSET);
  return near === undefined ? x : near <= x ? near : near - MIN_OFFSET;
}

export function placeOutside(bands: Bands): OutsidePlaces {
  const { middle, bottom, cloud, detail, ports } = bands;
  const widths = WIDTH[middle.w < FULL_BAND_WIDTH ? "short" : detail === "large" ? detail : "full"];
  const workstation = { ...middle, w: widths.workstation };
  const provider = { ...middle, x: right(middle) - widths.cloud, w: widths.cloud };
  const end = cloud ? provider.x - WAITING_ROW.gap : right(middle);
  const w = widths.balancer;
  const x =
    balancerCentre(middle, ports, end - textScaleOf(detail) * WAITING_ROW.width - WAITING_ROW.gap - w / 2) -
    w / 2;
  const balancer = { ...middle, x: Math.max(right(workstation) + WORKSTATION_LINK, x), w };
  const users = { ...bottom, w: widths.users };
  const hosts = new Map([
    ["workstation", workstation],
    ["load-balancer", balancer],
    ["users", users],
  ]);
  if (cloud) hosts.set("cloud", provider);
  const first = right(users) + widths.link;
  const services = {
    ...bottom,
    x: first,
    w: right(bottom) - (bands.hasStatus ? widths.status : 0) - first,
  };
  return { hosts, balancer, services, waiting: waitingRect(bands, balancer, end) };
}
