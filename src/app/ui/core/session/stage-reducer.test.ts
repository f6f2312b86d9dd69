import { expect, it } from "vitest";
import { fc } from "../../../../testing/harness/property";
import { ACTIVITY_RULES, isDetour, OWN, type ActivityKind } from "./activities";
import { hasActivity, reduceStage, returnTarget, suspendsActive, type Stage } from "./stage-reducer";

const KINDS = Object.keys(ACTIVITY_RULES) as ActivityKind[];

/** A page whose clusters are names. */
class Page {
  stage: Stage<string> = { active: OWN, suspended: [] };
  cluster = "first";
  layers = new Set<string>();
  latest: Partial<Record<ActivityKind, string>> = { own: "first" };

  enter(kind: ActivityKind, cluster: string = kind): this {
    const { hides, layer } = ACTIVITY_RULES[kind];
    const hidden = hides.filter((name) => this.layers.delete(name)).map((name) => ({ name }) as never);
    const previous = suspendsActive(this.stage, kind)
      ? { activity: this.stage.active, cluster: this.cluster, hidden }
      : undefined;
    this.stage = reduceStage(this.stage, { type: "entered", activity: { kind }, previous });
    if (layer) this.layers.add(layer);
    this.cluster = this.latest[kind] = cluster;
    return this;
  }

  leave(kind: ActivityKind): this {
    const target = returnTarget(this.stage, kind);
    this.layers.delete(ACTIVITY_RULES[kind].layer!);
    this.stage = reduceStage(this.stage, { type: "left", kind });
    this.cluster = target?.cluster ?? this.cluster;
    for (const { name } of target?.hidden ?? []) this.layers.add(name);
    return this;
  }

  get kinds(): ActivityKind[] {
    return [...this.stage.suspended.map(({ activity }) => activity.kind), this.stage.active.kind];
  }
}

const steps = fc.array(fc.tuple(fc.constantFrom("enter", "enter", "leave"), fc.constantFrom(...KINDS)), {
  maxLength: 25,
  size: "max",
});

it("shows each activity its own cluster, and the user's after leaving them all", async () => {
  await fc.assert(
    fc.property(steps, (sequence) => {
      const page = new Page();
      const expectConsistent = (): void => {
        const { active } = page.stage;
        const { layer } = ACTIVITY_RULES[active.kind];
        expect(page.cluster).toBe(page.latest[active.kind]);
        expect(page.kinds).toEqual([...new Set(page.kinds)]);
        expect(page.kinds.slice(2).every((kind) => isDetour({ kind }))).toBe(true);
        expect(layer === undefined || page.layers.has(layer), "the way back is shown").toBe(true);
      };
      for (const [index, [operation, kind]] of sequence.entries()) {
        page[operation](kind, `${kind} ${index}`);
        expectConsistent();
      }
      for (const kind of page.kinds.toReversed()) {
        page.leave(kind);
        expectConsistent();
      }
      expect([page.kinds, page.cluster]).toEqual([["own"], page.latest.own]);
    }),
    { numRuns: 300 },
  );
});

it("keeps a lab whose panel a deck has hidden", () => {
  const page = new Page().enter("lab").enter("deck").leave("lab");
  expect(hasActivity(page.stage, "lab")).toBe(true);
  expect(page.leave("deck")).toMatchObject({ cluster: "lab", layers: new Set(["lab"]) });
});

it("keeps the displayed run when the deck below it ends", () => {
  const page = new Page().enter("deck").enter("test-run").leave("deck");
  expect([page.kinds, page.cluster]).toEqual([["own", "test-run"], "test-run"]);
});

it("makes a base's cluster the user's if they had none, and never a detour's", () => {
  const page = new Page().enter("lab");
  page.stage = { ...page.stage, suspended: [] };
  page.enter("test-run").leave("lab");
  expect([page.kinds, page.cluster]).toEqual([["own"], "lab"]);
});
