/** A class on a deck: its invitation, the console on another device, and the start of a new class. */
// Covers: app/class, app/ui/pages/speaker-window, app/ui/pages/student-page, app/ui/teach/classroom
// Covers: app/ui/teach/deck
import { expect, type Locator, type Page } from "@playwright/test";
import { startClassServer, type ClassServer } from "./fixtures/class-server";
import { test } from "./fixtures/device";
import { presentDeck } from "./fixtures/page";
import { expectQrCode } from "./fixtures/qr-code";

const DECK = `---
format: 1
kind: deck
cluster: { masters: 1, workers: 1, traffic: 0 }
---

## Welcome

minutes: 5

Only words.

~~~say
Greet the class.
~~~

## Scaling

minutes: 10

~~~question
How many pods run afterwards?

- [ ] Three
- [x] Four
~~~

~~~do
scale web to 4
wait 4 s
~~~

~~~steps
- end
  Four pods run.
~~~

~~~say
Wait for the votes.
~~~
`;

const button = (within: Page | Locator, name: string): Locator =>
  within.getByRole("button", { name, exact: true });

async function expectInvitation(invitation: Locator, server: ClassServer): Promise<void> {
  await expectQrCode(invitation, server.address);
  await expect(invitation.locator("[translate=no]")).toHaveText([new URL(server.address).host, server.code]);
}

async function expectFirstSlide(desk: Page): Promise<void> {
  await expect(desk.locator("header h1").first()).toHaveText("Slide 1 of 2");
  await expect(desk.getByRole("figure", { name: "Stage preview" })).toContainText("Only words.");
  await expect(desk.getByRole("region", { name: "Notes" })).toContainText("Greet the class.");
  await expect(desk.getByRole("region", { name: "Next slide" })).toContainText("ScalingHow many pods");
  await expect(desk.getByText("Planned:")).toHaveText("Planned: 0:00–5:00 of 15:00 on time");
}

test("a console with its own key shows notes, times and votes, and a new class drops the votes", async ({
  device,
  page,
}) => {
  const server = await startClassServer();
  try {
    await presentDeck(page, DECK, server.teacher);
    const invitation = page.getByRole("dialog", { name: "Follow on your own device" });
    await button(page, "0 following").press("Enter");
    await expectInvitation(invitation, server);
    await expect(button(invitation, "Start a new class")).toHaveCount(0);
    const student = await device(server.address);
    await expect(invitation.getByRole("status")).toHaveText("1 device connected");
    const desk = await device(server.console);
    await expectFirstSlide(desk);
    await button(desk, "How to join").click();
    await expect(invitation).toHaveCount(0);

    await button(desk, "Next").click();
    await expect(desk.getByRole("region", { name: "Notes" })).toContainText("Wait for the votes.");
    await expect(desk.getByRole("region", { name: "Next step" })).toContainText("Four pods run.");
    await expect(desk.getByText("Planned:")).toHaveText(/^Planned: 5:00–15:00 of 15:00 [2-4] min ahead$/);
    const votes = desk.getByRole("region", { name: /^Question/ });
    await expect(votes).toContainText("1 has not answered yet");
    await student.getByRole("button", { name: /^A / }).click();
    await expect(votes.getByRole("heading")).toHaveText("Question · 1 of 1 answered");
    await expect(votes.getByRole("listitem")).toHaveText(["AThree1", "BFour0"]);
    await expect(votes.locator("[data-right=true]")).toHaveText("BFour0");
    await button(votes, "Show the answers on the stage").click();
    await expect(page.locator("[data-votes]")).toHaveText(["1 vote", "0 votes"]);

    await button(desk, "How to join").click();
    await button(invitation, "Start a new class").click();
    await expect(votes.getByRole("listitem")).toHaveText(["AThree0", "BFour0"]);
    await expect(page.locator("[data-votes]")).toHaveCount(0);
    await button(invitation, "Close").click();

    await button(student, "Try it yourself").click();
    await expect(desk.getByText("0 following · 1 working alone")).toBeVisible();
    await button(desk, "Bring everyone back").click();
    await expect(student.getByText("Following the class")).toBeVisible();
    await button(desk, "Previous").click();
    await expect(student.getByText("Only words.")).toBeVisible();
    const [saved] = await Promise.all([
      student.waitForEvent("download"),
      button(student, "Save Kubarium").click(),
    ]);
    expect(saved.suggestedFilename()).toBe("kubarium.html");
  } finally {
    await server.stop();
  }
});
