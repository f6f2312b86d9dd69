import { describe, expect, it } from "vitest";
import { pathOfPlace, type InsidePlace } from "../../../../shared/contracts/components";
import { DEPTHS, VIEWS } from "../../../../shared/contracts/views";
import { fc } from "../../../../testing/harness/property";
import { EXERCISE_CHOICES, findLayer, LAYER_RULES, layersClosedBy, LEVELS, viewOf } from "./layers";
import type { Layer, NavigationState } from "./layers";
import { INITIAL_NAVIGATION, reduceNavigation, type NavigationAction } from "./reducer";
import { insideStateOf, navigationOfAddress, queryOf } from "./serialize";

const entity = { kind: "host", id: "worker-1" } as const;
const inside = (place: InsidePlace): Layer => ({ name: "inside", place, station: null, showsDetails: false });
const open = (layer: Layer): NavigationAction => ({ type: "open", layer });
const after = (...actions: NavigationAction[]) => actions.reduce(reduceNavigation, INITIAL_NAVIGATION);
const names = ({ layers }: NavigationState) => layers.map(({ name }) => name);

const LAYERS: Layer[] = [
  { name: "debrief", tab: "chain" },
  ...(["lesson", "list", "tests", "what-if", "terminal", "cutting", "legend", "deck", "moment"] as const).map(
    (name) => ({
      name,
    }),
  ),
  ...(
    ["help", "palette", "share", "one-file", "export", "embed", "connect", "new-cluster", "import"] as const
  ).map((name) => ({
    name,
  })),
  ...(["story", "kubectl", "gap"] as const).map((tab) => ({ name: "dock", tab }) as const),
  ...EXERCISE_CHOICES.map((exercise) => ({ name: "controller", exercise }) as const),
  inside({ component: "etcd" }),
  inside({ component: "kube-controller-manager", host: "master-2", loop: "job-controller", round: 7 }),
  { name: "create" },
  { name: "files" },
  { name: "lab", key: "storage" },
  { name: "incident", number: "4711", catalog: "" },
  { name: "test-run" },
  { name: "overview" },
  { name: "replay" },
  { name: "course" },
  { name: "homework" },
  { name: "tour", stop: 2 },
  { name: "compare", branch: 1 },
  { name: "inspector", tab: "why" },
  { name: "browser", url: "" },
  { name: "menu", entity, x: 0, y: 0 },
  { name: "request", from: "users", url: "" },
  { name: "prompt", title: "", value: "", type: "text", submit: () => {} },
  { name: "confirmation", subject: "", label: "", confirm: () => {} },
  { name: "sandbox", prompt: { loadError: "" } },
];

const anyLayer = fc.constantFrom(...LAYERS);
const anyAction: fc.Arbitrary<NavigationAction> = fc.oneof(
  { weight: 8, arbitrary: fc.record({ type: fc.constantFrom("open", "put"), layer: anyLayer }) },
  {
    weight: 2,
    arbitrary: fc.record({ type: fc.constant("select"), selected: fc.constantFrom(entity, null) }),
  },
  anyLayer.map(({ name }) => ({ type: "close", names: [name] }) as const),
  fc.record({ type: fc.constant("show-diagram"), view: fc.constantFrom(...VIEWS) }),
  fc.record({
    type: fc.constant("update-diagram"),
    changes: fc.record({
      namespace: fc.constantFrom(null, "kube-system"),
      depth: fc.constantFrom(...DEPTHS),
    }),
  }),
  fc.record({ type: fc.constantFrom("escape", "reset", "clear-stage", "user-action", "branch-change") }),
);
const anyState = fc.array(anyAction, { maxLength: 30, size: "max" }).map((actions) => after(...actions));
const forAllStates = (check: (state: NavigationState) => void) =>
  fc.assert(fc.property(anyState, check), { numRuns: 500 });

