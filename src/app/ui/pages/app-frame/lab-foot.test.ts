/** Where the main button of a lab leads, and what its foot says about the tests. */
import { createElement, type ReactNode } from "react";
import { renderToStaticMarkup } from "react-dom/server";
import { beforeEach, expect, it, vi } from "vitest";
import { loadLab } from "../../core/labs/lab-source";
import { clearProgress, useProgress } from "../../core/progress/progress-store";
import { useLabCluster } from "../../learn/labs/lab-cluster";
import { LabFoot } from "../../learn/labs/lab-foot";
import { useLabTests } from "../../learn/labs/lab-tests";
import { nextTaskOf } from "../../learn/labs/next-step";
import { saveAssignment } from "../../learn/lessons/progress";
import { overviewShown } from "../../learn/panel/way-back";
import { linesOf, linesWith, withCurrentState } from "../../testing/markup";

// Static markup has no portals.
vi.mock("../../learn/panel/panel", () => ({
  PanelFoot: ({ children }: { children: ReactNode }) => children,
}));

const loaded = (await loadLab("architecture"))!;
const ALL = loaded.lab.tasks.map(({ id }) => id);
const FILES = [{ name: "web.yaml", text: "kind: Pod" }];

function pass(ids: readonly string[]): void {
  const results = ALL.map((id) => ({ id, passed: ids.includes(id), runs: [], files: FILES }));
  useLabTests.setState({
    results: new Map(results.map((result) => [result.id, { ...result, passedBefore: false }])),
  });
}

const render = (openId: string | undefined, files = FILES): string =>
  withCurrentState([useProgress, useLabTests, useLabCluster], () =>
    renderToStaticMarkup(createElement(LabFoot, { loaded, files, openId })),
  );
const mainButton = (html: string): readonly string[] => linesWith(html, 'class="[^"]*\\bprimary\\b');

beforeEach(() => {
  clearProgress();
  useLabCluster.setState({ prepared: { loaded, setup: "" } });
});

it.each([
  [[], undefined, "deploy", "First task"],
  [[], "service", "service", "Test my files"],
  [["deploy"], "deploy", "service", "Next task"],
  [["service", "expose"], "service", "survive", "Next task"],
  [["deploy", "expose", "survive"], "survive", "service", "Next task"],
])("with %j passed and %s open, leads to the task %s", (passed, openId, next, label) => {
  pass(passed);
  expect(nextTaskOf(loaded.lab, useLabTests.getState(), FILES, openId)?.id).toBe(next);
  expect(mainButton(render(openId))).toEqual([label]);
});

it("leads on in the course after the last task, or saves the result of a homework", () => {
  pass(ALL);
  expect(mainButton(render("survive"))).toEqual(["Next: Incidents of unit 1"]);
  saveAssignment(["lab:architecture"]);
  overviewShown("homework");
  expect(mainButton(render("survive"))).toEqual(["Save my result"]);
  overviewShown("course");
  expect(mainButton(render("survive"))).toEqual(["Next: Incidents of unit 1"]);
});

it("says that an edit has made the results outdated, and offers the test again", () => {
  pass(ALL);
  const edited = render("survive", [{ name: "web.yaml", text: "kind: Service" }]);
  expect([linesOf(edited)[0], mainButton(edited)]).toEqual([
    "Your files have changed since the test.",
    ["Test my files"],
  ]);
  expect(render("survive")).not.toContain("have changed");
});
