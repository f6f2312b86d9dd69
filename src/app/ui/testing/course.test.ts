/** The course: its data, the learner's progress in it, and the way from each part to the next. */
import { readFileSync } from "node:fs";
import { IDBFactory } from "fake-indexeddb";
import { beforeEach, describe, expect, it, vi } from "vitest";
import { linkedHomework } from "../../../shared/contracts/slides";
import { withPlaceholderPreviews } from "../../lessons/judge/placeholder-previews";
import { drawableOf, faultOf, incidentOf } from "../../incidents/numbers";
import {
  asHandedIn,
  courseOfUnit,
  itemsOfUnit,
  keyOfPart,
  partAfter,
  PARTS,
  UNITS,
} from "../../lessons/units/units";
import { LABS } from "../../lessons/units/labs";
import { LECTURES } from "../../lessons/units/lectures";
import { mergeLesson } from "../../lessons/results/merge-work";
import type { Result } from "../../lessons/results/result-file";
import { saveAssignedNumbers, saveIncidentRecord } from "../core/incidents/incident-progress";
import { loadCatalog } from "../core/incidents/catalog-source";
import { drawIncident } from "../core/incidents/draw-incident";
import { recordVerdicts } from "../core/labs/lab-progress";
import { loadLab } from "../core/labs/lab-source";
import { getLayer } from "../core/navigation/navigation";
import { navigationOfAddress, queryOf } from "../core/navigation/serialize";
import { clearProgress, useProgress } from "../core/progress/progress-store";
import { nextPart, partStates } from "../learn/course/part-states";
import { anotherOrder, keyOfQuestion, reviewOf } from "../learn/lessons/questions";
import { drawAssigned, resultIncidentsOf } from "../learn/units/assigned-incidents";
import { lessonsOf, recapOf } from "../learn/lessons/lesson-registry";
import { nextLessonIn, offeredLesson } from "../learn/lessons/continuation";
import { recordOpened, recordRead } from "../learn/units/course-progress";
import { openPart } from "../learn/units/open-part";
import { isAssignable } from "../learn/lessons/lesson-url";
import { markLessonsDone, recordStep, saveAssignment, saveLessonPosition } from "../learn/lessons/progress";

vi.stubGlobal("indexedDB", new IDBFactory());
beforeEach(async () => {
  clearProgress();
  await vi.waitFor(() => expect(progress()).toMatchObject({ isLoaded: true, fault: undefined }));
});

const progress = () => useProgress.getState();
const partOf = (key: string) => PARTS.find((part) => keyOfPart(part) === key)!;
const TROUBLESHOOTING = partOf("troubleshooting/article").unit;
const stateOf = (key: string) => partStates(progress()).find((part) => keyOfPart(part) === key)!;
const next = () => {
  const part = nextPart(progress());
  return part && keyOfPart(part);
};
const catalog = async () => (await loadCatalog(""))!.catalog;

/** @returns the number of the incident that opens */
async function openIncidentOf(unit: string): Promise<number> {
  const before = getLayer("incident");
  openPart(partOf(`${unit}/incidents`));
  await vi.waitFor(() => expect(getLayer("incident")).not.toBe(before), { timeout: 30_000 });
  return Number(getLayer("incident")?.number);
}

async function finishIncident(number: number, gaveUp = false, passed = true): Promise<void> {
  const { id: fault, topic, version } = incidentOf(await catalog(), number);
  const record = {
    catalog: "",
    number,
    version,
    run: { entries: [{ at: 1 }] },
    fault,
    topic,
    started: "2026-03-01T12:00:00Z",
    hints: 0,
  };
  saveIncidentRecord({ ...record, passed, finished: true, gaveUp });
}

