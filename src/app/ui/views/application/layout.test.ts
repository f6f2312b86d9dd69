import { expect, it } from "vitest";
import { fc } from "../../../../testing/harness/property";
import type { CallEdge } from "../../../../scene/application/types";
import type { PodView } from "../../../../scene/model/pods";
import { chooseFit } from "../shared/kit/forms";
import { byImportance } from "../shared/kit/pod-ranking";
import { bottom, crossesRect, expandRect, overlap, right } from "../shared/kit/geometry";
import { cardsOf, type Card, type Drawing, type Link, type Tier } from "./drawing";
import { planOf } from "./forms";
import { namespaceFrames } from "./namespace-frames";
import { placesOf } from "./pod-places";

const card = (key: string, role: Card["role"], more: Partial<Card> = {}): Card => ({
  key,
  id: key,
  role,
  kind: role,
  name: key,
  lines: ["80 → 8080"],
  notes: [],
  ...more,
});

const podsOf = (uids: readonly string[]): Tier["pods"] =>
  uids.map((uid) => ({ pod: { uid, shortName: `${uid}-abcde`, restarts: 0 } as PodView }));

const link = (from: string, to: string, more: Partial<Link> = {}): Link => ({
  from,
  to,
  meaning: "request",
  state: "ok",
  ...more,
});

const NOTE = { text: "The pods listen on 8080, not on 80.", state: "broken" } as const;

const TIER = fc.record({
  pods: fc.integer({ min: 0, max: 14 }),
  services: fc.integer({ min: 1, max: 2 }),
  configs: fc.integer({ min: 0, max: 2 }),
  hasClaims: fc.boolean(),
  hasPolicy: fc.boolean(),
  aliasOf: fc.nat(9),
  hasNote: fc.boolean(),
  calls: fc.uniqueArray(fc.nat(4), { maxLength: 3 }),
});

type TierOptions = typeof TIER extends fc.Arbitrary<infer Options> ? Options : never;

function drawingOf(all: readonly TierOptions[], hasRoute: boolean, hasFrames = false): Drawing {
  const links: Link[] = [];
  const tiers = all.map(
    ({ pods, services, configs, hasClaims, hasNote, hasPolicy, aliasOf, calls }, at): Tier => {
      const namespace = hasFrames ? `n${at >> 1}` : undefined;
      const key = `w${at}`;
      const uids = Array.from({ length: hasClaims ? pods % 4 : pods }, (_, index) => `${key}p${index}`);
      const fronts = Array.from({ length: services }, (_, index) =>
        card(`s${at}${index}`, "service", { namespace }),
      );
      const files = Array.from({ length: configs }, (_, index) => card(`${key} c${index}`, "used"));
      const claims = hasClaims ? uids : [];
      links.push(
        ...fronts.flatMap((front) => uids.map((pod) => link(front.key, key, { pod }))),
        ...files.map((file) => link(key, file.key, { meaning: "refers" })),
        ...claims.map((pod) => link(key, `${key} ${pod}`, { pod, meaning: "mounts" })),
        ...calls.filter((to) => to < all.length).map((to) => link(key, `s${to}0`, { call: {} as CallEdge })),
      );
      if (aliasOf < all.length && aliasOf !== at)
        links.push(link(`s${at}0`, `s${aliasOf}0`, { isAlias: true }));
      const used = [...files, ...claims.map((pod) => card(`${key} ${pod}`, "used"))];
      const workload = card(key, "workload", {
        namespace,
        remarks: hasPolicy ? [{ text: "NetworkPolicy db limits ingress" }] : [],
        notes: hasNote ? [NOTE] : [],
      });
      return { key, fronts, workload, pods: podsOf(uids), hiddenPods: 0, reserved: 0, want: pods, used };
    },
  );
  const rules = tiers.map((_, at) => ({ host: "", match: `/${at}`, to: `s${at}0` }));
  links.push(link("users", hasRoute ? "route" : "s00"));
  if (hasRoute) links.push(...rules.map(({ to }, rule) => link("route", to, { rule })));
  const entries = [
    card("users", "users", { lines: [] }),
    ...(hasRoute ? [card("route", "route", { rules, namespace: hasFrames ? "n0" : undefined })] : []),
  ];
  return { entries, tiers, links, versions: [], omitted: 0 };
}

