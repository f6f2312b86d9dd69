import { expect, it } from "vitest";
import type { Card } from "../../../../scene/objects/types";
import { objectsMermaid } from "./mermaid";

const cardOf = (name: string): Card => ({
  id: name,
  kind: name,
  name,
  shortName: name,
  role: "owner",
  subject: "",
  apiVersion: "",
  mark: "",
});

it("stays within Mermaid's edge limit and notes the omitted objects", () => {
  const cards = Array.from({ length: 30 }, (_, at) => cardOf(`a${at}`));
  const edges = cards.flatMap(({ id }) =>
    cards.map((to) => ({ from: id, to: to.id, type: "uses" as const })),
  );
  const text = objectsMermaid({ cards, edges, omitted: 1 });
  expect(text.match(/-\.->/g)).toHaveLength(22 * 22);
  expect(text).toContain("9 more objects not shown");
});

it.each(['a"] --> b["c', "a\nend", "<b>`a`</b>", "%%{a}%% (b)|c;"])("escapes the name %j", (name) => {
  const card = cardOf(name);
  const cards: Card[] = [card, { ...card, id: "b", missing: { key: "no-key", part: name } }];
  const edges = (["owns", "uses"] as const).map((type) => ({ from: name, to: "b", type }));
  const [head, first = "", second, ...rest] = objectsMermaid({ cards, edges, omitted: 0 }).split("\n  ");
  expect([head, ...rest.slice(0, 2)]).toEqual(["flowchart LR", "n0 --> n1", 'n0 -.->|"uses"| n1']);
  for (const line of [first, second])
    expect(line).toMatch(/^n\d\["(?:[\w /-]|#\d+;|<br\/>)+"\](?::::missing)?$/);
  const read = first.replaceAll(/#(\d+);/g, (_, code: string) => String.fromCodePoint(Number(code)));
  expect(read).toContain(name.replace("\n", " "));
});
