/** A class: a teacher, and students who follow on their own devices, answer quizzes, and branch off temporarily. */
// Covers: app/class, app/ui/learn/controller-editor, app/ui/learn/lessons, app/ui/pages/student-page
// Covers: app/ui/teach/classroom, cli
import { expect, type Page } from "@playwright/test";
import { natsServerPath } from "../.ci/nats.mjs";
import { freePorts } from "../.ci/free-port.mjs";
import { pressShortcut } from "./combinations/controls";
import { startClassServer, withNats, type ClassServer } from "./fixtures/class-server";
import { test, type Device } from "./fixtures/device";
import { faults } from "./fixtures/faults";
import { open, runFor } from "./fixtures/page";

const where = (page: Page): Promise<string> =>
  page.evaluate(async () => {
    await window.kubarium.ready;
    const { time, hash } = await window.kubarium.history();
    return `${time} ${hash}`;
  });

const answer = (page: Page, name: string) => page.locator(".class-board").getByLabel(name);

/** Joins a student before the class starts, then opens the teacher's lesson. */
async function begin(device: Device, teacher: Page, server: ClassServer, lesson: string): Promise<Page> {
  const early = await device(server.address);
  await expect(early.getByText("The cluster appears here when the class starts.")).toBeVisible();
  const comes = early.getByRole("progressbar", { name: "Loading the cluster" }).waitFor();
  await teacher.goto(server.teacher.replace("/#", `/?lesson=${lesson}#`));
  await comes;
  return early;
}

async function areTogether(teacher: Page, ...students: readonly Page[]): Promise<void> {
  await teacher.evaluate(() => window.kubarium.pause());
  const there = await where(teacher);
  for (const page of students) await expect.poll(() => where(page)).toBe(there);
}

/** Runs `play` with a class server, and stops the server afterwards. */
async function withClass(words: readonly string[], play: (server: ClassServer) => Promise<void>) {
  const server = await startClassServer(...words);
  try {
    await play(server);
  } finally {
    await server.stop();
  }
}

test("the teacher runs each fault that students chose, and shows one to the class", async ({
  device,
  page,
}) => {
  await withClass([], async (server) => {
    const student = await begin(device, page, server, "38-what-do-you-break");
    await answer(student, "A worker loses power").check();
    for (const [i, name] of ["Two masters lose power", "A worker loses power"].entries()) {
      const other = await device(server.address);
      await answer(other, name).check();
      await expect(page.getByRole("button", { name: `Show the answers (${i + 2})` })).toBeVisible();
      // A vote still counts after the student leaves.
      await other.context().close();
    }
    await page.getByRole("button", { name: "Break it" }).click();
    await expect(student.locator(".votes b")).toHaveText(["2", "0", "1", "0", "0", "0"]);
    await expect(page.locator(".survived .count")).toHaveText(["2×", "1×"]);
    const strips = page.locator(".survived .scenario-strip");
    await expect(strips).toHaveCount(2);
    await expect(strips.nth(1).locator("i")).toHaveCount(1);
    expect(await faults(page, ".survived")).toEqual([]);
    await strips.first().press("Enter");
    for (const one of [page, student]) await expect(one.locator("section[data-actual=off]")).toHaveCount(1);
    await areTogether(page, student);

    await student.getByRole("button", { name: "Try it yourself" }).click();
    await expect(student.locator(".class-board [data-check]")).toHaveCount(2);
    await student.evaluate(() =>
      window.kubarium.request({
        method: "PATCH",
        path: "/apis/apps/v1/namespaces/default/deployments/web",
        headers: { "content-type": "application/merge-patch+json" },
        body: { spec: { replicas: 0 } },
      }),
    );
    await expect(student.locator(".class-board [data-check=met]")).toHaveCount(2);
  });
});

test("students answer a quiz, branch off, rejoin and join late", async ({ device, page }) => {
  await withClass([], async (server) => {
    const early = await begin(device, page, server, "01-want-three-have-three");
    await answer(early, "Two pods").check();
    await page.getByRole("button", { name: "Show the answers (1)" }).click();
    await expect(early.locator(".votes b")).toHaveText(["1", "0", "0"]);
    await early.getByRole("button", { name: "Try it yourself" }).click();
    await expect(page.getByRole("button", { name: "0 follow" })).toBeVisible();
    await page.evaluate(() => window.kubarium.run({ type: "power-off", host: "worker-2" }));
    await early.getByRole("button", { name: "Back to the class" }).click();
    await areTogether(page, early);

    await early.locator('section[data-host=worker-1] [data-pod^="default/web-"]').first().click();
    await early.getByRole("button", { name: "Delete" }).click();
    await expect(early.locator("[data-toast]")).toContainText("You are now working on your own");
    await early.getByRole("button", { name: "Back to the class" }).click();
    await expect(early.locator("[data-toast]")).toHaveCount(0);
    await expect(early.getByRole("button", { name: "Delete" })).toBeHidden();

    const late = await device(server.address);
    await expect(page.getByRole("button", { name: "2 follow" })).toBeVisible();
    await areTogether(page, early, late);
    expect(await faults(late)).toEqual([]);

    // On a phone, a tap anywhere on the lesson's header collapses the lesson.
    await early.setViewportSize({ width: 390, height: 844 });
    await early.locator(".class-board h2").click({ force: true });
    await expect(early.getByRole("button", { name: "Show the lesson" })).toBeVisible();

    // Closing the teacher's tab needs confirmation.
    const asked = page.waitForEvent("dialog");
    await page.close({ runBeforeUnload: true });
    const question = await asked;
    expect(question.type()).toBe("beforeunload");
    await question.dismiss();
  });
});

