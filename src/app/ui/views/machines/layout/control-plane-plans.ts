/** Card plans for a managed control plane, and for masters that also run the users' pods. */
import {
  MASTER_PARTS,
  MIN_CARD_WIDTH,
  MIN_RUNTIME_HEIGHT,
  nodePartsInRow,
  PAD,
  withRuntime,
} from "./card-plans";
import type { CardPlan, Detail } from "./card-plans";
import { bottom, rect, right, type Rect, type Size } from "../../shared/kit/geometry";
import { narrowMasterPlan, portsOf, stackPlan, type StackRows } from "./master-plans";

/** The ID of the card that stands for the hidden masters. Machine names contain no spaces. */
export const PROVIDER_CARD = "control plane";

/** The largest boxes and gaps on the provider's card. Shares are of the card's width. */
const PROVIDER = {
  link: 60,
  linkShare: 0.07,
  server: 200,
  serverShare: 0.24,
  side: 330,
  row: 40,
  rowGap: 12,
  etcd: 96,
  /** The provider's line leaves this far from the cloud controller's right end, which is above the provider. */
  cloudPort: 24,
};

/** Places each component once: etcd, the API server, and a column of its clients. */
export function providerPlan({ w, h }: Size): CardPlan {
  const link = Math.min(PROVIDER.link, w * PROVIDER.linkShare);
  const serverWidth = Math.min(PROVIDER.server, w * PROVIDER.serverShare);
  const side = Math.min(PROVIDER.side, (w - serverWidth) / 2 - link);
  const step = Math.min(PROVIDER.row + PROVIDER.rowGap, h / 3);
  const row = Math.min(PROVIDER.row, step - PAD / 2);
  const centred = (x: number, width: number, height: number): Rect =>
    rect(x, (h - height) / 2, width, height);
  const server = centred((w - serverWidth) / 2, serverWidth, 2 * step + row);
  const clients = MASTER_PARTS.slice(2).map((name, at): [string, Rect] => [
    name,
    rect(right(server) + link, server.y + at * step, side, row),
  ]);
  const etcd = centred(server.x - link - side, side, Math.min(PROVIDER.etcd, server.h));
  const parts = new Map([["etcd", etcd], ["kube-apiserver", server], ...clients]);
  const none = rect(0, 0, 0, 0);
  const ports = { ...portsOf(parts, w), cloud: right(server) + link + side - PROVIDER.cloudPort };
  return { form: "names", w, h, head: none, pods: none, parts, ports };
}

export interface PodHost {
  /** The only master, whose etcd needs no line to other members. */
  readonly isAlone: boolean;
  /** The card also has the kubelet and kube-proxy. */
  readonly isNode: boolean;
}

/** The widths on a card whose pods are beside its components, and the minimum widths of such a card. */
const BESIDE = { hub: 320, link: 36, nodeParts: 140, runtimeLink: 28, minCard: 600, minNodeCard: 760 };
/** The hub's rows on a card that has height to spare. */
const SPREAD_ROWS: StackRows = { top: 44, etcd: 40, gap: 52, row: 40, rowGap: 14, below: 12 };
const MAX_SPREAD_GAP = 120;
const NODE_ROW = { max: 38, below: 26, gap: 4 };
const THIN_BARS = 3;

/** Thin capacity bars above containerd's frame. They get figures if the pods can spare a row. */
const withNodeRuntime = (plan: CardPlan, frame: Rect): CardPlan =>
  withRuntime({ ...plan, capacity: { ...frame, y: frame.y - THIN_BARS - 1, h: THIN_BARS } }, frame);

function besidePlan({ w, h }: Size, detail: Detail, cloud: boolean, isNode: boolean): CardPlan {
  const spread = stackPlan(BESIDE.hub, "names", SPREAD_ROWS, cloud);
  const gap = Math.min(MAX_SPREAD_GAP, SPREAD_ROWS.gap + Math.floor((h - spread.h) / 2));
  const hub =
    spread.h <= h
      ? stackPlan(BESIDE.hub, "names", { ...SPREAD_ROWS, gap }, cloud)
      : narrowMasterPlan(BESIDE.hub, detail, cloud);
  const plan = { ...hub, w, h: Math.max(h, hub.h), head: { ...hub.head, w } };
  const top = bottom(hub.head) + PAD / 2;
  const frameFrom = (x: number): Rect => rect(x, top, w - x - PAD, plan.h - top - PAD);
  if (!isNode) return withRuntime(plan, frameFrom(hub.w + PAD));
  // The hub is mirrored, so that the API server has the kubelet and kube-proxy on its other side.
  const parts = new Map([...hub.parts].map(([name, box]) => [name, { ...box, x: hub.w - right(box) }]));
  const server = parts.get("kube-apiserver") ?? hub.head;
  const row = Math.min(NODE_ROW.max, (server.h - NODE_ROW.gap) / 2);
  const kubelet = rect(hub.w + BESIDE.link, server.y, BESIDE.nodeParts, row);
  parts.set("kubelet", kubelet).set("kube-proxy", { ...kubelet, y: bottom(server) - row });
  return withNodeRuntime(
    { ...plan, parts, ports: portsOf(parts, w) },
    frameFrom(right(kubelet) + BESIDE.runtimeLink),
  );
}

/** The lanes on both sides of what lies below the hub, and the distance of their lines from the card's edge. */
const SIDE = { lane: 20, line: 13 };
/** The gaps above and below the node's components, which hold their lines. */
const NODE_GAPS = { default: [22, 20], tight: [14, 12] } as const;
/** The minimum card width for the kubelet and kube-proxy below the hub. */
const MIN_NODE_WIDTH = 212;

function belowPlan({ w, h }: Size, detail: Detail, cloud: boolean, isNode: boolean): CardPlan {
  const hub = narrowMasterPlan(w, detail, cloud);
  const areaFrom = (y: number): Rect =>
    rect(SIDE.lane, y, w - 2 * SIDE.lane, Math.max(MIN_RUNTIME_HEIGHT, h - y - PAD));
  const around = (area: Rect): CardPlan => ({
    ...hub,
    h: bottom(area) + PAD,
    ports: { ...portsOf(hub.parts, w), api: SIDE.line, cloud: w - SIDE.line },
  });
  const area = areaFrom(hub.h);
  if (area.w < MIN_CARD_WIDTH.worker - 2 * PAD || hub.form === "signs")
    return { ...around(area), pods: area };
  if (!isNode || w < MIN_NODE_WIDTH) return withRuntime(around(area), area);
  const [above, below] = NODE_GAPS[detail === "tight" ? "tight" : "default"];
  const hubBottom = Math.max(...[...hub.parts.values()].map(bottom));
  const row = { ...area, y: hubBottom + above, h: NODE_ROW.below };
  const frame = areaFrom(bottom(row) + below);
  const parts = new Map([...hub.parts, ...nodePartsInRow(row, NODE_ROW.gap)]);
  return withNodeRuntime({ ...around(frame), parts }, frame);
}

/** A master with pods: beside its components if it is alone and wide, or else below. It grows to the given height. */
export function podHostPlan(
  size: Size,
  detail: Detail,
  cloud: boolean,
  { isAlone, isNode }: PodHost,
): CardPlan {
  const isBeside = isAlone && size.w >= (isNode ? BESIDE.minNodeCard : BESIDE.minCard);
  return (isBeside ? besidePlan : belowPlan)(size, detail, cloud, isNode);
}
