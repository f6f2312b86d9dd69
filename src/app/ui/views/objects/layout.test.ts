import { expect, it } from "vitest";
import type { Card, ObjectEdge, ObjectsView, Role } from "../../../../scene/objects/types";
import { fc } from "../../../../testing/harness/property";
import { layoutOf, type Layout } from "./layout";

const card = (id: string, role: Role, parent?: string): Card => ({
  id,
  role,
  parent,
  kind: role,
  name: id,
  shortName: id,
  subject: "",
  apiVersion: "",
  mark: "",
  summary: { key: "text", text: id },
});

/**
 * A Deployment and the objects that select it. Each letter is a pod of that ReplicaSet. The newest is not yet an
 * endpoint.
 */
function graphOf(sets: readonly string[], more: readonly Card[] = []): Pick<ObjectsView, "cards" | "edges"> {
  const pods = sets.flatMap((names, at) =>
    names.split("").map((name) => card(name + at, "pod", `set ${at}`)),
  );
  const edges = pods.map(({ id }): ObjectEdge =>
    id === "f1" ? { from: "service", to: id, type: "selects" } : { from: "slice", to: id, type: "lists" },
  );
  const owners = [card("web", "owner"), ...sets.map((_, at) => card(`set ${at}`, "set", "web"))];
  return {
    cards: [...owners, ...pods, card("service", "service"), card("slice", "slice"), ...more],
    edges: [...edges, { from: "service", to: "slice", type: "owns" }],
  };
}

it("keeps card positions stable during a rolling update with a lesson open", () => {
  const area = { w: 940, h: 450 };
  let before = layoutOf(graphOf(["abc"]), area.w, "full");
  expect(new Set([...before.places.values()].map(({ x }) => x)).size).toBe(5);
  for (const step of ["abc/", "abc/d", "ac/de", "c/def", "/def"]) {
    const next = layoutOf(graphOf(step.split("/")), area.w, "full", before);
    for (const [id, place] of next.places)
      expect(place, `${id} at ${step}`).toEqual(before.places.get(id) ?? place);
    expect(next.height).toBeLessThanOrEqual(area.h);
    before = next;
  }
});

it("keeps cards within the width and without overlap, whatever the previous layout", async () => {
  const sets = fc.array(
    fc.subarray("abcdef".split("")).map((pods) => pods.join("")),
    { maxLength: 3 },
  );
  const more = fc.subarray([
    card("hpa", "rule", "web"),
    card("ingress", "route"),
    card("secret", "config"),
    card("job", "owner", "cron"),
    card("cron", "owner"),
    card("bare", "pod", "job"),
  ]);
  const steps = fc.array(fc.tuple(sets, more, fc.integer({ min: 380, max: 1600 })), { maxLength: 6 });
  const property = fc.property(steps, (all) => {
    let layout: Layout | undefined;
    for (const [pods, others, w] of all) {
      const graph = graphOf(pods, others);
      layout = layoutOf(graph, w, "full", layout);
      const places = [...layout.places.values()];
      expect(places).toHaveLength(graph.cards.length);
      const misplaced = places.filter(
        (a) =>
          a.y < 0 ||
          a.x + a.w > w ||
          places.some((b) => a !== b && a.x === b.x && a.y <= b.y && b.y < a.y + a.h),
      );
      expect(misplaced).toEqual([]);
    }
  });
  await fc.assert(property);
});
