/** A numbered incident without its cluster: what the panel and the debrief say, and what the record counts. */
import { readFileSync } from "node:fs";
import { createElement, type ComponentType, type ReactNode } from "react";
import { renderToStaticMarkup } from "react-dom/server";
import { beforeEach, describe, expect, it, onTestFinished, vi } from "vitest";
import { assertDefined } from "../../../../shared/assert";
import type { IncidentRecord } from "../../../lessons/results/incident-record";
import { findUnit } from "../../../lessons/units/units";
import { readOwnCatalog } from "../../core/incidents/catalog-source";
import { incidentRecordOf, saveIncidentRecord } from "../../core/incidents/incident-progress";
import { keptIncident } from "../../core/incidents/kept-incident";
import { openLayer, useNavigation } from "../../core/navigation/navigation";
import { clearProgress, useProgress } from "../../core/progress/progress-store";
import { useCluster } from "../../core/scene/cluster-store";
import { DebriefTabs } from "../../learn/incidents/debrief-tabs";
import { nameCause, showHint } from "../../learn/incidents/incident-actions";
import { IncidentPanel } from "../../learn/incidents/incident-panel";
import * as store from "../../learn/incidents/incident-store";
import { followStudent } from "../../learn/incidents/student-run";
import { TERMINAL_ONLY } from "../../learn/incidents/terminal-only";
import { saveAssignment } from "../../learn/lessons/progress";
import { recordDrawn } from "../../learn/units/course-progress";
import { linesOf, linesWith, withCurrentState } from "../../testing/markup";

const claims = vi.hoisted(() => new Set<object>());

vi.mock("../../core/playback/clock", async (original) => ({
  ...(await original<object>()),
  claimClock(request: object) {
    claims.add(request);
    return () => claims.delete(request);
  },
}));
// Static markup has no portals.
vi.mock("../../learn/panel/panel", async (original) => ({
  ...(await original<object>()),
  PanelFoot: ({ children }: { children: ReactNode }) => createElement("nav", { "data-foot": "" }, children),
}));

const SECOND = 1e6;
const read = readOwnCatalog({ name: "a.md", source: readFileSync("src/testing/incidents/cache.md", "utf8") });
const loaded = { key: "", catalog: assertDefined("catalog" in read ? read : undefined, "invalid").catalog };
const incident = {
  ...keptIncident(loaded, 7)!.incident,
  hints: ["Look at the pods.", "Look at the Service."],
};
const OPEN = { catalog: "", number: 7, fault: incident.id, incident };
const CAUSE = { object: "Service/default/cache", field: "spec.ports[0].targetPort" };

const START: NonNullable<store.IncidentState["start"]> = {
  done: 0,
  time: 60 * SECOND,
  injected: { done: 0, time: 0 },
  objects: [{ id: CAUSE.object, owner: undefined, manifest: {} }],
  names: {},
  changes: [],
  causeMoves: [],
  session: "",
};

const RUN: store.DebriefState["run"] = {
  engine: "",
  time: 240 * SECOND,
  checkpoints: [],
  entries: ["kubectl get pods", "kubectl describe service cache"].map((line, i) => ({
    at: (70 + 65 * i) * SECOND,
    command: { type: "shell", id: `s${i}`, session: "main", line, width: 80 },
  })),
};

const render = (component: ComponentType = IncidentPanel): string =>
  withCurrentState([useProgress, useNavigation, store.useIncident], () =>
    renderToStaticMarkup(createElement(component)),
  );
const title = (): readonly string[] => linesWith(render(), 'id="panel-title"');
const foot = (): readonly string[] => linesWith(render(), "data-foot");

const workOn = (number: number, changes: Partial<IncidentRecord>): void =>
  saveIncidentRecord({ ...store.currentRecord({ ...OPEN, number }), ...changes });

function endWith(isSolved: boolean, more?: Partial<store.DebriefState>): void {
  store.updateRecord(() => ({ passed: isSolved, gaveUp: !isSolved, finished: true }));
  const findings = { responses: undefined, chains: undefined, review: undefined };
  store.debriefBegan({ ...findings, run: RUN, isSolved, isShown: true, ...more });
}

beforeEach(() => {
  clearProgress();
  store.attemptBegan(loaded, OPEN);
  store.setupEnded(START);
});

describe("an open incident", () => {
  it("shows one hint at a time, and keeps the count of the first attempt for the teacher", () => {
    expect([title(), foot()]).toEqual([
      ["Clients cannot connect to the cache."],
      ["Hint 1 of 2 Give up Check my repair"],
    ]);
    showHint();
    expect([linesWith(render(), "data-hint"), foot()]).toEqual([
      ["Look at the pods."],
      ["Hint 2 of 2 Give up Check my repair"],
    ]);
    store.updateRecord(() => ({ gaveUp: true }));
    store.retryChanged(store.NO_HELP);
    expect(linesWith(render(), "data-hint")).toEqual([]);
    showHint();
    showHint();
    expect(linesWith(render(), "data-hint")).toEqual(incident.hints);
    expect(incidentRecordOf(OPEN)).toMatchObject({ hints: 1, retry: { hints: 2 } });
  });

  it("asks for the cause after a repair, and offers the debrief in place of giving up", () => {
    store.repairChanged({ state: "passed" });
    expect(linesWith(render(), "data-repair")).toEqual(["Your repair has passed.Name the cause to finish."]);
    expect(foot()).toEqual(["Hint 1 of 2 Show the debrief Check my repair"]);
  });

  it("records no answer once the solution was shown", () => {
    store.updateRecord(() => ({ gaveUp: true }));
    expect(nameCause(CAUSE)).toBe("right");
    expect(Object.keys(incidentRecordOf(OPEN) ?? {})).not.toContain("answer");
  });

  it("runs in real time, and pauses after five and a half minutes without a command", () => {
    const before = useCluster.getState().clock;
    const claimsAt = (seconds: number, done: number): readonly object[] => {
      useCluster.setState({ clock: { ...before, playing: true, time: seconds * SECOND, done } });
      return [...claims];
    };
    const controller = new AbortController();
    onTestFinished(() => controller.abort());
    followStudent(START, controller.signal);
    const realTime = { pace: { mode: "speed", speed: 1 } };
    expect([claimsAt(100, 1), claimsAt(430, 1)]).toEqual([[realTime], [realTime]]);
    expect([claimsAt(431, 1), store.useIncident.getState().isIdle]).toEqual([
      [realTime, { playing: false }],
      true,
    ]);
    expect([claimsAt(431, 2), store.useIncident.getState().isIdle]).toEqual([[realTime], false]);
  });

  it("lets the page's forms only read, and a script write as a real client does", () => {
    const isRefused = (method: "GET" | "DELETE", isScript: boolean): boolean =>
      TERMINAL_ONLY.reasonAgainst({ t: "request", request: { method, path: "/" } }, isScript) !== undefined;
    expect([isRefused("GET", false), isRefused("DELETE", false), isRefused("DELETE", true)]).toEqual([
      false,
      true,
      false,
    ]);
  });
});

