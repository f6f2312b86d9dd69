/** The ways to a lab: its lecture, a homework link, Search and Progress. */
import { afterEach, describe, expect, it, vi } from "vitest";
import { linkedHomework } from "../../../shared/contracts/slides";
import { LABS } from "../../lessons/units/labs";
import { findLecture } from "../../lessons/units/lectures";
import { loadLab } from "../core/labs/lab-source";
import { homeworkQuery } from "../core/navigation/homework-link";
import { assignmentFromUrl } from "../learn/lessons/lesson-url";
import { loadContentIndex, search } from "../learn/search/search";

afterEach(() => void vi.unstubAllGlobals());

it.each(LABS)("the last slide of the lecture $id links to its lab", async (lab) => {
  const { name, loadFile } = findLecture(lab.id)!;
  for (const language of ["en", "de"]) {
    const slide = (await loadFile(language)).split(/^## /m).at(-1);
    expect(linkedHomework(slide)).toContain(`lab:${name}`);
    // A title ends in the name of its lecture.
    expect(slide).toContain(`[Lab ${lab.number}: ${lab.title(language).replace(/ \(.*/, "")}]`);
  }
});

it.each(["en", "de"])("the lecture without a lab assigns incidents in %s", async (language) => {
  const slide = (await findLecture("troubleshooting")!.loadFile(language)).split(/^## /m).at(-1);
  expect(assignmentFromUrl(homeworkQuery(linkedHomework(slide), language))).toEqual({
    ids: [3, 19, 29, 13, 16, 39].map((number) => `incident:${number}`),
    unknown: [],
  });
});

it("a homework link names labs beside lessons", () => {
  vi.stubGlobal("location", { search: "?assign=44,lab:architecture,architecture,lab:none" });
  expect(assignmentFromUrl()).toEqual({
    ids: ["44-etcd", "lab:architecture"],
    unknown: ["architecture", "lab:none"],
  });
});

describe("Search", () => {
  it("lists the labs in their order", async () => {
    const found = search("labs", await loadContentIndex()).filter(({ kind }) => kind === "lab");
    expect(found.map(({ id }) => id)).toEqual(LABS.map(({ id }) => id));
  });

  it("finds a lab by the text of a task, and not by its hints or solutions", async () => {
    const index = await loadContentIndex();
    const findsLab = (query: string): boolean =>
      search(query, index).some(({ kind, id }) => kind === "lab" && id === "architecture");
    const [task] = (await loadLab("architecture"))!.lab.tasks;
    for (const hidden of [task?.hints.join(), task?.solution[0]?.text])
      expect(hidden).toContain("matchLabels");
    expect(["lab welcome", "lab matchLabels"].map(findsLab)).toEqual([true, false]);
  });

  it.each(LABS)("finds the lab $id by its number, and each task by its title", async ({ id, number }) => {
    const [index, loaded] = [await loadContentIndex(), await loadLab(id)];
    const labsFor = (query: string) => search(query, index).filter((result) => result.kind === "lab");
    expect(labsFor(`lab ${number}`)[0]).toMatchObject({ id, isExact: true });
    for (const task of loaded!.lab.tasks)
      expect(labsFor(task.title).find((result) => result.id === id)?.task?.id).toBe(task.id);
  });
});
