import { expect, it, vi } from "vitest";
import { keepOwnLab, loadLab, readOwnLab } from "./lab-source";

const stored = new Map<string, string>();
vi.stubGlobal("localStorage", { getItem: stored.get.bind(stored), setItem: stored.set.bind(stored) });

function keep(title: string): string {
  const head = `---\nformat: 1\nkind: lab\ntitle: ${title}\nminutes: 5\n---\n`;
  const read = readOwnLab({
    name: title,
    source: `${head}## A\nid: a\n~~~test\n- Runs \`web.ready is 1\`\n~~~\n`,
  });
  if ("problems" in read) throw new Error(JSON.stringify(read.problems));
  keepOwnLab(read);
  return read.key;
}

it("stores the twelve labs that were used last, also by their key", async () => {
  const [first = "", second = ""] = Array.from({ length: 12 }, (_, i) => keep(`Lab ${i}`));
  await loadLab(first);
  keep("One more");
  expect(stored.get("kubarium.own-labs")).toContain(first);
  expect(stored.get("kubarium.own-labs")).not.toContain(second);
});
