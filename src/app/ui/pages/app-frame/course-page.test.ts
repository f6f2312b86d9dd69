/** A learner's work as the course page, My progress, a unit's summary and a homework's page report it. */
import { Dialog } from "radix-ui";
import { createElement, type ReactElement, type ReactNode } from "react";
import { renderToStaticMarkup } from "react-dom/server";
import { beforeEach, describe, expect, it, vi } from "vitest";
import type { IncidentRecord } from "../../../lessons/results/incident-record";
import { findUnit } from "../../../lessons/units/units";
import { saveIncidentRecord } from "../../core/incidents/incident-progress";
import { recordVerdicts } from "../../core/labs/lab-progress";
import { loadLab } from "../../core/labs/lab-source";
import { clearProgress, useProgress } from "../../core/progress/progress-store";
import { CoursePage } from "../../learn/course/course-page";
import { MyProgress } from "../../learn/course/my-progress";
import { UnitEnd } from "../../learn/course/unit-end";
import { Outcomes } from "../../learn/homework/continue/outcomes";
import type { RestoredWork } from "../../learn/homework/continue/restore-work";
import { HomeworkPage } from "../../learn/homework/homework-page";
import { ResultSummary } from "../../learn/homework/result-summary";
import { findLesson } from "../../learn/lessons/lesson-registry";
import {
  markLessonsDone,
  recordStep,
  saveAssignment,
  saveLessonPosition,
} from "../../learn/lessons/progress";
import { Recap } from "../../learn/lessons/recap";
import { onLastStepSolved } from "../../learn/lessons/record-progress";
import { recordDrawn, recordRead } from "../../learn/units/course-progress";
import { linesOf, linesWith, rowsOf, withCurrentState } from "../../testing/markup";

const architecture = (await loadLab("architecture"))!;

// Static markup has no portals, and runs no effect that loads a lab.
vi.mock("../../learn/lessons/print-button", () => ({ Printout: () => null, PrintButton: () => null }));
vi.mock("../../learn/panel/panel", () => ({
  PanelFoot: ({ children }: { children: ReactNode }) => children,
}));
vi.mock("../../core/labs/use-labs", () => ({
  useLabs: () => new Map([["architecture", architecture]]),
  useCarriedLabs: () => [],
}));

beforeEach(clearProgress);

const UNIT = findUnit("architecture")!;
const DAY = "2026-03-01T12:00:00";
const WORK = { id: "architecture", lab: architecture.lab, files: [{ name: "web.yaml", text: "kind: Pod" }] };

const render = (element: ReactElement): string =>
  withCurrentState([useProgress], () => renderToStaticMarkup(createElement(Dialog.Root, {}, element)));

const guess = (step: number, right: boolean): void =>
  recordStep("44-etcd", step, { type: "guessed", choice: 0, right });

/** Tests all tasks of the lab, of which the first `count` pass. */
const passTasks = (count: number): void =>
  recordVerdicts(
    WORK,
    WORK.lab.tasks.map(({ id }, i) => ({ id, passed: i < count })),
    DAY,
  );

function workOn(number: number, changes: Partial<IncidentRecord>): void {
  const record = { catalog: "", number, version: "1", fault: "first", started: DAY, hints: 0 };
  saveIncidentRecord({ ...record, topic: "architecture", ...changes });
}

function finishParts(): void {
  recordRead(UNIT);
  markLessonsDone(...UNIT.lessons);
  passTasks(4);
  for (const number of [1, 2]) {
    recordDrawn(UNIT, number);
    workOn(number, { passed: true });
  }
}

describe("the course page", () => {
  const page = (): string => render(createElement(CoursePage));
  const row = (): readonly string[] =>
    linesOf(page().split('data-unit="architecture">')[1]?.split("</li>")[0] ?? "").slice(1);
  const buttons = (): readonly string[] => linesWith(page(), 'data-action="(?:continue-course|skip-unit)"');

  it("gives a newcomer the time of each part, and offers to skip unit 0", () => {
    expect(row()).toEqual([
      UNIT.texts.en.about,
      "Article 12 min",
      "Lessons 0 of 10",
      "Lab 90 min",
      "Incidents 0 of 2 solved",
      "Review no answers yet",
    ]);
    expect(buttons()).toEqual([expect.stringMatching(/^Start: Read/), "Skip to unit 1"]);
    expect(linesOf(page())).not.toContain("My homework");
  });

  it("counts the work in each part, and names the lesson to continue with", () => {
    recordRead(UNIT);
    markLessonsDone(...UNIT.lessons.slice(0, 2));
    [true, false, true].forEach((right, step) => guess(step, right));
    passTasks(3);
    workOn(1, { passed: true });
    workOn(2, { passed: true, gaveUp: true });
    expect(row().slice(1)).toEqual([
      "Article read, done",
      "Lessons 2 of 10",
      "Lab 3 of 4 tasks passed",
      "Incidents 1 of 2 solved",
      "Review 2 understood 1 open",
    ]);
    expect(buttons()).toEqual(["Continue: etcd"]);
  });

  it("calls a unit complete once its parts are done and no question is open", () => {
    finishParts();
    guess(0, false);
    expect([row()[0], buttons()]).toEqual([UNIT.texts.en.about, ["Continue: Review of unit 1"]]);
    recordStep("44-etcd", 0, { type: "reviewed", right: true });
    expect([row()[0], buttons()]).toEqual(["Unit complete", [expect.stringMatching(/^Continue: Read/)]]);
  });
});

