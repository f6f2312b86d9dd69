import { describe, expect, it } from "vitest";
import { solutionOf, type Lab } from "../format/lab";
import { readLab } from "../format/read-lab";
import { findLab, LABS } from "../units/labs";
import { begunTasks } from "./begun-tasks";

async function load(id: string, language: "en" | "de" = "en"): Promise<Lab> {
  const read = readLab(await findLab(id)!.loadFile(language));
  if (!read.ok) throw new Error(id);
  return read.lab;
}

it.each(LABS.map(({ id }) => id))("counts only the solved tasks of the lab %s as begun", async (id) => {
  const lab = await load(id);
  const ids = lab.tasks.map((task) => task.id);
  expect(begunTasks(lab, lab.starterFiles)).toEqual([]);
  expect(ids.map((last) => begunTasks(lab, solutionOf(lab, last)))).toEqual(
    ids.map((_, i) => ids.slice(0, i + 1)),
  );
});

it.each(LABS.map(({ id }) => id))("finds the same tasks in the German files of the lab %s", async (id) => {
  const [lab, german] = await Promise.all([load(id), load(id, "de")]);
  const first = lab.tasks[0]?.id;
  expect([begunTasks(lab, german.starterFiles), begunTasks(lab, solutionOf(german, first))]).toEqual([
    [],
    [first],
  ]);
});

describe("a wrong attempt", async () => {
  const lab = await load("containers");
  const web = lab.tasks[0]!.solution[0]!.text;

  it.each([
    ["in a task's own file", "2-cache.yaml", "kind: Pdo", [1]],
    ["in the file of an earlier task", "1-web.yaml", `${web}      resources:\n        limit: 1\n`, [0, 3]],
    ["with a field that another task needs", "1-web.yaml", `${web}      ports: []\n`, [0]],
    ["in a file with any name", "mine.yaml", "metadata:\n  name: cache\n", [0, 1]],
    ["that fits no task", "notes.yaml", "hello", [0]],
  ])("%s counts for its task", (_, name, text, indexes) =>
    expect(begunTasks(lab, [{ name, text }])).toEqual(indexes.map((i) => lab.tasks[i]?.id)),
  );

  it("counts for each task of a lab without solutions", () => {
    const tasks = lab.tasks.map((task) => ({ ...task, solution: [] }));
    expect(begunTasks({ ...lab, tasks }, [{ name: "a.yaml", text: web }])).toHaveLength(tasks.length);
  });
});
