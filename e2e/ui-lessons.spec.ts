/** Takes lessons with the mouse, with the keyboard and on a phone, and loads a teacher's custom lesson. */
// Covers: app/lessons, app/ui/learn/lessons
// Sweeps: app/ui/learn/lessons
import { readdirSync, readFileSync } from "node:fs";
import { expect, type Page } from "@playwright/test";
import { enterHostedPage, onTestServer } from "./fixtures/hosted-page";
import { chooseFromMenu } from "./fixtures/menu";
import { marked } from "marked";
import { awaitExplanation, awaitTask } from "./fixtures/clicker";
import { faults } from "./fixtures/faults";
import { soakUnless, TIERS } from "./fixtures/soak";
import { test } from "./fixtures/tab";
import { loadPage } from "./fixtures/page";

test.use({ fastClocks: "worker" });

const panel = (page: Page) => page.locator(".lesson");

/** Without the director, captions do not slow playback. */
const hurry = (page: Page) => page.evaluate(() => window.kubarium.setPace({ mode: "speed", speed: 5 }));

/** The list and the printout of the course "45 minutes". */
async function expectCoursePlan(page: Page): Promise<void> {
  const lessons = [
    ["0:00", "Replicas and self-healing", 4],
    ["0:04", "Container restarts", 3],
    ["0:07", "From kubectl to a running pod", 5],
    ["0:12", "Rolling updates", 5],
    ["0:17", "Worker failure", 5],
    ["0:22", "Losing the etcd quorum", 6],
  ] as const;
  await expect(panel(page).locator("[data-lessons] > li")).toHaveText(
    lessons.map(([, title]) => new RegExp(title)),
  );
  const plan = page.locator("[data-printed] > .plan");
  await expect(plan.locator("h1")).toHaveText("Intro in 45 minutes 6 lessons, 0:28 h");
  await expect(plan.locator("h2")).toContainText(lessons.map((lesson) => `${lesson.join(" ")} min`));
  const first = plan.locator("section").first();
  await expect(first.locator("li")).toHaveText([
    /^☐ Two pods/,
    /^☑ Three pods, and one/,
    /^☐ Three pods with/,
  ]);
  await expect(first).toContainText(/misconception: Deleting a pod.*You delete one.*This online shop has/s);
}

test("a lesson waits for a guess, detects the completed task, and shows the explanation", async ({
  page,
}) => {
  await page.goto("/");
  await chooseFromMenu(page, "learn", "All lessons");
  await panel(page)
    .getByRole("button", { name: /Replicas and self-healing/ })
    .click();
  await panel(page).getByLabel("Two pods").check();
  await panel(page).getByRole("button", { name: "Submit guess" }).click();
  await expect(panel(page).locator("[data-answer]")).toHaveCount(0);
  await expect(panel(page).locator("[data-check]")).toHaveText(["Watch what happens…"]);
  await hurry(page);
  await page.locator('[data-pod^="default/web-"]').first().click({ button: "right" });
  await page.getByRole("menuitem", { name: "Delete pod" }).click();
  await expect(panel(page).locator("[data-guess=wrong]")).toHaveText(/^Two pods.*Wrong guess$/);
  await expect(panel(page)).toContainText("the desired state is still three replicas");
  expect(await faults(page, ".lesson")).toEqual([]);
  await panel(page).getByRole("button", { name: "All lessons" }).last().click();
  await expect(panel(page).getByRole("button", { name: /Replicas and self-healing/ })).toContainText("done");

  // The course plan prints on one page.
  await panel(page).getByLabel("Filter").selectOption("45 minutes");
  await page.evaluate(() => (window.print = () => void (document.body.dataset["printed"] = "true")));
  await panel(page).getByRole("button", { name: "Print the course plan" }).click();
  await expectCoursePlan(page);
  const paper = await page.pdf({ format: "A4" });
  expect(paper.toString("latin1").match(/\/Type\s*\/Page\b/g)).toHaveLength(1);

  // On the next visit, the lesson's cluster is among the saved sessions, but only the next lesson is offered.
  await page.goto("/");
  await expect(page.getByRole("button", { name: /^Continue: / })).toBeVisible();
  await chooseFromMenu(page, "share", "Save and share");
  await expect(page.getByRole("dialog")).toContainText("1 action");
  await expect(page.locator("[data-kept-offer]")).toHaveCount(0);
});

