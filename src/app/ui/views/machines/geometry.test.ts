/** Properties of the map's geometry, for random frames, layouts and numbers of machines and pods. */
import { expect, it } from "vitest";
import { fc } from "../../../../testing/harness/property";
import { apiLink, runtimeLink, uplink } from "./layout/card-lines";
import { withExtras } from "./layout/card-extras";
import { MIN_LINE_LENGTH } from "./layout/card-plans";
import { crossesRect, overlap, pointsOnCard, type Point } from "../shared/kit/geometry";
import { processRect } from "./layout/layout";
import { machines, testStageGeometry } from "./testing/stage-geometry";
import { causalPathOf } from "./wires/causal-path";
import { discRadius, discRect, labelsOf } from "./wires/discs";
import type { StageGeometry } from "./wires/routes";
import { cloudWire, controlWires, serviceWires } from "./wires/wire-paths";

const VARIANTS = [
  {},
  { cloud: false },
  { empty: true },
  { podsOnMasters: true },
  { masterCards: "provider" },
  { masterCards: "shared", podsOnMasters: true },
  { masterCards: "shared", podsOnMasters: true, cloud: false },
] as const;

const maps = fc.record({
  w: fc.integer({ min: 560, max: 1700 }),
  h: fc.integer({ min: 320, max: 1000 }),
  isNear: fc.boolean(),
  masters: fc.constantFrom(1, 1, 2, 3, 3, 3, 4, 5, 7),
  workers: fc.constantFrom(0, 1, 2, 3, 3, 4, 5, 8, 14, 30),
  variant: fc.constantFrom(...VARIANTS),
  slots: fc.integer({ min: 0, max: 9 }),
  pick: fc.nat(99),
});
type MapInput = typeof maps extends fc.Arbitrary<infer Input> ? Input : never;

const geometryOf = ({ w, h, masters, variant, slots, ...rest }: MapInput): StageGeometry =>
  testStageGeometry({ area: { w, h }, masters: machines("master", masters), ...variant, ...rest }, { slots });

/** Rejects with the smallest input that has any problem. */
const checkProblems = (problemsOf: (layout: StageGeometry, input: MapInput) => readonly string[]) =>
  fc.assert(
    fc.property(maps, (input) => {
      expect(problemsOf(geometryOf(input), input)).toEqual([]);
    }),
    { numRuns: 150 },
  );

type Line = readonly [name: string, points: readonly Point[]];

const lengthOf = (points: readonly Point[]): number =>
  points.reduce(
    (sum, [x, y], at) => sum + Math.hypot(x - (points[at - 1]?.[0] ?? x), y - (points[at - 1]?.[1] ?? y)),
    0,
  );

/** Lines meet under the load balancer, and under a Service. */
const crossings = (layout: StageGeometry, lines: readonly Line[]): string[] =>
  [...labelsOf(layout)].flatMap(([label, box]) =>
    ["load-balancer", "default/web"].includes(label)
      ? []
      : lines.flatMap(([name, points]) => (crossesRect(points, box) ? `${name} crosses ${label}` : [])),
  );

function cardLines({ plans, hosts }: StageGeometry, kinds = [apiLink, uplink]): Line[] {
  return [...plans].flatMap(([id, plan]) =>
    [
      runtimeLink(plan),
      ...[...plan.parts.keys()].flatMap((name) => kinds.map((lineOf) => lineOf(plan, name))),
    ].flatMap((points): Line[] =>
      points ? [[`a line on ${id}`, pointsOnCard(hosts.get(id)!, points)]] : [],
    ),
  );
}