describe("the units", () => {
  it("have every lecture and every lab, in order", () => {
    expect(UNITS.map(({ id }) => id)).toEqual(LECTURES.map(({ name }) => name));
    expect(UNITS.flatMap(({ id, lab }) => (lab ? id : []))).toEqual(LABS.map(({ id }) => id));
  });

  it.each(UNITS)("$id has its lessons, a recap and its lab's time, and can be assigned", async (unit) => {
    expect(lessonsOf(courseOfUnit(unit)).map(({ id }) => id)).toEqual(unit.lessons);
    expect(recapOf(courseOfUnit(unit))).toHaveLength(unit.texts.de.recap.length);
    expect(unit.lab?.minutes).toBe(unit.lab && (await loadLab(unit.id))?.lab.minutes);
    expect(itemsOfUnit(unit).filter((item) => !isAssignable(item))).toEqual([]);
  });

  it.each(UNITS)("$id lists faults of the catalog, and at least two for each of its levels", async (unit) => {
    const all = await catalog();
    const { faults } = unit;
    expect(
      drawableOf(all, { faults })
        .map(({ id }) => id)
        .toSorted(),
    ).toEqual(faults.toSorted());
    expect(unit.levels.filter((level) => drawableOf(all, { level, faults }).length < 2)).toEqual([]);
  });

  it("assign as many incidents of each level as they ask for", () =>
    expect(itemsOfUnit(TROUBLESHOOTING).slice(-3)).toEqual([
      "incidents:1:easy:unit-troubleshooting",
      "incidents:2:medium:unit-troubleshooting",
      "incidents:1:hard:unit-troubleshooting",
    ]));

  it("accept the results of older homework, which named their topic", () => {
    const ticked = ["44-etcd", "incidents:1:easy:unit-architecture"];
    const older = ["44-etcd", "incidents:1:easy:architecture"];
    expect([asHandedIn(ticked, older), asHandedIn(ticked, [...older, ...ticked])]).toEqual([older, ticked]);
  });

  it("lead from each part to the next, also in a unit without a lab", () => {
    const after = (key: string) => partAfter(partOf(key));
    expect(after("architecture/incidents")).toBe(partOf("architecture/review"));
    expect(after("architecture/review")).toBe(partOf("workloads/article"));
    expect(after("troubleshooting/lessons")).toBe(partOf("troubleshooting/incidents"));
    expect(after("security/review")).toBe(partOf("helm/article"));
    expect(partAfter(PARTS.at(-1)!)).toBeUndefined();
  });
});