test("a lesson, including Show me, works by keyboard", async ({ page }) => {
  await page.goto("/?lesson=02-a-crash-is-not-a-delete&lang=de");
  await panel(page).getByRole("radio").first().focus();
  await page.keyboard.press("ArrowDown");
  await page.keyboard.press("Enter");
  const show = panel(page).getByRole("button", { name: "Vorführen" });
  await expect(show).toBeVisible();
  await expect(panel(page).locator("[data-panel-focus]")).toBeFocused();
  await hurry(page);
  await show.press("Enter");
  await expect(panel(page).locator("[data-guess=right]")).toContainText("Richtig vermutet");
  await expect(panel(page).locator("[data-panel-focus]")).toBeFocused();
});

test("a step stops at its goal, and the terminal follows the steps", async ({ page }) => {
  await page.goto("/?lesson=42-masters-and-workers&step=4");
  await panel(page).getByRole("radio").first().check();
  await panel(page).getByRole("button", { name: "Submit guess" }).click();
  await page.locator(".xterm").click();
  await page.evaluate(() => window.kubarium.setPace({ mode: "max" }));
  await page.keyboard.type("kubectl apply -f web.yaml\n");
  const rows = page.locator(".xterm-rows");
  await expect(rows).toContainText("configured");
  await expect(panel(page)).toHaveAttribute("data-phase", "why");
  await expect(page.locator(".transport [data-play]")).toHaveAttribute("aria-label", /^Play/);
  await expect(page.locator("[data-clock]")).toContainText(/^00:/);
  await panel(page).getByRole("button", { name: "Next step" }).click();
  await expect(rows).toBeHidden();
  await panel(page).getByRole("button", { name: "Skip" }).click();
  await page.locator("[data-lesson^='43'][data-ready=true]").waitFor();
  await page.locator("[data-dock=kubectl]").click();
  await expect(rows).toBeVisible();
  await expect(rows).not.toContainText("web.yaml");
});

test("a topic ends with a recap that offers the next topic", async ({ page }) => {
  await page.goto("/?present=1&lesson=50-the-cloud-controller-manager&step=99");
  await panel(page).getByRole("button", { name: "Skip" }).click();
  await expect(panel(page)).toContainText("Masters run the control plane.");
  const next = panel(page).getByRole("button", { name: "Next topic: Pods" });
  await expect(next).toBeInViewport({ ratio: 1 });
  await next.click();
  await expect(panel(page)).toHaveAttribute("data-lesson", "02-a-crash-is-not-a-delete");
});

test("a lesson fits on a phone", async ({ page }) => {
  await page.setViewportSize({ width: 390, height: 844 });
  await page.goto("/?lesson=01-want-three-have-three");
  // All machines are visible above the question.
  for (const host of ["master-1", "master-2", "master-3", "worker-1", "worker-2", "worker-3"])
    await expect(page.locator(`section[data-host=${host}]`)).toBeInViewport({ ratio: 1 });
  await panel(page).getByRole("radio").first().check();
  await panel(page).getByRole("button", { name: "Submit guess" }).click();
  await expect(panel(page).getByText("Click one of the three pods")).toBeInViewport();
  const pods = page.locator('.phone-stage [data-pod^="default/web-"]');
  const names = () => pods.evaluateAll((all) => all.map((pod) => pod.getAttribute("data-pod")));
  const before = await names();
  await panel(page).getByRole("button", { name: "Show me" }).click();
  // The new pod is in view while its caption is shown.
  await expect(async () => {
    const created = (await names()).find((name) => !before.includes(name));
    await expect(page.locator(`[data-pod="${created}"]`)).toBeInViewport({ timeout: 1000 });
  }).toPass();
  await expect(panel(page)).toContainText("Lesson complete.");
  expect(await page.evaluate(() => document.documentElement.scrollWidth)).toBeLessThanOrEqual(390);
  // The button that the task names is in view.
  await expect(panel(page)).toContainText("press − beside web");
  await expect(page.getByRole("button", { name: "Scale web down" })).toBeInViewport({ ratio: 1 });
});

