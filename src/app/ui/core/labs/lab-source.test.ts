import { expect, it, vi } from "vitest";
import { keepOwnLab, loadLab, readOwnLab } from "./lab-source";
import type * as LabSource from "./lab-source";

const stored = new Map<string, string>();
vi.stubGlobal("localStorage", { getItem: stored.get.bind(stored), setItem: stored.set.bind(stored) });

const sourceOf = (title: string, minutes = 5): string =>
  `---\nformat: 1\nkind: lab\ntitle: ${title}\nminutes: ${minutes}\n---\n` +
  "## A\nid: a\n~~~test\n- Runs `web.ready is 1`\n~~~\n";

function keep(title: string): string {
  const read = readOwnLab({ name: title, source: sourceOf(title) });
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

function openFileWith(source: string): Promise<typeof LabSource> {
  vi.resetModules();
  vi.stubGlobal("kubariumFile", { carried: { address: "", files: { "lab.md": source } } });
  return import("./lab-source");
}

it("prefers a dropped correction to the carried lab after a reload, but not to another file's", async () => {
  const corrected = readOwnLab({ name: "lab.md", source: sourceOf("Carried", 10) });
  if ("problems" in corrected) throw new Error(JSON.stringify(corrected.problems));
  const { key } = corrected;
  (await openFileWith(sourceOf("Carried"))).keepOwnLab(corrected);
  for (const [carried, expected] of [
    [5, 10],
    [20, 20],
    [5, 10],
  ]) {
    const page = await openFileWith(sourceOf("Carried", carried));
    expect((await page.loadLab(key))?.lab.minutes).toBe(expected);
    expect(page.ownLabs().find((one) => one.key === key)?.lab.minutes).toBe(expected);
  }
});