describe("in any reachable state", () => {
  it("generates every kind of layer", async () => {
    expect(new Set((await fc.sample(anyState, { numRuns: 500 })).flatMap(names))).toEqual(
      new Set(Object.keys(LAYER_RULES)),
    );
  });

  it("keeps layers unique, in level order, and free of excluded pairs", () =>
    forAllStates((state) => {
      const rules = names(state).map((name) => LAYER_RULES[name]);
      const levels = rules.map(({ level }) => LEVELS.indexOf(level));
      expect(new Set(names(state)).size).toBe(rules.length);
      expect(levels).toEqual(levels.toSorted((a, b) => a - b));
      expect(rules.flatMap(({ excludes = [] }) => excludes).filter((name) => findLayer(state, name))).toEqual(
        [],
      );
    }));

  it("closes only the top layer on each Esc, then the selection, then the dock", () =>
    forAllStates((start) => {
      const staying = new Set([
        "controller",
        "files",
        "lesson",
        "lab",
        "incident",
        "test-run",
        "moment",
        "list",
        "terminal",
        "debrief",
        "dock",
      ]);
      let state = start;
      for (const top of names(start)
        .filter((name) => !staying.has(name))
        .toReversed()) {
        const next = reduceNavigation(state, { type: "escape" });
        expect(next).toEqual({ ...state, layers: state.layers.filter(({ name }) => name !== top) });
        state = next;
      }
      if (state.selected)
        expect(reduceNavigation(state, { type: "escape" })).toEqual((state = { ...state, selected: null }));
      const last = reduceNavigation(state, { type: "escape" });
      expect(names(last)).toEqual(
        names(state).filter((name) => name !== "dock" || findLayer(state, "terminal")),
      );
      expect(reduceNavigation(last, { type: "escape" })).toBe(last);
    }));

  it("closes one layer for each step back", () =>
    forAllStates((state) => {
      const layers = layersClosedBy(state, "back");
      for (const depth of layers.keys())
        expect(layersClosedBy(reduceNavigation(state, { type: "back", depth }), "back")).toEqual(
          layers.slice(0, depth),
        );
    }));

  it("round-trips the address", () =>
    forAllStates((state) => {
      const params = Object.entries(queryOf(state)).flatMap(([name, value]) =>
        value === null ? [] : [[name, value]],
      );
      const addressed = (of: NavigationState) => {
        const { view, namespace, depth } = of.diagram;
        const place = findLayer(of, "inside")?.place;
        return [
          view,
          view === "objects" && namespace,
          view === "sequence" && depth,
          place && pathOfPlace(place),
          findLayer(of, "controller"),
        ];
      };
      const parsed = navigationOfAddress(new URLSearchParams(params).toString(), "");
      const incident = findLayer(state, "incident");
      expect(findLayer(parsed, "incident")).toEqual(incident);
      // An incident opens with its terminal, so its address shows no view.
      expect(addressed(parsed)).toEqual(addressed(incident ? INITIAL_NAVIGATION : state));
    }));

  it("gives a student the teacher's inside view and tour", () =>
    forAllStates((teacher) => {
      const message = insideStateOf(teacher);
      const student = after(
        { type: "update-diagram", changes: teacher.diagram },
        { type: "mirror-inside", inside: message },
      );
      expect(insideStateOf(student)).toEqual(message);
    }));

  it("shows a view that is opened", () =>
    forAllStates((state) => {
      for (const layer of [inside({ component: "etcd" }), { name: "what-if" }, { name: "list" }] as const)
        expect(viewOf(reduceNavigation(state, open(layer)))).toBe(layer);
    }));
});

describe("the inside view and the tour", () => {
  const etcd = open(inside({ component: "etcd", round: 7 }));
  const tour = open({ name: "tour", stop: 3 });
  const station = { round: 7, station: 2 };
  const showStation = { type: "update-inside", changes: { station, showsDetails: true } } as const;

  it("returns from a component to the same stop, and ignores a station without a component", () => {
    expect(after(tour, etcd, showStation, { type: "escape" }, showStation)).toEqual(after(tour));
  });

  it("keeps the tour of an action in the Loops view, but not that of a request", () => {
    const showLoops = { type: "update-diagram", changes: { view: "loops" } } as const;
    expect(after(tour, { type: "show-diagram", view: "loops" }).layers).toEqual([{ name: "tour", stop: 3 }]);
    expect(after(tour, showLoops).layers).toEqual([{ name: "tour", stop: 3 }]);
    expect(after(open({ name: "tour", stop: 0, trace: 1 }), showLoops).layers).toEqual([]);
  });

  it("restarts the tour after an action, and ends it on another branch or diagram", () => {
    expect(after(tour, { type: "user-action" }).layers).toEqual([{ name: "tour", stop: 0 }]);
    expect(after(tour, etcd, { type: "branch-change" }).layers).toEqual([]);
    expect(after(tour, { type: "update-diagram", changes: { view: "objects" } }).layers).toEqual([]);
  });

  it("clears the selected round after an action, and also the station after a branch change", () => {
    const released = { ...inside({ component: "etcd" }), showsDetails: true };
    expect(after(etcd, showStation, { type: "user-action" }).layers).toEqual([{ ...released, station }]);
    expect(after(etcd, showStation, { type: "branch-change" }).layers).toEqual([released]);
  });
});

it("closes the inspector and the menu on reset, and keeps the lesson and the dock", () => {
  const opened = LAYERS.filter(({ name }) => ["lesson", "dock", "inspector", "menu"].includes(name)).map(
    open,
  );
  const selecting = { type: "select", selected: entity } as const;
  expect(names(after(selecting, ...opened))).toEqual(["lesson", "dock", "inspector", "menu"]);
  expect(names(after(selecting, ...opened, { type: "reset" }))).toEqual(["lesson", "dock"]);
});