describe("Continue", () => {
  it("goes through the whole course in its order", async () => {
    for (const part of PARTS) {
      const { unit, kind } = part;
      expect(next()).toBe(keyOfPart(part));
      if (kind === "article") recordRead(unit);
      if (kind === "lessons") {
        markLessonsDone(...unit.lessons);
        recordStep(unit.lessons[0]!, 0, { type: "guessed", choice: 0, right: false });
      }
      if (kind === "review") recordStep(unit.lessons[0]!, 0, { type: "reviewed", right: true });
      if (kind === "lab") {
        const { key: id, lab } = (await loadLab(unit.id))!;
        recordVerdicts(
          { id, lab, files: [] },
          lab.tasks.map((task) => ({ id: task.id, passed: true })),
        );
      }
      for (const level of kind === "incidents" ? unit.levels : []) {
        const number = await openIncidentOf(unit.id);
        expect(faultOf(await catalog(), number)).toMatchObject({
          level,
          id: expect.toBeOneOf([...unit.faults]),
        });
        await finishIncident(number);
      }
    }
    expect(next()).toBeUndefined();
  });

  it("follows a learner who skips ahead, and returns to the skipped parts at the end", async () => {
    recordOpened(partOf("networking/lab"));
    expect(next()).toBe("networking/lab");
    const last = UNITS.at(-1)!;
    for (const _ of last.levels) await finishIncident(await openIncidentOf(last.id));
    expect(next()).toBe("architecture/article");
  });

  it("begins with containers, but not for a learner who has begun a later unit", () => {
    markLessonsDone("63-port-forwarding");
    expect(next()).toBe("containers/article");
    recordRead(partOf("architecture/article").unit);
    expect(next()).toBe("architecture/lessons");
  });

  it("returns to containers for a learner who opens that unit later", () => {
    recordRead(partOf("architecture/article").unit);
    recordOpened(partOf("containers/lab"));
    expect(next()).toBe("containers/lab");
  });

  it("keeps the position of a learner who has only taken lessons", () => {
    markLessonsDone("42-masters-and-workers");
    saveLessonPosition({ id: "44-etcd", title: "etcd", step: 2 }, "The parts of a cluster");
    expect(stateOf("architecture/lessons")).toMatchObject({ count: 1, all: 10 });
    expect(next()).toBe("architecture/lessons");
    expect(nextLessonIn("unit-architecture", useProgress.getState())).toMatchObject({
      id: "44-etcd",
      step: 2,
    });
  });

  it("does not go back to an article that is read again", () => {
    const assign = vi.fn();
    vi.stubGlobal("location", { search: "", assign });
    vi.stubGlobal("document", { documentElement: { lang: "en" } });
    recordRead(partOf("architecture/article").unit);
    recordOpened(partOf("storage/lab"));
    openPart(partOf("architecture/article"));
    expect(assign).toHaveBeenCalledWith("article.html");
    recordRead(partOf("architecture/article").unit);
    expect(progress().latest).toBe("storage/lab");
  });

  it("follows a unit's lesson that was opened by its address", () => {
    saveLessonPosition({ id: "35-a-name-for-a-service", title: "", step: 0 }, "unit-networking");
    recordRead(partOf("architecture/article").unit);
    saveLessonPosition({ id: "35-a-name-for-a-service", title: "", step: 1 }, "unit-networking");
    expect(next()).toBe("networking/lessons");
  });

  it.each([
    ["44-etcd", "unit-architecture", undefined],
    ["44-etcd", "homework", "44-etcd"],
    ["63-port-forwarding", "Networking", "63-port-forwarding"],
  ])("on the first screen, with %s of %s unfinished, opens the lesson %s", (id, course, offered) => {
    saveAssignment(["44-etcd"]);
    saveLessonPosition({ id, title: "", step: 1 }, course);
    expect(offeredLesson(useProgress.getState(), true)?.id).toBe(offered);
  });
});

describe("a unit's review", () => {
  const { unit } = partOf("architecture/review");
  const asked = () => reviewOf(unit, progress()).map(keyOfQuestion);
  const guess = (step: number, right: boolean) =>
    recordStep("44-etcd", step, { type: "guessed", choice: 0, right });

  it("asks the missed questions until they are right, and keeps the first guess and the finished lessons", () => {
    markLessonsDone(...unit.lessons);
    [false, true, false].forEach((right, step) => guess(step, right));
    expect(asked()).toEqual(["44-etcd/0", "44-etcd/2"]);
    recordStep("44-etcd", 0, { type: "reviewed", right: false });
    expect(asked()).toEqual(["44-etcd/2", "44-etcd/0"]);
    expect(stateOf("architecture/review")).toMatchObject({ count: 1, all: 3, isDone: false });
    for (const step of [0, 2]) recordStep("44-etcd", step, { type: "reviewed", right: true });
    expect(stateOf("architecture/review")).toMatchObject({ count: 3, isDone: true });
    expect(progress().records["44-etcd"]?.steps.map((step) => step.guess?.right)).toEqual([
      false,
      true,
      false,
    ]);
    expect(stateOf("architecture/lessons").isDone).toBe(true);
  });

  it("keeps an answer when an outdated tab writes the same lesson", () => {
    guess(0, false);
    const outdated = progress().records["44-etcd"]!;
    recordStep("44-etcd", 0, { type: "reviewed", right: true });
    expect(mergeLesson(outdated, progress().records["44-etcd"]!).steps[0]?.known).toBe(true);
  });

  it.each([2, 3, 4])("never shows %i answers in the lesson's order", (count) => {
    const inLesson = Array.from({ length: count }, (_, i) => i);
    for (const value of [0, 0.3, 0.6, 0.99]) {
      const order = anotherOrder(count, () => value);
      expect(order).not.toEqual(inLesson);
      expect(order.toSorted((a, b) => a - b)).toEqual(inLesson);
    }
  });

  it.each(UNITS)("of $id has a name for each placeholder of its questions", (one) => {
    for (const { lesson } of lessonsOf(courseOfUnit(one)))
      for (const { see, question, why } of lesson.steps) {
        const text = [
          see,
          question?.text,
          ...(question?.answers ?? []).map((answer) => answer.text),
          why,
        ].join();
        expect(withPlaceholderPreviews(text, lesson, "{none}")).not.toMatch(/\{\w+\}/);
      }
  });
});