describe("a debrief", () => {
  const facts = (): string | undefined => linesOf(render()).find((line) => line.includes("2 commands"));

  it("says Solved after the right cause and a repair, and explains the fault", () => {
    nameCause(CAUSE);
    showHint();
    endWith(true);
    expect([title(), facts()]).toEqual([
      ["Solved"],
      "Right cause at the first try · 2 commands · 1 hint · 3 min",
    ]);
    const lines = linesOf(render());
    expect(lines.slice(lines.indexOf("Why"), lines.indexOf("Why") + 5)).toEqual([
      ...["Why", expect.stringMatching(/^The Service sent connections to port \d+,/)],
      ...["Next time", expect.stringMatching(/^If a ready pod refuses/), expect.stringMatching(/^Lesson: /)],
    ]);
    expect(lines).not.toContain("One repair");
  });

  it("says Repaired without the cause, and lists the changes that a repair does not need", () => {
    const edits = [
      { id: CAUSE.object, effect: "changed" },
      { id: "Pod/default/client", effect: "deleted" },
    ] as const;
    const chains = [{ failure: undefined, edits: edits.slice(0, 1) }];
    endWith(true, { chains, review: { failure: undefined, edits } });
    expect([title(), facts()]).toEqual([["Repaired"], "Cause not named · 2 commands · no hint · 3 min"]);
    const lines = linesOf(render());
    expect(lines.slice(lines.indexOf("You also changed") + 1, lines.indexOf("Why") - 1)).toEqual([
      "Pod client: deleted",
    ]);
  });

  it("shows the solution after giving up, and marks a later repair", () => {
    endWith(false);
    expect(title()).toEqual(["The solution"]);
    expect(linesOf(render()).join("\n")).toMatch(/^One repair\n.*kubectl patch service cache.*6379/ms);
    store.debriefChanged({ isSolved: true });
    expect(facts()).toMatch(/^After you saw the solution/);
  });

  it("lists the commands with their times and what they showed, one repair, and the fixes that fail", () => {
    const [part] = incident.parts;
    const wrongWays = [{ text: "A restart changes nothing.", moves: [] }];
    store.attemptBegan(loaded, { ...OPEN, incident: { ...incident, parts: [{ ...part!, wrongWays }] } });
    store.setupEnded(START);
    const at = 135 * SECOND;
    endWith(true, { review: { failure: undefined, seen: [{ clue: at, links: [at] }] } });
    openLayer({ name: "debrief", tab: "commands" });
    expect(linesOf(render(DebriefTabs)).slice(3).join("\n")).toMatch(
      new RegExp(
        "^100:10\nkubectl get pods\n201:15\nkubectl describe service cache\nIt showed: .*\n" +
          "One repair\n.*kubectl patch service cache.*\nFixes that do not work\nA restart changes nothing.$",
        "s",
      ),
    );
  });
});

describe("the way on from an incident", () => {
  const back = (): string | undefined => linesOf(render())[0];

  it("leads to the list, the course or the homework, whichever gave it", () => {
    endWith(true);
    expect([back(), foot()]).toEqual(["All incidents: Incident 7 · easy", ["Try again Next incident"]]);
    recordDrawn(findUnit("networking")!, 7);
    expect([back(), foot()]).toEqual(["Back to the course: Incident 7 · easy", ["Try again Next incident"]]);
    expect(linesOf(render())).toContain("Unit 3 has 2 incidents. You have solved 1.");
    workOn(8, { passed: true });
    expect(foot()).toEqual(["Try again Next: Review of unit 3"]);
    saveAssignment(["incident:7"]);
    expect([back(), foot()]).toEqual([
      "Back to the homework: Incident 7 · easy",
      ["Try again Back to the homework"],
    ]);
  });
});

describe("the list", () => {
  it("offers the unfinished incidents, the latest first, and counts only repairs before giving up", () => {
    workOn(1, { run: RUN });
    workOn(2, { run: RUN, finished: true, passed: true });
    workOn(3, { run: RUN, finished: true, passed: true, gaveUp: true });
    workOn(4, { run: RUN });
    workOn(5, {});
    store.listShown(loaded);
    expect(linesOf(render()).filter((line) => line.startsWith("Continue"))).toEqual([
      "Continue incident 4",
      "Continue incident 1",
    ]);
    expect(linesWith(render(), "data-topic")).toEqual(["1"]);
  });
});
