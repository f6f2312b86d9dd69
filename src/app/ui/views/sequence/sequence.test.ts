import { expect, it } from "vitest";
import type { Lane, Row } from "../../../../scene/sequence/types";
import { useNavigation } from "../../core/navigation/navigation";
import { chooseFit } from "../shared/kit/forms";
import { formsOf, layoutOf } from "./layout";
import { toMermaid } from "./mermaid";
import { stepRow } from "./use-walk";

const lane = (id: string): Lane => ({ id, process: id, loop: "", hosts: ["worker-1"], place: null });
const arrow = (from: string, to: string, name = ""): Row => ({
  kind: "request",
  at: 0,
  from,
  to,
  count: 1,
  sentences: [],
  about: [],
  label: { key: "raw", name, value: "" },
});

it.each(['a"b', "a[b](c){d}", "a\nend", "a;b->>c: d", "<b>#35;%%{init}"])(
  "escapes %j for Mermaid",
  (name) => {
    const rows: Row[] = [
      { ...arrow(name, "b", name), isLost: true },
      { ...arrow("", "", name), kind: "note" },
    ];
    const lines = toMermaid({ lanes: [lane(name), lane("b")], rows, isCut: false })
      .trim()
      .split("\n  ");
    const text = lines[3]!.replace("p0-xp1: ", "");
    expect(lines).toEqual([
      "sequenceDiagram",
      `participant p0 as ${text} worker-1`,
      "participant p1 as b worker-1",
      `p0-xp1: ${text}`,
      `Note over p0,p1: ${text}`,
    ]);
    expect(text).toMatch(/^(?:[\w -]|#\d+;)+$/);
    expect(text.replaceAll(/#(\d+);/g, (_, code) => String.fromCodePoint(Number(code)))).toBe(
      name.replace("\n", " "),
    );
  },
);

it("truncates to Mermaid's size limit and adds a note", () => {
  const rows = Array.from({ length: 2000 }, () => arrow("a", "b", "GET /api/v1/namespaces/default/pods"));
  const text = toMermaid({ lanes: [lane("a"), lane("b")], rows, isCut: false });
  expect(text.length).toBeLessThan(50_000);
  expect(text.length).toBeGreaterThan(45_000);
  expect(text).toContain(`the first ${text.match(/->>/g)?.length} rows`);
});

it.each([24, 58, 300])("gives each row its lanes within a width of %i em", (width) => {
  const lanes = Array.from({ length: 30 }, (_, at) => lane(`process-${at}`));
  const rows = Array.from({ length: 200 }, (_, at) => arrow(lanes[at % 3]!.id, lanes[(7 * at) % 30]!.id));
  const { sections } = layoutOf(lanes, rows, { w: width, h: 30 }, true);
  expect(sections.length === 1).toBe(width === 300);
  expect(
    sections.flatMap(({ start, end, columns }) =>
      rows.slice(start, end).filter(({ from, to }) => columns.has(from) && columns.has(to)),
    ),
  ).toEqual(rows);
  const columns = sections.flatMap((section) => [...section.columns.values()]);
  expect(columns.filter((one) => one.width < 4.5 || one.x + one.width / 2 > width)).toEqual([]);
});

it("passes the key on when stepping past the first or last row", () => {
  const walk = ([-1, 1, 1, 1, 1, -1, -1, -1, -1] as const).map((by) =>
    stepRow(by, 2) ? useNavigation.getState().diagram.row : "passes",
  );
  expect(walk).toEqual(["passes", 0, 1, "passes", "passes", 1, 0, null, "passes"]);
});

it("fits a slide's diagram to its height, unless the text would become illegible", () => {
  const lanes = [lane("a"), lane("b")];
  const fits = [3, 20, 200].map((length) => {
    const rows = Array.from({ length }, () => arrow("a", "b"));
    return chooseFit(formsOf(lanes, rows, true), { w: 1184, h: 496 }, 16, () => 0);
  });
  expect(fits).toMatchObject([
    { form: "whole", font: 24 },
    { form: "whole", font: 14 },
    { form: "long", font: 18 },
  ]);
});

it("splits a slide on a phone into sections that fit", () => {
  const lanes = Array.from({ length: 7 }, (_, at) => lane(`lane-${at}`));
  const rows = lanes.flatMap(({ id }) => [arrow("lane-0", id), arrow(id, "lane-0")]);
  const fit = chooseFit(formsOf(lanes, rows, true), { w: 374, h: 420 }, 13, () => 0);
  expect(fit).toMatchObject({ form: "sections", share: 1 });
});