test.describe("in real time", () => {
  // The goals are measured before the last one is met.
  test.use({ fastClocks: "none" });

  test("goals stay in view on a tablet when workloads are added", async ({ page }) => {
    await page.setViewportSize({ width: 820, height: 1180 });
    await page.goto("/?lesson=03-who-told-whom");
    await panel(page).getByRole("radio").first().check();
    await panel(page).getByRole("button", { name: "Submit guess" }).click();
    await panel(page).getByRole("button", { name: "Show me" }).click();
    await expect(page.locator(".workload-bar")).toContainText("hello");
    const covered = () =>
      panel(page).evaluate((lesson) => {
        const edge = lesson.querySelector("footer")?.getBoundingClientRect().top ?? 0;
        const goals = [...lesson.querySelectorAll("[data-check]")];
        return goals.filter((goal) => goal.getBoundingClientRect().bottom > edge).length;
      });
    await expect.poll(covered).toBe(0);
  });
});

test("all goals of a lesson are in view when presenting", async ({ page }) => {
  await page.goto("/?present=1&lesson=03-who-told-whom");
  await panel(page).getByRole("radio").first().check();
  await panel(page).getByRole("button", { name: "Submit guess" }).click();
  await panel(page).locator("[data-check]").first().waitFor();
  await expect(panel(page).getByRole("heading", { level: 2 })).toBeInViewport({ ratio: 1 });
  for (const goal of await panel(page).locator("[data-check]").all())
    await expect(goal).toBeInViewport({ ratio: 1 });
  await expect(panel(page).getByRole("button", { name: "Show me" })).toBeInViewport({ ratio: 1 });
  const cut = await page
    .locator(".lesson-body")
    .evaluate(({ scrollHeight, clientHeight }) => scrollHeight - clientHeight);
  expect(cut).toBeLessThanOrEqual(0);
});

test("when presenting, replica counts stay visible beside a question after a machine fails", async ({
  page,
}) => {
  await page.goto("/?present=1&lesson=01-want-three-have-three");
  await expect(page.locator(".bar-name").first()).toBeInViewport({ ratio: 1 });
  await page.evaluate(() => window.kubarium.run({ type: "power-off", host: "worker-2" }));
  await expect(page.locator('[data-milestone=running][data-value="2"]')).toBeInViewport({ ratio: 1 });
});