test("a class follows into a step's own cluster, and a student who works alone is told", async ({
  device,
  page,
}) => {
  await withClass([], async (server) => {
    const student = await begin(device, page, server, "85-where-the-control-plane-runs&step=4");
    await expect(student.locator("section[data-host=master-3][data-actual=off]")).toBeVisible();
    await page.getByRole("button", { name: "Skip", exact: true }).click();
    await expect(answer(student, "Yes, it assigns the pod")).toBeVisible();
    await areTogether(page, student);
    await student.getByRole("button", { name: "Try it yourself" }).click();
    const notice = student.locator("[data-other-cluster]");
    await expect(notice).toBeHidden();
    await page.locator(".lesson-steps button").nth(2).click();
    await expect(notice).toBeVisible();
    await page.getByRole("button", { name: "Bring everyone back (1)" }).click();
    await expect(student.locator("[data-provider]")).toBeVisible();
    await expect(notice).toBeHidden();
  });
});

test("a class votes on a slide's question, and the last step shows the counts", async ({ device, page }) => {
  await withClass([], async (server) => {
    await page.goto(server.teacher.replace("/#", "/?lecture&slide=9#"));
    const student = await device(new URL(server.address).origin);
    await student.getByRole("textbox").fill("0");
    await student.keyboard.press("Enter");
    await expect(student.getByRole("alert")).toHaveText("This is not the code of this class.");
    expect(await faults(student)).toEqual([]);
    await student.getByRole("textbox").fill(server.code);
    await student.keyboard.press("Enter");
    await student.getByRole("button", { name: /^C / }).click();
    await page.getByRole("button", { name: "Show the answers (1)" }).waitFor();
    await expect(page.locator("[data-votes], [data-right]")).toHaveCount(0);
    await expect(student.locator("[data-right=true]")).toHaveCount(0);
    const presses = await page.locator("[data-reached=false]").count();
    for (let press = 0; press < presses; press++) await page.keyboard.press("PageDown");
    await expect(page.locator("[data-votes]")).toHaveText(["0 votes", "0 votes", "1 vote"]);
    await expect(page.locator("[data-right]")).toHaveAttribute("data-slide-answer", "1");
    await expect(student.locator("[data-votes]")).toHaveText(["0 votes", "0 votes", "1 vote"]);
    await expect(student.locator("[data-slide-verdict]")).toHaveText("You chose C. The correct answer is B.");
    expect(await faults(student, ".slide-header", ".slide-footer")).toEqual([]);
    await expect(student.locator("[data-right=true]")).toHaveCount(1);
    expect(await faults(page, ".slide-header", ".slide-footer", "[data-moment]")).toEqual([]);
    await page.keyboard.press("PageDown");
    await student.locator("[data-slide-verdict]").waitFor({ state: "detached" });
    await student.reload();
    await page.keyboard.press("PageUp");
    await expect(student.locator("[data-slide-verdict]")).toContainText("You chose C.");

    // The same question in a later class, on the same server.
    const url = page.url();
    const later = await page.context().newPage();
    await page.close();
    await later.goto(url);
    await later.getByRole("button", { name: "1 following" }).waitFor();
    await expect(student.getByText("You chose")).toHaveCount(0);
    await expect(later.locator("[data-votes]")).toHaveCount(0);
  });
});

test("a class receives the teacher's Secret only after one question", async ({ device, page }) => {
  await withClass([], async (server) => {
    await open(page, server.teacher);
    const student = await device("about:blank");
    let received = "";
    student.on("websocket", (socket) =>
      socket.on("framereceived", ({ payload }) => (received += String(payload))),
    );
    await student.goto(server.address);
    await areTogether(page, student);
    const create = (name: string): Promise<unknown> =>
      page.evaluate(
        (body) =>
          window.kubarium.request({ method: "POST", path: "/api/v1/namespaces/default/secrets", body }),
        { metadata: { name }, stringData: { a: `${name}-tulip` } },
      );
    await create("red");
    await page.getByRole("button", { name: "Do not share" }).click();
    await create("blue");
    await expect(student.getByText("Look at your teacher's screen.")).toBeVisible();
    await page.getByRole("button", { name: "Share…" }).click();
    expect(received).not.toContain("-tulip");
    await page.getByRole("button", { name: "Share with the class" }).click();
    await create("white");
    await expect.poll(() => received).toContain("white-tulip");
    await areTogether(page, student);
  });
});