/** The steps of a scale-up, and a read of a pod's log. */
function stepsOf(layout: StageGeometry, { masters, workers, pick }: MapInput) {
  const master = `master-${(pick % masters) + 1}`;
  const server = `${master}/kube-apiserver`;
  const kubelet = workers > 0 ? `worker-${(pick % workers) + 1}/kubelet` : `${master}/kubelet`;
  const actors = [`${master}/kube-controller-manager`, `${master}/kube-scheduler`, kubelet];
  const wrote = { method: "POST", resource: "pods", revision: 1, object: { kind: "Pod", name: "web" } };
  const captions = [
    { path: ["workstation/kubectl", server], wrote },
    ...actors.map((to) => ({ path: [to, server], wrote, watch: { from: server, to } })),
    { path: [server, kubelet], key: "kubelet-called" },
  ].map((caption) => ({ about: [], ...caption }) as never);
  return {
    steps: captions.map((caption) => causalPathOf(layout, { captions: [caption], first: undefined })),
    chain: causalPathOf(layout, { captions, first: 1 }),
  };
}

it("draws no line across a component, a pod or a label", () =>
  expect(
    checkProblems((layout, { slots }) => {
      const endpoints = [...layout.plans].flatMap(([node, { runtime }]) =>
        runtime || layout.workers.includes(node)
          ? Array.from({ length: slots }, (_, slot) => ({ uid: `${node} ${slot}`, node, slot }))
          : [],
      );
      const wires = [
        ...controlWires(layout),
        ...layout.masters.flatMap((id) => cloudWire(layout, id) ?? []),
        ...serviceWires(layout, () => endpoints),
      ];
      return crossings(layout, [...cardLines(layout), ...wires.map(({ id, points }): Line => [id, points])]);
    }),
  ).resolves.toBeUndefined());

it("draws no stub between two components", () =>
  expect(
    checkProblems((layout) =>
      cardLines(layout, [apiLink]).flatMap(([name, points]) =>
        lengthOf(points) < MIN_LINE_LENGTH ? name : [],
      ),
    ),
  ).resolves.toBeUndefined());

it("draws no arrow across a box, and no number on a label or another number", () =>
  expect(
    checkProblems((layout, input) => {
      const { steps, chain } = stepsOf(layout, input);
      return [...steps, chain].flatMap(({ paths, watches = [], hops }, at) => {
        const arrows = [...paths, ...watches].map((points): Line => [`an arrow of step ${at}`, points]);
        const covered = hops.flatMap((hop) =>
          [
            ...labelsOf(layout),
            ...hops.flatMap((other) =>
              other === hop ? [] : [["a number", discRect(other, discRadius(layout))] as const],
            ),
          ].flatMap(([label, box]) =>
            overlap(discRect(hop, discRadius(layout)), box)
              ? `number ${hop.number} of step ${at} covers ${label}`
              : [],
          ),
        );
        return [...crossings(layout, arrows), ...covered];
      });
    }),
  ).resolves.toBeUndefined());

it("draws each arrow at least 20 px long on cards with full names", () =>
  expect(
    checkProblems((layout, input) => {
      if (["small", "signs"].includes(layout.plans.get(layout.masters[0]!)!.form)) return [];
      const arrows = stepsOf(layout, input).steps.flatMap(({ paths, watches = [] }) => [
        ...paths,
        ...watches,
      ]);
      return arrows.flatMap((points) => (lengthOf(points) < 20 ? points.join(" ") : []));
    }),
  ).resolves.toBeUndefined());

it("lets no two boxes overlap", () =>
  expect(
    checkProblems((layout) => {
      const labels = [...labelsOf(layout)];
      return labels.flatMap(([name, box], at) =>
        labels
          .slice(at + 1)
          .flatMap(([other, beside]) => (overlap(box, beside) ? `${name} on ${other}` : [])),
      );
    }),
  ).resolves.toBeUndefined());

it("moves no machine and no control plane component while pods and extras come and go", () =>
  expect(
    checkProblems((layout, input) => {
      const other = geometryOf({ ...input, slots: input.slots + 5 });
      const plans = new Map(
        [...other.plans].map(([id, plan]) => [id, withExtras(plan, ["capacity", "chips", "rules"])]),
      );
      const places = (one: StageGeometry): string =>
        JSON.stringify([[...one.hosts], one.masters.map((id) => processRect(one, id, "kube-apiserver"))]);
      return places({ ...other, plans }) === places(layout) ? [] : ["a machine has moved"];
    }),
  ).resolves.toBeUndefined());
