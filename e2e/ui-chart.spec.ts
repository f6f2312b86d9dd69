/** The chart picture in a lesson and in a figure. `slides/chart.md` has it on slides. */
// Covers: app/ui/views/objects/chart
import { expect } from "@playwright/test";
import { open } from "./fixtures/page";
import { test } from "./fixtures/tab";

const LESSON = `---
format: 1
title: A chart
minutes: 1
cluster: { masters: 1, workers: 1, workload: none }
---

## Install it

show: chart

~~~setup
$ helm create blog
~~~

~~~check
- Installed \`blog.wanted is 2\`
~~~

~~~do
$ helm install blog ./blog --set replicaCount=2,replicas=7
~~~

~~~evidence
point value service.type
~~~

~~~why
The Service keeps its default type.
~~~
`.replaceAll("~~~", "```");

test("a lesson draws the chart of the last command, and marks the value that it points at", async ({
  page,
}) => {
  await page.setViewportSize({ width: 1280, height: 720 });
  await open(page);
  await page.evaluate((content) => {
    const dataTransfer = new DataTransfer();
    dataTransfer.items.add(new File([content], "chart.md"));
    window.dispatchEvent(new DragEvent("drop", { dataTransfer, cancelable: true }));
  }, LESSON);
  await expect(page.locator("[data-chart]")).toContainText("No chart has been rendered yet.");
  await page.locator(".lesson").getByRole("button", { name: "Show me" }).click();
  const picture = page.locator("[data-chart=blog]");
  await expect(picture.locator("[data-span=marked]")).toHaveText([
    "type: ClusterIP",
    "{{ .Values.service.type }}",
    "ClusterIP",
  ]);
  await expect(picture.locator("[data-arrow]")).toHaveCount(2);
  await expect(picture.locator("[data-unused]")).toHaveText("replicas=7not used");
  await expect(picture.locator("[data-overridden]")).toHaveText("replicaCount: 1 overridden");
  await page.setViewportSize({ width: 390, height: 844 });
  for (const mark of await picture.locator("[data-span=marked]").all()) await expect(mark).toBeInViewport();
  await page.setViewportSize({ width: 1280, height: 720 });
  await page.getByRole("button", { name: "Objects", exact: true }).click();
  await expect(page.locator("[data-chart]")).toHaveCount(0);
});

test("a figure draws the chosen template, and follows its button", async ({ page }) => {
  const query = new URLSearchParams([
    ["view", "chart/service.yaml"],
    ["theme", "dark"],
    ["lang", "de"],
    ["setup", "$ helm create blog && helm template blog ./blog"],
    ["button", "Port:$ helm template blog ./blog --set service.port=81,port=82"],
  ]);
  await page.setViewportSize({ width: 700, height: 400 });
  await page.goto(`/?figure&masters=1&workers=1&${query.toString()}`);
  const result = page.locator("[data-chart=blog] [data-side=result]");
  await expect(result).toContainText("port: 80");
  await page.getByRole("button", { name: "Port" }).click();
  await expect(result.locator("[data-span=marked]")).toHaveText("81");
});
