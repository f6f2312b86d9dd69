import { expect, it } from "vitest";
import type { Card, ObjectsView, Role } from "../../../../scene/objects/types";
import { pathOfView, viewOfPath } from "../../../../shared/contracts/views";
import { fc } from "../../../../testing/harness/property";
import { chooseFit, type Fit } from "../shared/kit/forms";
import type { Size } from "../shared/kit/geometry";
import type { Drawing } from "./board";
import { withChanges } from "./changes";
import { CARD_INSET, CHIP, chipRowsOf, LETTER } from "./chip-rows";
import { planOf, type Arrangement, type Medium } from "./forms";
import { tableLinesOf } from "./table-lines";

const CHIPS = [{ text: "app=web" }];

function cardIn(area: string, id: string, role: Role, more: Partial<Card> = {}): Card {
  const names = { kind: role, name: id, shortName: id, subject: "", apiVersion: "", mark: "" };
  return { id: `${area}/${id}`, area, role, ...names, ...more };
}

/** In each namespace: a ReplicaSet, its pods and a Service, and optionally permissions and a quota. */
function drawingOf(namespaces: readonly string[], pods: number, hasSections = false): Drawing {
  const sections = ["subject", "binding", "rbac-role", "limit"] as const;
  const cards = namespaces.flatMap((area) => [
    cardIn(area, "set", "set", { selector: CHIPS }),
    ...Array.from({ length: pods }, (_, at) =>
      cardIn(area, `${at}`, "pod", { labels: CHIPS, parent: `${area}/set` }),
    ),
    cardIn(area, "service", "service", { selector: CHIPS }),
    ...(hasSections ? sections.map((role) => cardIn(area, role, role)) : []),
  ]);
  return { namespace: namespaces.join(), cards, edges: [], hiddenKinds: ["endpointslice"] };
}

function fitted(drawing: Drawing, frame: Size, medium: Medium, base = 16): Fit & Arrangement {
  const { forms, arrange } = planOf(drawing, medium);
  const fit = chooseFit(forms, frame, base, () => 0);
  if (!fit) throw new Error("No form was chosen.");
  return { ...fit, ...arrange(fit) };
}

it.each([1, 2, 3, 4, 5, 6, 7, 8])("has 18 px beside a code panel with %i pods", (pods) => {
  const { font, share, density } = fitted(drawingOf(["shop"], pods), { w: 756, h: 496 }, "slide");
  expect(font).toBeGreaterThanOrEqual(18);
  expect(share).toBe(1);
  if (pods <= 3) expect(density).toBe("full");
});

it.each([
  { w: 366, h: 400 },
  { w: 540, h: 200 },
])("fits a phone's frame of $w × $h", (frame) => {
  expect(fitted(drawingOf(["shop"], 3), frame, "slide", 13).share).toBe(1);
});

it("reads from a Service to its pods if their owners are hidden", () => {
  const drawing = drawingOf(["a"], 2);
  const cards = drawing.cards.filter(({ role }) => role !== "set");
  const { board } = fitted({ ...drawing, cards, hiddenKinds: ["replicaset"] }, { w: 756, h: 496 }, "slide");
  expect(board.places.get("a/service")!.x).toBeLessThan(board.places.get("a/0")!.x);
});

it("scrolls a large graph in the app at the app's font", () => {
  expect(fitted(drawingOf(["shop"], 40), { w: 900, h: 500 }, "app")).toMatchObject({
    form: "long",
    font: 16,
  });
});

it("keeps a deleted pod for one step, without its edge", () => {
  const viewOf = (pods: number): ObjectsView => {
    const drawing = drawingOf(["a"], pods);
    const edges = drawing.cards.flatMap(({ id, parent }) =>
      parent ? ({ from: parent, to: id, type: "owns" } as const) : [],
    );
    return { ...drawing, edges, version: "", namespaces: [], workloads: [], omitted: 0 };
  };
  for (const [now, before, change] of [
    [1, 2, "gone"],
    [2, 1, "new"],
  ] as const) {
    const { cards, edges } = withChanges(viewOf(now), viewOf(before));
    expect(cards.filter((card) => card.change)).toMatchObject([{ id: "a/1", change }]);
    expect(edges.filter((edge) => edge.change)).toMatchObject(change === "new" ? [{ to: "a/1" }] : []);
  }
});