describe("a unit's incidents", () => {
  it.each([false, true])("count for later homework of their level (drawn before: %s)", async (wasDrawn) => {
    const items = [
      "incidents:1:easy:workloads",
      "incidents:2:medium:unit-workloads",
      "incidents:1:easy:storage",
    ];
    if (wasDrawn) await drawAssigned(items);
    const solved = [];
    for (let i = 0; i < 2; i++) {
      solved.push(await openIncidentOf("workloads"));
      await finishIncident(solved[i]!);
    }
    await drawAssigned(items);
    const assigned = resultIncidentsOf(items);
    expect(assigned).toHaveLength(4);
    expect(assigned.filter(({ record }) => record?.passed)).toMatchObject([
      { item: items[0], number: solved[0] },
      { item: items[1], number: solved[1] },
    ]);
    const faults = await catalog();
    if (!wasDrawn) expect(new Set(assigned.map(({ number }) => faultOf(faults, number))).size).toBe(4);
  });

  it.each(UNITS)("of $id have only its own faults, also as homework", async (unit) => {
    const items = [`incidents:10:any:unit-${unit.id}`];
    await drawAssigned(items);
    const all = await catalog();
    const ids = resultIncidentsOf(items).map(({ number }) => faultOf(all, number).id);
    expect([ids.length, ids.filter((id) => !unit.faults.includes(id))]).toEqual([10, []]);
  });

  it("of older homework stay open in the course, and count for it and for the unit's homework", async () => {
    const { unit } = partOf("architecture/incidents");
    const saved: Result = JSON.parse(
      readFileSync("src/app/ui/testing/testdata/result-1da40baa7.json", "utf8"),
    );
    const { item, number, record } = saved.incidents![0]!;
    expect(unit.faults).not.toContain(record?.fault);
    saveAssignment([item]);
    saveAssignedNumbers(item, [number]);
    expect(await openIncidentOf("architecture")).toBe(number);
    saveIncidentRecord(record!);
    expect(stateOf("architecture/incidents").count).toBe(1);
    await drawAssigned(itemsOfUnit(unit));
    expect(resultIncidentsOf(itemsOfUnit(unit)).map((one) => one.record)).toEqual([record, undefined]);
  });

  it("do not count for homework if the teacher's page could not verify them", async () => {
    await finishIncident(await openIncidentOf("workloads"));
    saveIncidentRecord({ ...progress().incidents[0]!, version: "old" });
    await drawAssigned(["incidents:1:easy:workloads"]);
    expect(resultIncidentsOf(["incidents:1:easy:workloads"])).toMatchObject([{ record: undefined }]);
  });

  it("resume the unfinished one", async () =>
    expect(await openIncidentOf("workloads")).toBe(await openIncidentOf("workloads")));

  it("do not count one that was given up, and draw another of its level", async () => {
    const first = await openIncidentOf("architecture");
    await finishIncident(first, true);
    const second = await openIncidentOf("architecture");
    expect([second === first, faultOf(await catalog(), second).level]).toEqual([false, "easy"]);
    expect(stateOf("architecture/incidents").count).toBe(0);
  });

  it("are those of the homework while it has them, and then count for both", async () => {
    const items = itemsOfUnit(TROUBLESHOOTING);
    saveAssignment(items);
    for (const _ of TROUBLESHOOTING.levels) await finishIncident(await openIncidentOf("troubleshooting"));
    expect(resultIncidentsOf(items).map(({ record }) => record?.passed)).toEqual([true, true, true, true]);
    expect(partStates(progress()).filter(({ count }) => count > 0)).toMatchObject([
      { unit: TROUBLESHOOTING, count: 4 },
    ]);
  });

  it("go on to the homework's next one after one was given up, and then to new ones", async () => {
    saveAssignment(itemsOfUnit(partOf("workloads/article").unit));
    const opened = new Set<number>();
    for (let count = 0; count < 3; count++) {
      const number = await openIncidentOf("workloads");
      opened.add(number);
      await finishIncident(number, true, false);
    }
    expect(opened.size).toBe(3);
  });

  it("include those that its lecture sets as homework", async () => {
    const unit = TROUBLESHOOTING;
    const lecture = readFileSync("src/app/lessons/units/5-troubleshooting/lecture/en.md", "utf8");
    expect(linkedHomework(lecture)).toEqual(unit.lectureIncidents?.map((number) => `incident:${number}`));
    for (const number of unit.lectureIncidents ?? []) await finishIncident(number);
    expect(partStates(progress()).filter(({ count }) => count > 0)).toMatchObject([{ unit }]);
  });

  it("count once: for the unit that drew them, and otherwise by their topic", async () => {
    await finishIncident(await openIncidentOf("troubleshooting"));
    const other = getLayer("incident")?.number === "1" ? 2 : 1;
    await finishIncident(other);
    const counted = partStates(progress()).filter(({ count }) => count > 0);
    expect(counted.map((part) => [part.unit.id, part.count])).toEqual([
      [faultOf(await catalog(), other).topic, 1],
      ["troubleshooting", 1],
    ]);
  });
});

