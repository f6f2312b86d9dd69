import { expect, it } from "vitest";
import type { Card } from "../../../scene/objects/types";
import { objectsMermaid } from "./mermaid";

it.each(['a"] --> b["c', "a\nend", "<b>`a`</b>", "%%{a}%% (b)|c;"])("keeps the name %j as text", (name) => {
  const card: Card = {
    id: name,
    kind: name,
    name,
    shortName: name,
    role: "owner",
    subject: "",
    apiVersion: "",
    mark: "",
  };
  const cards: Card[] = [card, { ...card, id: "b", missing: { key: "no-key", part: name } }];
  const edges = (["owns", "uses"] as const).map((type) => ({ from: name, to: "b", type }));
  const [head, first = "", second, ...rest] = objectsMermaid({ cards, edges, omitted: 0 }).split("\n  ");
  expect([head, ...rest.slice(0, 2)]).toEqual(["flowchart LR", "n0 --> n1", 'n0 -.->|"uses"| n1']);
  for (const line of [first, second])
    expect(line).toMatch(/^n\d\["(?:[\w /-]|#\d+;|<br\/>)+"\](?::::missing)?$/);
  const read = first.replaceAll(/#(\d+);/g, (_, code: string) => String.fromCodePoint(Number(code)));
  expect(read).toContain(name.replace("\n", " "));
});