describe("a unit's summary", () => {
  const summary = (): string => render(createElement(UnitEnd, { unit: UNIT, onRetry: () => undefined }));
  const buttons = (): readonly string[] =>
    linesWith(summary(), 'data-action="(?:ask-again|unfinished-part|next-part)"');

  it("lists the open questions, counts the understood ones by lesson, and leads to an unfinished part", () => {
    markLessonsDone(...UNIT.lessons);
    [true, false, true].forEach((right, step) => guess(step, right));
    const lines = linesOf(summary());
    expect(lines.slice(lines.indexOf("Not finished yet"), lines.indexOf("Understood, by lesson"))).toEqual([
      ...["Not finished yet", "Article", "Lab", "Incidents"],
      ...["Still open", "You add a fifth pod. Is the change stored?etcd, step 2"],
    ]);
    expect(lines).toContain("etcd2 of 4");
    expect(lines).toContainEqual(expect.stringMatching(/^2 of \d+ questions understood$/));
    expect(lines).not.toContain("Unit complete");
    expect(buttons()).toEqual([
      "Answer the open questions",
      expect.stringMatching(/^Lab 1/),
      "Next: Unit 2, Workloads",
    ]);
  });

  it("calls the unit complete without an open question, and then leads only to the next unit", () => {
    finishParts();
    guess(0, false);
    expect(linesOf(summary())).not.toContain("Unit complete");
    guess(0, true);
    expect(linesOf(summary())).toContain("Unit complete");
    expect(buttons()).toEqual(["Next: Unit 2, Workloads"]);
  });

  it("is offered after the unit's lessons, with the count of their questions", () => {
    [true, false, true].forEach((right, step) => guess(step, right));
    expect(linesOf(render(createElement(Recap, { course: "unit-architecture" }))).slice(-3)).toEqual([
      expect.stringMatching(/^2 of \d+ questions understood1 question is still open\.$/),
      "Answer the open questions",
      expect.stringMatching(/^Next: Lab 1/),
    ]);
  });
});

describe("My progress", () => {
  const page = (): string => render(createElement(MyProgress));

  it("counts the lessons outside the course separately, and lists the missed questions", () => {
    markLessonsDone("42-masters-and-workers", "43-the-api-server", "63-port-forwarding");
    [true, false, true].forEach((right, step) => guess(step, right));
    recordStep("44-etcd", 0, { type: "shown" });
    passTasks(4);
    expect(linesOf(page())[1]?.split(" · ")).toEqual([
      expect.stringMatching(/^2 of \d+ lessons done$/),
      "1 other lesson done",
      "1 of 7 labs done",
      "2 of 3 first guesses right",
      "Show me used 1 time",
    ]);
    expect(linesWith(page(), "data-missed")).toEqual([
      "etcd, step 2You add a fifth pod. Is the change stored? Try again",
    ]);
  });

  it("lists a lab's open tasks, and the solved and begun incidents by topic", () => {
    passTasks(2);
    workOn(1, { passed: true });
    workOn(2, { passed: true, gaveUp: true });
    workOn(3, { topic: "workloads" });
    expect(rowsOf(page()).slice(0, 6)).toEqual([
      ["Lab", "Finished", "Tasks passed", "Tasks not yet passed"],
      [
        expect.stringMatching(/^Lab 1/),
        "started 2026-03-01",
        "2 of 4",
        "Let users in Survive a node's failure",
      ],
      ["Topic", "Incidents solved", "Incidents begun"],
      ["Containers", "0", "0"],
      ["Architecture", "1", "2"],
      ["Workloads", "0", "1"],
    ]);
  });

  it("lists an own lesson file as done after its last step, unlike a built-in lesson", () => {
    const builtIn = findLesson("44-etcd")!;
    onLastStepSolved(builtIn);
    onLastStepSolved({ ...builtIn, id: "mine.md", source: "text" });
    expect(rowsOf(page()).slice(1)).toEqual([["mine.md", "–", "done", "–", "–", "–"]]);
  });
});

