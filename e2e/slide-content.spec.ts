/** Text slides and the code panel, on the projector and on the other screens. */
// Covers: app/ui/pages/speaker-window, app/ui/pages/student-page, app/ui/teach/deck, app/ui/teach/export
// Covers: app/ui/views/slide
import { expect, type Page } from "@playwright/test";
import { strFromU8, unzipSync } from "fflate";
import { startClassServer } from "./fixtures/class-server";
import { skipPainting } from "./fixtures/painting";
import { test } from "./fixtures/tab";
import { presentDeck } from "./fixtures/page";

const DECK = `---
format: 1
kind: deck
title: Scaling
---

# Scaling

## Today

- What <b>replicas</b> are
  - ![a picture](/never-fetched.png)

| Field | Meaning |
| ----- | ------- |
| \`spec\` | desired |

## Four replicas

show: loops
yaml: deployment/web spec.replicas

~~~do
$ kubectl scale deployment web --replicas=4
wait 20 s
~~~

~~~steps
- start
  The field \`replicas\` is 3.
- end
  Now it is 4.
- same
  Four pods are ready.
  $ kubectl get deployments
  mark: 4/4
~~~
`;

/** Steps through the deck on the projector, and checks each step on all the screens. */
async function expectDeck(projector: Page, screens: readonly Page[]): Promise<void> {
  const steps = [
    async (screen: Page) => {
      await expect(screen.locator("[data-slide-body=title]")).toBeVisible();
      await expect(screen.locator("[data-slide-title]")).toHaveText(["Scaling"]);
    },
    async (screen: Page) => {
      await expect(screen.locator("[data-slide-body] li")).toContainText(["<b>replicas</b>", "a picture"]);
      await expect(screen.locator("[data-slide-body] td")).toHaveText(["spec", "desired"]);
      await expect(screen.locator("[data-slide] :is(.stage, img, b)")).toHaveCount(0);
    },
    async (screen: Page) => {
      await expect(screen.locator("[data-slide-code]")).toContainText("name: web spec: replicas: 3");
      await expect(screen.locator("[data-slide-caption] code")).toHaveText("replicas");
    },
    (screen: Page) => expect(screen.locator("[data-slide-code] [data-changed]")).toHaveText(["replicas: 4"]),
    async (screen: Page) => {
      await expect(screen.locator("[data-slide-code]")).toContainText(/\$ kubectl.*web +4\/4/s);
      await expect(screen.locator("[data-slide-code] mark")).toHaveText("4/4");
    },
  ];
  for (const [at, expectStep] of steps.entries()) {
    if (at > 0) await projector.keyboard.press("PageDown");
    for (const screen of screens) await expectStep(screen);
  }
}

test("each screen shows text slides, and YAML or a command beside the picture", async ({
  browser,
  context,
  page,
}) => {
  const server = await startClassServer();
  const phone = await browser.newPage({ viewport: { width: 390, height: 760 } });
  try {
    await presentDeck(page, DECK, server.teacher);
    const speaker = await context.newPage();
    await speaker.goto(new URL("/?console", page.url()).href);
    await phone.addInitScript(skipPainting);
    await phone.goto(server.address);
    await expectDeck(page, [page, speaker, phone]);
    await Promise.all([speaker.close(), phone.close()]);
    await page.keyboard.press("PageUp");
    await expect(page.locator("[data-slide-code]")).toContainText("replicas: 4");
    await page.keyboard.press("+");
    await expect(page.locator("[data-slide-code]")).toContainText("replicas: 5");
  } finally {
    await phone.close();
    await server.stop();
  }
});

test("PowerPoint has a text slide and the code panel as text", async ({ page }) => {
  await presentDeck(page, DECK);
  const bytes = await page.evaluate(async () => {
    const file = await window.kubarium.export({ source: "deck", format: "pptx" });
    return [...new Uint8Array(await file.arrayBuffer())];
  });
  const parts = unzipSync(Uint8Array.from(bytes));
  const xmlOf = (slide: number): string =>
    strFromU8(parts[`ppt/slides/slide${slide}.xml`] ?? new Uint8Array());
  expect(xmlOf(2)).toMatch(/<a:buChar.*&lt;b&gt;.*lvl="1".*<a:tbl>/s);
  expect(xmlOf(1) + xmlOf(2)).not.toContain("<p:pic>");
  expect(xmlOf(4)).toMatch(/<p:pic>.*<a:highlight>.*<a:t> {2}replicas: 4</s);
  expect(xmlOf(5)).toContain("<a:t>$ kubectl get deployments</a:t>");
  expect(xmlOf(5)).toMatch(/<a:highlight>(?:(?!<a:t>).)*<a:t>4\/4</s);
});

const CONTAINER_DECK = `---
kind: deck
cluster: { masters: 1, workers: 1, workload: none, traffic: 0 }
---

## Flow

~~~flow
> web: storefront
db: database
~~~

## A container

show: isolation pod web

~~~setup
$ kubectl run web --image=kubarium/shop:1.0
wait until pod web.believed is yes
~~~

~~~steps
- start
  The diagram.
- same show=terminal
  The command.
  $ kubectl get pods
~~~
`;

test("a click on a container crashes it, and the toolbar covers no label", async ({ page }) => {
  await presentDeck(page, CONTAINER_DECK);
  await page.keyboard.press("PageDown");
  await page.locator("[data-isolation=files] [data-side=container]").click();
  const toolbar = await page.locator(".pod-buttons").boundingBox();
  const label = await page.getByText("the rest of the node").boundingBox();
  expect(toolbar!.y + toolbar!.height).toBeLessThanOrEqual(label!.y + 2);
  await page.getByRole("menuitem", { name: "Crash" }).click();
  await expect(page.locator(".transport .undo")).toContainText(/crash/i);
});

test("PowerPoint has a flow diagram as shapes, and a handout the last diagram", async ({ page }) => {
  await presentDeck(page, CONTAINER_DECK);
  const exported = async (format: "pptx" | "handout"): Promise<Uint8Array> =>
    Uint8Array.from(
      await page.evaluate(
        async (options) => {
          const file = await window.kubarium.export(options);
          return [...new Uint8Array(await file.arrayBuffer())];
        },
        { source: "deck", format } as const,
      ),
    );
  const flow = strFromU8(unzipSync(await exported("pptx"))["ppt/slides/slide1.xml"]!);
  expect(flow).toMatch(/roundRect.*>web<.*>storefront<.*"triangle".*roundRect.*"dash".*>db<.*>database</s);
  expect(strFromU8(await exported("handout"))).toMatch(
    /<img[^>]* alt="[^"]*The diagram\..*kubectl get pods/s,
  );
});