const singleTier = (pods: number): Drawing =>
  drawingOf(
    [
      {
        pods,
        services: 1,
        configs: 0,
        hasClaims: false,
        hasNote: false,
        hasPolicy: false,
        aliasOf: 0,
        calls: [],
      },
    ],
    false,
  );

const DRAWING = fc.oneof(
  fc
    .tuple(fc.array(TIER, { minLength: 1, maxLength: 5 }), fc.boolean(), fc.boolean())
    .map((choices) => drawingOf(...choices)),
  fc.nat(30).map(singleTier),
);

it.each([4, 7, 10, 14, 20])("names each of %i pods beside a slide's code", (pods) => {
  const plan = planOf(singleTier(pods));
  const fit = chooseFit(plan.forms, { w: 756, h: 496 }, 16, () => 0)!;
  expect(fit.font).toBeGreaterThanOrEqual(16);
  expect(plan.arrange(fit).layout.workloads.get("w0")?.level).not.toBe("square");
});

it("leaves out terminating and waiting pods before running ones, but shows a problem", () => {
  const pods = ["terminating", "pending", "pending", "ready"].map(
    (look) =>
      ({ name: look, look, phase: look === "pending" ? "Pending" : "Running", recorded: true }) as PodView,
  );
  expect(byImportance(pods, false).map(({ look }) => look)).toEqual([
    "pending",
    "ready",
    "pending",
    "terminating",
  ]);
});

it("keeps cards apart and within the frame, and lines off the cards, in every form", async () => {
  const holds = (drawing: Drawing, spare: number): void => {
    const plan = planOf(drawing);
    for (const form of plan.forms) {
      const w = form.w + spare;
      const h = (typeof form.h === "function" ? form.h({ w, h: 0 }) : 0) + spare;
      const { layout, lines } = plan.arrange({ form: form.name, font: 1, w, h, share: 1 });
      const frames = new Set(drawing.tiers.map(({ key }) => key));
      const solids = [
        ...[...layout.boxes].flatMap(([key, box]) => (frames.has(key) ? [] : box)),
        ...layout.labels.values(),
      ];
      const cards = cardsOf(drawing).flatMap(({ key }) => layout.boxes.get(key) ?? []);
      expect(cards).toHaveLength(cardsOf(drawing).length);
      const shrunk = (box: (typeof cards)[number]) => expandRect(box, 0.3, 0.3, 0.3);
      for (const boxes of [solids, cards])
        expect(
          boxes.filter((a) => boxes.some((b) => a !== b && overlap(shrunk(a), b))),
          form.name,
        ).toEqual([]);
      const namespaces = namespaceFrames(drawing, layout.boxes, layout.labels);
      for (const { key, namespace } of cardsOf(drawing).filter(({ role }) => role !== "used")) {
        const around = namespaces.filter(({ box }) => overlap(box, layout.boxes.get(key)!));
        expect(
          around.map((frame) => frame.namespace),
          form.name,
        ).toEqual(namespace ? [namespace] : []);
      }
      const outside = [...solids, ...cards, ...namespaces.map(({ box }) => box)].filter(
        (box) => box.x < 0 || box.y < 0 || right(box) > w + 0.01 || bottom(box) > h + 0.01,
      );
      expect(outside, form.name).toEqual([]);
      const crossing = lines.filter(({ points }) => solids.some((box) => crossesRect(points, shrunk(box))));
      expect(crossing, form.name).toEqual([]);
    }
  };
  await fc.assert(fc.property(DRAWING, fc.constantFrom(0, 7, 30), holds), { numRuns: 60 });
});

it("lets a pod keep its place during a rollout, and closes the gaps after it", () => {
  const step = (before: readonly string[], uids: string, reserved: number): readonly string[] | undefined => {
    const tier = { key: "web", pods: podsOf(uids.split("")), reserved, used: [] as Tier["used"] } as Tier;
    return placesOf({ tiers: [tier] } as unknown as Drawing, { web: before })["web"];
  };
  expect(step(["b", "c", "d"], "abcd", 4)).toEqual(["b", "c", "d", "a"]);
  expect(step(["b", "c", "d", "a"], "abd", 4)).toEqual(["b", "", "d", "a"]);
  expect(step(["b", "", "d", "a"], "abde", 4)).toEqual(["b", "e", "d", "a"]);
  expect(step(["b", "e", "d", "a"], "ade", 0)).toEqual(["a", "e", "d"]);
});