function beginsWithQuestion(id: string): boolean {
  const [header = "", first = header] = readFileSync(`src/app/lessons/${id}.md`, "utf8").split(/^## /m);
  return !header.includes("kind: incident") && first.includes("```question");
}

for (const { name, isSample } of TIERS)
  test(
    `when presenting, each lesson's first question and its answers are in view: ${name}`,
    soakUnless(isSample),
    async ({ page }) => {
      test.slow();
      await page.goto("/?present=1&lesson=01-want-three-have-three&course=all");
      const back = panel(page).getByRole("button", { name: "All lessons" }).first();
      const entries = page.locator("[data-lessons] button");
      await back.click();
      await entries.last().waitFor();
      await page.evaluate(() => document.fonts.ready);
      const all = await entries.all();
      expect(all.length).toBeGreaterThan(30);
      let measured = 0;
      for (const entry of all.filter((_, at) => (at % 12 === 0) === isSample)) {
        await entry.dispatchEvent("click");
        const id = (await page.locator(".lesson:not([data-lesson=''])").getAttribute("data-lesson")) ?? "";
        if (beginsWithQuestion(id)) {
          // A lesson with a setup shows its question only afterwards.
          await expect(panel(page).locator("[data-answer]").last()).toBeVisible();
          const overflow = await panel(page)
            .locator("[data-answer]")
            .last()
            .evaluate((answer) => {
              const edge = answer.closest(".lesson-body")?.getBoundingClientRect().bottom ?? 0;
              return answer.getBoundingClientRect().bottom - edge;
            });
          expect.soft(overflow, id).toBeLessThanOrEqual(0);
          measured++;
        }
        await back.dispatchEvent("click");
      }
      expect(measured).toBeGreaterThan(isSample ? 3 : 30);
    },
  );

/** Returns the content of the named fenced block in a lesson file. */
const blockIn = (text: string, name: string): string =>
  new RegExp(`^\`\`\`${name}\\n(.*?)^\`\`\`$`, "ms").exec(text)?.[1] ?? "";

/** Replaces placeholders with a pod name of realistic length. */
const named = (text: string): string => text.replaceAll(/\{\w+\}/g, "web-6d4cf56db6-mnmbb");

/** The outcome and explanation shown at the end of each step. */
const endings = ["", "de/"].flatMap((language) =>
  readdirSync(`src/app/lessons/${language}`)
    .filter((name) => /^\d\d-/.test(name))
    .flatMap((name) =>
      readFileSync(`src/app/lessons/${language}${name}`, "utf8")
        .split(/^## /m)
        .slice(1)
        .map((step) => ({
          name: `${language}${name}: ${step.split("\n", 1)[0]}`,
          happened: /^- \[x\] (.*?)(?=^- |$(?![^]))/ms.exec(blockIn(step, "question"))?.[1] ?? "",
          asks: /^```(?:ask|break)$/m.test(step),
          why: marked.parse(named(blockIn(step, "why")), { async: false }),
        })),
    ),
);

test("when presenting, every lesson's explanations fit without scrolling", async ({ page }) => {
  await page.goto("/?present=1&lesson=37-how-many-copies");
  await panel(page).getByRole("radio").first().check();
  await panel(page).getByRole("button", { name: "Submit guess" }).click();
  await hurry(page);
  await panel(page).getByRole("button", { name: "Show me" }).click();
  for (const seen of ["Correct", "With one replica", "Next lesson"])
    await expect(panel(page).getByText(seen).first()).toBeInViewport({ ratio: 1 });
  // Measure the texts of all other steps by substituting them into this panel.
  const below = await panel(page).evaluate((lesson, all) => {
    const part = (selector: string): HTMLElement => {
      const found = lesson.querySelector<HTMLElement>(selector);
      if (!found) throw new Error(`no ${selector}`);
      return found;
    };
    const answers = part(".lesson-answered ul");
    const happened = part("[data-right=true] p");
    const why = part("[data-why] > div");
    const room = part(".lesson-body").clientHeight;
    /** The height of the button that reopens the scenarios, with its gap. */
    const button = 60;
    return all.flatMap((step) => {
      happened.textContent = step.happened;
      why.innerHTML = step.why;
      const high =
        why.getBoundingClientRect().bottom - answers.getBoundingClientRect().top + (step.asks ? button : 0);
      return high > room ? [`${step.name} is ${Math.ceil(high - room)} pixels too long`] : [];
    });
  }, endings);
  expect(below).toEqual([]);
  expect(endings.length).toBeGreaterThan(80);
});

test("while presenting, the panel passes on the presenter's keys and no other letter", async ({ page }) => {
  await page.goto("/?present=1&lesson=03-who-told-whom");
  await expect(page.locator(".lesson[data-ready=true] #panel-title")).toBeFocused();
  for (const key of [".", "b"]) {
    await page.keyboard.press(key);
    await expect(page.locator(".blackout")).toBeVisible();
    await page.keyboard.press(key);
    await expect(page.locator(".blackout")).toBeHidden();
  }
  await page.keyboard.press("p");
  await page.keyboard.press("b");
  await expect(page.locator(".blackout")).toBeVisible();
});

test("a double click on the main button stops at the recap", async ({ page }) => {
  await page.goto("/?lesson=50-the-cloud-controller-manager&step=99");
  await panel(page).getByRole("radio").first().check();
  await panel(page).getByRole("button", { name: "Submit guess" }).click();
  await hurry(page);
  await panel(page).getByRole("button", { name: "Show me" }).click();
  await expect(panel(page)).toHaveAttribute("data-phase", "why");
  await panel(page).getByRole("button", { name: "Key points" }).dblclick({ delay: 100 });
  await expect(panel(page)).toContainText("Masters run the control plane.");
});

test("a disabled wait says why, until the task is done", async ({ page }) => {
  await page.goto("/?lesson=04-switch-the-brain-off&step=2");
  await panel(page).getByRole("radio").first().check();
  await panel(page).getByRole("button", { name: "Submit guess" }).click();
  const reason = panel(page).getByText("Complete the task above first.");
  await expect(reason).toBeInViewport({ ratio: 1 });
  await expect(panel(page).locator("[data-wait]")).toBeDisabled();
  await panel(page).getByRole("button", { name: "Show me" }).click();
  await expect(reason).toBeHidden();
});

test("Skip and Back change the step, and a later visit offers to resume it", async ({ page }) => {
  await page.goto("/?lesson=04-switch-the-brain-off");
  const heading = panel(page).locator("h3").first();
  await panel(page).getByRole("button", { name: "Skip" }).click();
  await panel(page).getByRole("button", { name: "Skip" }).click();
  await expect(heading).toHaveText("Restart both components");
  await expect(panel(page).locator(".lesson-steps [data-state=done]")).toHaveCount(0);
  // The actions of the skipped steps have been applied.
  await expect(page.locator(".workload-bar")).toContainText("hello");
  await panel(page).getByRole("button", { name: "Back", exact: true }).click();
  await expect(heading).toHaveText("Without controllers");
  await expect(page.locator(".workload-bar")).not.toContainText("hello");
  await page.goto("/");
  await chooseFromMenu(page, "learn", "All lessons");
  await panel(page)
    .getByRole("button", { name: /^Continue: .*step 2/ })
    .click();
  await expect(heading).toHaveText("Without controllers");

  await panel(page).getByRole("radio").first().check();
  await panel(page).getByRole("button", { name: "Submit guess" }).click();
  await expect(panel(page)).toHaveAttribute("data-phase", "work");
  await panel(page).getByRole("button", { name: "Again", exact: true }).click();
  await expect(panel(page)).toHaveAttribute("data-phase", "predict");
  await expect(heading).toHaveText("Without controllers");
  await panel(page).locator(".lesson-steps button").nth(2).click();
  await expect(heading).toHaveText("Restart both components");
  await expect(panel(page).locator(".lesson-steps [aria-current]")).toHaveAccessibleName(/^Step 3 of/);
});

test("a lesson opens at its title, but does not take the focus while the user types", async ({ page }) => {
  await page.setViewportSize({ width: 1280, height: 500 });
  await page.goto("/");
  const opener = page.getByRole("button", { name: "Learn", exact: true });
  await opener.press("Enter");
  await page.getByRole("menuitem", { name: "All lessons" }).press("Enter");
  const title = panel(page).getByRole("heading", { level: 2 });
  await expect(title).toBeFocused();
  await panel(page).getByRole("button", { name: "Close the lessons" }).press("Enter");
  await expect(opener).toBeFocused();

  await page.goto("/?lesson=12-a-service-is-a-question");
  await expect(title).toBeFocused();
  await page.evaluate(() => window.kubarium.ready);
  await page.locator("[data-dock=kubectl]").click();
  const terminal = page.getByRole("textbox", { name: "Terminal input" });
  await expect(terminal).toBeFocused();
  const skip = panel(page).getByRole("button", { name: "Skip" });
  await skip.scrollIntoViewIfNeeded();
  await skip.click();
  await expect(panel(page).locator("h3").first()).toHaveText("A wrong selector");
  await expect(title).toBeInViewport();
  await expect(terminal).toBeFocused();
});

test("a custom lesson file is validated, played, and shared as a link", async ({ page }) => {
  await loadPage(page);
  const drop = (text: string) =>
    page.evaluate((content) => {
      const dataTransfer = new DataTransfer();
      dataTransfer.items.add(new File([content], "mine.md"));
      window.dispatchEvent(new DragEvent("drop", { dataTransfer, cancelable: true }));
    }, text);
  const lesson = (condition: string): string =>
    [
      ...["---", "format: 1", "title: My own", "minutes: 2", "---", "<b>Look.</b>", "", "```wait", "2 min"],
      ...["```", "", "```check", `- Three \`${condition}\``, "```", ""],
    ].join("\r\n");
  await drop(lesson("web.redy is 3"));
  await expect(panel(page)).toContainText(/line 13.*unknown property "redy"; did you mean "ready"/);
  await drop(lesson("wbe.ready is 3"));
  await expect(panel(page)).toContainText('"wbe" does not exist now; did you mean "web"?');
  await drop(lesson("web.ready is 3"));
  await expect(panel(page)).toContainText("<b>Look.</b>");
  await page.evaluate(() => {
    navigator.clipboard.writeText = (text) => {
      document.title = text;
      return Promise.resolve();
    };
  });
  await panel(page).getByRole("button", { name: "Copy a link" }).click();
  await expect(panel(page)).toContainText("A link needs a hosted copy.");
  await enterHostedPage(panel(page));
  await panel(page).getByRole("button", { name: "Copy a link" }).click();
  await expect(page).toHaveTitle(/#lesson=1\./);
  const link = onTestServer(await page.title());
  await page.goto("about:blank");
  await page.goto(link);
  // The last step can be left unsolved, since its goal may be faulty.
  await panel(page).getByRole("button", { name: "Skip" }).click();
  await expect(panel(page)).not.toContainText("<b>Look.</b>");
  await page.goto("about:blank");
  await page.goto(link);
  await panel(page).getByRole("button", { name: "Let 2 minutes pass" }).click();
  await expect(panel(page)).toContainText("Lesson complete.");
});

test("a clicker shows commands and their output, and keeps working with the terminal open", async ({
  page,
}) => {
  await page.goto("/?present=1&lesson=33-unauthorized-or-forbidden");
  await panel(page).getByRole("radio").first().check();
  await panel(page).getByRole("button", { name: "Submit guess" }).click();
  await panel(page).getByRole("button", { name: "Show me" }).waitFor();
  await hurry(page);
  await awaitTask(page);
  await page.keyboard.press("PageDown");
  await expect(page.locator("#dock-kubectl")).toBeVisible();
  await expect(panel(page)).toContainText("(401)");
  const rows = page.locator(".xterm-rows");
  await expect(rows).toContainText(/kubectl get pods.*Unauthorized.*approved/);
  await awaitExplanation(page);
  await page.keyboard.press("ArrowRight");
  await expect(rows).toBeHidden();
});

test("the keyboard enters the map on a task's target, and a line names its keys", async ({ page }) => {
  await page.goto("/?lesson=45-the-controllers&step=6");
  await panel(page).getByRole("radio").first().check();
  await panel(page).getByRole("button", { name: "Submit guess" }).click();
  const target = page.locator("[data-arrow-keys] [data-pointed=task]");
  await expect(target).toBeVisible();
  await expect(panel(page).locator(".lesson-task strong .glossary-term")).toHaveCount(0);
  const inMap = page.locator("[data-arrow-keys] :focus");
  for (let tabs = 0; tabs < 60 && (await inMap.count()) === 0; tabs++) await page.keyboard.press("Tab");
  await expect(target).toBeFocused();
  await expect(page.locator(".key-hint")).toContainText("Arrow keys: move · Shift+F10: actions");
  await page.keyboard.press("Shift+F10");
  await expect(page.getByRole("menuitem", { name: /^Stop/ })).toHaveAttribute("data-pointed", "task");
  await expect(page.locator(".selection-card, .key-hint")).toHaveCount(0);
});