describe("the page of a homework", () => {
  const page = (): string => render(createElement(HomeworkPage));
  const next = (): readonly string[] => linesWith(page(), 'data-action="continue-course"');

  it("counts earlier work, and continues where the student has stopped", () => {
    const items = ["43-the-api-server", "46-the-scheduler", "44-etcd", "lab:architecture"];
    saveAssignment(items);
    expect(next()).toEqual(["Start: The API server"]);
    markLessonsDone("43-the-api-server", "42-masters-and-workers");
    recordStep("44-etcd", 0, { type: "solved", stepCount: 4 });
    passTasks(3);
    expect(next()).toEqual(["Continue: The scheduler"]);
    saveLessonPosition({ id: "44-etcd", title: "etcd", step: 1 });
    expect(next()).toEqual(["Continue: etcd"]);
    expect(linesWith(page(), "data-unit-part")).toEqual(["Lessons 1 of 3", "Lab 3 of 4 tasks passed"]);
    expect(linesOf(page())).toEqual(
      expect.arrayContaining([
        expect.stringMatching(/^1 of 3 lessons done · 0 of 1 lab done/),
        "The API server done",
        "etcd 1 of 4 steps",
      ]),
    );
  });

  it("counts only the repairs before giving up, and does not continue with an incident that was given up", () => {
    saveAssignment([101, 102, 103, 104, 105].map((number) => `incident:${number}`));
    workOn(101, { passed: true });
    workOn(102, { passed: true, gaveUp: true });
    workOn(103, { gaveUp: true });
    workOn(104, {});
    expect(linesWith(page(), "data-assigned-incident")).toEqual([
      "Incident 101 repaired",
      "Incident 102 repaired after seeing the solution",
      "Incident 103 solution seen, not repaired",
      "Incident 104 begun",
      "Incident 105 not begun",
    ]);
    expect(page()).toContain("1 of 5 incidents repaired");
    expect(next()).toEqual(["Continue: Incident 104"]);
  });

  it("says what a result will hold, and that an edit makes the lab's score outdated", () => {
    const items = ["lab:architecture", "44-etcd", "46-the-scheduler", "incident:1"];
    const summary = (files: typeof WORK.files): readonly string[] =>
      linesOf(render(createElement(ResultSummary, { items, open: { ...WORK, files } })));
    markLessonsDone("44-etcd");
    passTasks(3);
    expect(summary(WORK.files)).toEqual([
      expect.stringMatching(/^Lab 1.*3 of 4 tasks passed$/),
      "1 of 2 lessons done",
      "0 of 1 incident repaired",
    ]);
    expect(summary([{ name: "web.yaml", text: "kind: Service" }])[0]).toContain("last test is outdated");
  });
});

describe("continuing from a file", () => {
  const lab = {
    id: "own-1",
    title: "Mine",
    version: "1",
    tasks: [],
    filesHash: "",
    readFiles: async () => [],
  };
  const outcome = { restored: ["a.yaml"], kept: ["b.yaml"], isKnown: true };
  const listed = (work: RestoredWork): readonly string[] =>
    linesOf(render(createElement(Outcomes, { work, onReplaceLab: vi.fn(), onReplaceFolder: vi.fn() })));

  it("lists what a result has restored, and what was kept", () => {
    const lessons = [{ id: "44-etcd", outcome: "merged" }] as const;
    const incidents = [{ number: 7, outcome: "kept" }] as const;
    expect(listed({ lessons, labs: [{ lab, outcome }], incidents, assignment: "replaced" })).toEqual([
      "etcd: Progress restored, and combined with that in this browser.",
      expect.stringMatching(/^Lab: Mine: Restored a\.yaml\. Kept your edits.*: b\.yaml\.$/),
      "Use the result's files",
      "This browser's files then move to a backup folder.",
      "Incident 7: Kept the progress in this browser, which is further.",
      expect.stringMatching(/^My homework now lists this work/),
    ]);
  });

  it("names the folder that has a saved course's other version of a file", () => {
    const folder = { id: "shop", name: "shop", files: [] };
    const folders = [{ folder, outcome: { restored: [], kept: ["b.yaml"], savedFolder: "shop-saved" } }];
    const course = { folders, controllers: [], skipped: 0 };
    expect(listed({ lessons: [], labs: [], incidents: [], assignment: "kept", course }).slice(0, 3)).toEqual([
      "My progress: Progress restored.",
      expect.stringMatching(/^Folder shop: Kept .*b\.yaml\. The saved files are in the folder shop-saved\.$/),
      "Use the saved files",
    ]);
  });
});
