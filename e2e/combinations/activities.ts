/** The features that put a cluster of their own on the stage, entered and left as a user would. */
import type { Page } from "@playwright/test";
import { drop } from "../fixtures/drop";
import { clickInBar, search } from "./controls";

export interface Activity {
  /** Matches while it has the stage. */
  readonly selector: string;
  readonly enter: (page: Page) => Promise<unknown>;
  readonly leave: (page: Page) => Promise<unknown>;
}

const press = (page: Page, name: string | RegExp): Promise<void> =>
  page.getByRole("button", { name }).first().click();

const FAILING_RESULT = JSON.stringify({
  format: 2,
  kind: "kubarium result",
  name: "Student",
  saved: "2026-03-02T12:00:00.000Z",
  lessons: [],
  labs: [
    {
      id: "architecture",
      title: "Lab 1",
      version: "old",
      tasks: [],
      files: [{ name: "a.yaml", text: "apiVersion: v1\nkind: ConfigMap\nmetadata: { name: a }\n" }],
    },
  ],
});

export const ACTIVITIES = {
  lesson: {
    selector: ".lesson[data-ready=true]",
    async enter(page) {
      await search(page, "The course", /^The course/);
      await page.locator("[data-unit=architecture] [data-unit-part=lessons]").click();
    },
    leave: (page) => press(page, "Close the lessons"),
  },
  lab: {
    selector: "[data-lab][data-ready=true]",
    enter: (page) => search(page, "Lab: A web server that stays up", /^Lab: A web server/),
    leave: (page) => press(page, "Close the lab"),
  },
  incident: {
    selector: "[data-incident]:not([data-incident=''])[data-ready=true]",
    async enter(page) {
      await search(page, "Incidents", /^Incidents/);
      await page.locator("[data-action=new-incident]").click();
      await page.locator("[data-action=check-repair]").waitFor();
    },
    leave: (page) => press(page, "Close the incident"),
  },
  "watched failure": {
    selector: "[data-watched-run]",
    async enter(page) {
      // In a lab or a lesson, a single file would open as the learner's own.
      await drop(page, { "student.json": FAILING_RESULT, "again.json": FAILING_RESULT });
      await press(page, /^failed/);
      await press(page, "Watch the failure");
    },
    async leave(page) {
      await press(page, "Back to the results");
      await page.locator("[data-homework]").getByRole("button", { name: "Close" }).click();
    },
  },
  deck: {
    selector: "[data-slide] [data-moment]",
    enter: (page) => search(page, "Present the lecture “Kubernetes architecture”"),
    leave: (page) => clickInBar(page, "[data-moment] button:has-text('Exit')"),
  },
  "controller's test": {
    selector: "[data-test-run]",
    async enter(page) {
      await search(page, "Write a controller");
      await press(page, "Test under faults");
      await page.locator("[data-test=no-faults]").getByRole("button", { name: "Show me" }).click();
    },
    leave: (page) => press(page, "Back to my cluster"),
  },
} satisfies Record<string, Activity>;