it("draws a fault that the student has not solved, also if they have given it up", async () => {
  const loaded = (await loadCatalog(""))!;
  const filter = { topic: "containers" } as const;
  const [left, ...solved] = drawableOf(loaded.catalog, filter).map(({ id }) => id);
  const drawnFaults = () =>
    new Set(Array.from({ length: 12 }, () => faultOf(loaded.catalog, drawIncident(loaded, filter)!).id));
  for (const fault of solved) await finishIncident(drawIncident(loaded, { faults: [fault] })!);
  expect(drawnFaults()).toEqual(new Set([left]));
  await finishIncident(drawIncident(loaded, filter)!, true);
  expect(drawnFaults()).toEqual(new Set([left]));
});

it("opens an article beside the page, and counts it as read, while storage fails", () => {
  const open = vi.fn();
  vi.stubGlobal("window", { open });
  vi.stubGlobal("document", { documentElement: { lang: "de" } });
  useProgress.setState({ fault: "full" });
  openPart(partOf("workloads/article"));
  expect(open).toHaveBeenCalledWith("workloads.de.html", "_blank", "noopener");
  expect(next()).toBe("workloads/lessons");
});

it.each(["?learn", "?learn&incident=7", "?lab=storage&learn"])("%s opens the course page on top", (query) => {
  const state = navigationOfAddress(query, "");
  expect([state.layers.at(-1), queryOf(state).learn]).toEqual([{ name: "course" }, ""]);
});

it.each([
  ["?learn=storage", ["course"], "storage"],
  ["?learn=homework", ["course"], "homework"],
  ["?assign=44", ["course"], null],
  ["?assign=44&lesson=44-etcd&course=homework", ["lesson"], null],
])("%s opens %s", (query, layers, learn) => {
  const state = navigationOfAddress(query, "");
  expect([state.layers.map(({ name }) => name), queryOf(state).learn]).toEqual([layers, learn]);
});