it("keeps each card inside its namespace's frame, without overlap", async () => {
  const size = fc.record({ w: fc.integer({ min: 300, max: 2400 }), h: fc.integer({ min: 100, max: 1200 }) });
  const medium = fc.constantFrom("app", "slide", "figure");
  const drawings = fc
    .tuple(fc.subarray(["a", "b", "c"], { minLength: 2 }), fc.nat(8), fc.boolean())
    .map((choices) => drawingOf(...choices));
  await fc.assert(
    fc.property(drawings, size, medium, (drawing, area, where) => {
      const { places, frames } = fitted(drawing, area, where).board;
      expect(places.size).toBe(drawing.cards.length);
      const misplaced = [...places].filter(([id, a]) => {
        const frame = frames.find(({ namespace }) => id.startsWith(namespace));
        if (!frame || a.x < frame.x || a.x + a.w > frame.x + frame.w) return true;
        if (a.y < frame.y || a.y + a.h > frame.y + frame.h) return true;
        return [...places.values()].some(
          (b) => a !== b && a.x < b.x + b.w && b.x < a.x + a.w && a.y <= b.y && b.y < a.y + a.h,
        );
      });
      expect(misplaced).toEqual([]);
    }),
    { numRuns: 20 },
  );
});

const word = fc.stringMatching(/^[a-z][a-z./-]{0,70}$/);
const width = fc.integer({ min: 132, max: 420 });

it("makes room to say that a policy's allowed label matches no pod", () => {
  const list = { kind: "allowed", verb: "allows", chips: [{ text: "app=api" }] } as const;
  const unmet = chipRowsOf({ ...list, chips: [{ text: "app=api", unmet: true }] }, 300);
  expect(unmet.height).toBe(2 * chipRowsOf(list, 300).height);
});

it("shortens or counts labels that do not fit a card", async () => {
  const chip = fc.tuple(word, word).map(([key, value]) => ({ text: `${key}=${value}` }));
  await fc.assert(
    fc.property(fc.array(chip, { maxLength: 30 }), width, (labels, w) => {
      const { rows, omitted } = chipRowsOf({ kind: "labels", verb: "", chips: labels }, w);
      expect([...rows.flat().map((one) => one.chip), ...omitted]).toEqual(labels);
      for (const row of rows) {
        const letters = row.reduce(
          (sum, { lines }) => sum + Math.max(...lines.map(({ length }) => length)),
          0,
        );
        expect(letters * LETTER + row.length * CHIP.padding).toBeLessThanOrEqual(w - CARD_INSET);
      }
    }),
  );
});

it("shortens or counts the verbs and resources that do not fit a card", async () => {
  const words = fc.array(word, { minLength: 1, maxLength: 120 });
  await fc.assert(
    fc.property(words, words, width, (heads, items, w) => {
      const { lines } = tableLinesOf([{ heads, items }], w);
      for (const { head, rest, isIndented } of lines)
        expect(((head + rest).length + Number(isIndented)) * LETTER).toBeLessThanOrEqual(w - CARD_INSET);
      const shown = lines.flatMap(({ head, rest }) => (head + rest).split(" "));
      const count = shown.reduce((sum, one) => sum + Number(/^\+(\d+)/.exec(one)?.[1] ?? 1), 0);
      expect(count).toBe(heads.length + items.length);
    }),
  );
});

it.each(["objects/shop,blog", "objects//no-endpointslice", "objects/shop/no-deployment,no-permissions"])(
  "round-trips the path %s, and rejects it with an unknown kind",
  (path) => {
    const view = viewOfPath(path);
    expect(view && pathOfView(view)).toBe(path);
    expect(viewOfPath(`${path}${view?.hiddenKinds ? "," : "/"}no-servise`)).toBeUndefined();
  },
);