test("a class follows the teacher's tours and views", async ({ device, page }) => {
  await withClass([], async (server) => {
    await open(page, server.teacher);
    const student = await device(server.address);
    await page.evaluate(() => window.kubarium.run({ type: "power-off", host: "worker-2" }));
    await runFor(page, 70);
    await areTogether(page, student);
    await page.getByRole("button", { name: "Follow it" }).click();
    await page.getByRole("button", { name: "2 Node" }).click();
    await expect(student.locator(".tour-card")).toContainText("Node controller");
    await page.locator("[data-look-inside]").click();
    await expect(student.locator(".opened")).toHaveAttribute("data-loop", "node-lifecycle-controller");
    await page.keyboard.press("Escape");
    await expect(student.locator("[data-stop]")).toHaveAttribute("data-stop", "2");
    await page.keyboard.press("Escape");
    await expect(student.locator(".tour")).toHaveCount(0);

    await page.locator("[data-host=users]").click();
    await page.locator("[data-main=send-request]").click();
    await page.getByRole("button", { name: "2 Service rules" }).click();
    const facts = "[data-hop=service] dl";
    await expect(student.locator(facts)).toHaveText((await page.locator(facts).textContent()) ?? "");
    await page.keyboard.press("Escape");

    for (const name of ["Objects", "Machines"]) {
      await page.getByRole("button", { name, exact: true }).click();
      await expect(student.locator("#stage")).toHaveAttribute("data-view", name.toLowerCase());
    }
    await page.locator("[data-process$=kube-scheduler][data-role=leading]").press("Enter");
    await page.getByRole("button", { name: "Next step" }).click();
    await expect(student.locator("[data-station][aria-current]")).toHaveAttribute("data-station", "filter");
  });
});

test("a class sees the teacher's test results, and the name of the test that is shown", async ({
  device,
  page,
}) => {
  await withClass([], async (server) => {
    await open(page, server.teacher.replace("/#", "/?controller=site#"));
    await page.locator(".cm-content").fill(`export const watch = { for: "Site" }; // does nothing
export function reconcile() {}`);
    const student = await device(server.address);
    await page.getByRole("button", { name: "Test under faults" }).click();
    const failure = student.locator("[data-test=no-faults][data-state=failed] .test-details p");
    await expect(failure).toContainText("Site shop", { timeout: 90_000 });
    const explanation = await failure.innerText();
    expect(await faults(student, ".test-results")).toEqual([]);

    await page.getByRole("button", { name: "Show me" }).click();
    await expect(student.locator("[data-test-run=no-faults]")).toContainText(explanation);
    // A view that closes just then steps back in the browser's history, which aborts a reload.
    await expect(() => student.reload()).toPass();
    await expect(student.locator("[data-test-run=no-faults]")).toContainText("Test: No faults");
    await student.getByRole("button", { name: "Show the code" }).click();
    await expect(student.locator(".cm-content")).toContainText("does nothing");

    await page.getByRole("button", { name: "Back to my cluster" }).click();
    await expect(student.locator("section[data-host]")).toHaveCount(6);
    await expect(student.locator("[data-test-run], .test-results")).toHaveCount(0);
  });
});

test("a class continues after its server restarts with a new room", async ({ device, page }) => {
  test.skip(natsServerPath() === undefined, "there is no nats-server");
  await withNats(async (nats) => {
    const words = ["--nats", nats, "--port", String(await freePorts(2))];
    await withClass(words, async (server) => {
      await page.goto(server.teacher);
      await device(server.address);
      await expect(page.getByRole("button", { name: "1 following" })).toBeVisible();
    });
    await withClass(words, async (server) => {
      await page.reload();
      await expect(page.locator("[data-class-notice=unconnected]")).toBeVisible();
      await page.goto(server.teacher);
      await expect(page.getByRole("button", { name: "1 following" })).toBeVisible();
    });
  });
});

test("two servers share a class over NATS, and the teacher can use either", async ({ device, page }) => {
  test.skip(natsServerPath() === undefined, "there is no nats-server");
  await withNats(async (nats) => {
    const words = ["--nats", nats, "--room", "hall"];
    await withClass(words, async (one) =>
      withClass(words, async (two) => {
        expect(two.code).toBe(one.code);
        const student = await begin(
          device,
          page,
          { ...one, address: two.address },
          "01-want-three-have-three",
        );
        await answer(student, "Two pods").check();
        await page.getByRole("button", { name: "Show the answers (1)" }).click();
        await expect(student.locator(".votes b")).toHaveText(["1", "0", "0"]);
        await page.evaluate(() => window.kubarium.run({ type: "power-off", host: "worker-2" }));
        await areTogether(page, student);
        const other = await device(two.teacher);
        await other.getByRole("button", { name: "Lead from here" }).click();
        await expect(other.getByRole("button", { name: "1 follow" })).toBeVisible();
        await expect(page.getByText("Another window is leading the class.")).toBeVisible();
        const opened = page.waitForEvent("popup");
        await pressShortcut(page, "n");
        await expect((await opened).getByText("press “Lead from here” below it")).toBeVisible();
      }),
    );
  });
});
