/** Card plans for a managed control plane, and for masters that also run the users' pods. */
import {
  MASTER_PARTS,
  MASTER_PARTS_WIDTH,
  masterPlan,
  MIN_CARD_WIDTH,
  MIN_RUNTIME_HEIGHT,
  nodeParts,
  PAD,
  TWO_COLUMN_WIDTH,
  withRuntime,
} from "./card-plans";
import type { CardPlan, Detail } from "./card-plans";
import { bottom, rect, type Rect, type Size } from "./geometry";

/** The ID of the card that stands for the hidden masters. Machine names contain no spaces. */
export const PROVIDER_CARD = "control plane";

/** A higher box would show metrics. */
const MAX_PART_HEIGHT = 40;

/** Places each component once: etcd, the API server, and a column of its clients. */
export function providerPlan({ w, h }: Size): CardPlan {
  const gap = Math.min(60, w * 0.07);
  const serverWidth = Math.min(200, w * 0.24);
  const side = Math.min(330, (w - serverWidth) / 2 - gap);
  const serverHeight = Math.min(96, h - 2 * PAD);
  const server = rect((w - serverWidth) / 2, (h - serverHeight) / 2, serverWidth, serverHeight);
  const step = Math.min(MAX_PART_HEIGHT + 12, h / 3);
  const height = Math.min(MAX_PART_HEIGHT, step - 4);
  const clients = MASTER_PARTS.slice(2).map((name, at): [string, Rect] => [
    name,
    rect(server.x + server.w + gap, (h - height) / 2 + (at - 1) * step, side, height),
  ]);
  const etcd = { ...server, x: server.x - gap - side, w: side };
  const parts = new Map([["etcd", etcd], ["kube-apiserver", server], ...clients]);
  return { form: "names", w, h, head: rect(0, 0, 0, 0), pods: rect(0, 0, 0, 0), parts };
}

/** Fills `area` with a worker's parts. */
function withNodeParts(plan: CardPlan, area: Rect, partsHeight: number): CardPlan {
  const row = { ...area, h: partsHeight };
  const top = bottom(row) + 5;
  return withRuntime(
    { ...plan, parts: new Map([...plan.parts, ...nodeParts(row)]), capacity: { ...row, y: top - 4, h: 3 } },
    { ...area, y: top, h: bottom(area) - top },
  );
}

/** Spreads the rows of a master's components over the height `h`. */
function stretched(plan: CardPlan, h: number): CardPlan {
  const { head, tray } = plan;
  const share = (h - plan.h) / 3;
  const rows = [...new Set([...plan.parts.values()].map(({ y }) => y))].filter((y) => y >= bottom(head));
  const parts = [...plan.parts].map(([name, box]): [string, Rect] => {
    const row = rows.indexOf(box.y);
    const growth = Math.max(0, Math.min(share / 2, MAX_PART_HEIGHT - box.h));
    const y = box.y + row * share + (share - growth) / 2;
    return [name, row < 0 ? box : { ...box, y, h: box.h + growth }];
  });
  return { ...plan, h, parts: new Map(parts), ...(tray && { tray: { ...tray, y: tray.y + h - plan.h } }) };
}

/** The space for the kubelet's line and its numbered disc, between the two halves of a wide card. */
const HALVES_GAP = 44;

/** A master with a worker's parts: beside its components if it is wide, or else below. It grows to the height `h`. */
export function sharedPlan({ w, h }: Size, detail: Detail, cloud: boolean): CardPlan {
  if (w >= 2 * MASTER_PARTS_WIDTH) {
    const left = masterPlan(Math.max(MASTER_PARTS_WIDTH, 2 * Math.round(w * 0.19)), detail, cloud, 0);
    const plan = { ...stretched(left, Math.max(h, left.h)), w, port: left.w / 2 };
    const area = rect(left.w + HALVES_GAP, PAD, w - left.w - HALVES_GAP - PAD, plan.h - 2 * PAD);
    return withNodeParts(plan, area, detail === "tight" ? 24 : 38);
  }
  const bare = masterPlan(w, detail, cloud, 0);
  if (w < MIN_CARD_WIDTH.worker || bare.form === "signs")
    return masterPlan(w, detail, cloud, Math.max(MIN_RUNTIME_HEIGHT, h - bare.h - PAD));
  const partsHeight = w < TWO_COLUMN_WIDTH.worker ? 46 : 24;
  const area = rect(
    PAD,
    bare.h,
    w - 2 * PAD,
    Math.max(partsHeight + 5 + MIN_RUNTIME_HEIGHT, h - bare.h - PAD),
  );
  return withNodeParts({ ...bare, h: bottom(area) + PAD }, area, partsHeight);
}
