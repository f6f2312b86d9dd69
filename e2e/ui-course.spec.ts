/**
 * Follows "The parts of a cluster" and the lessons that build one as written, waits 30 s after each goal,
 * and checks that the picture still shows what the explanation says.
 *
 * Environment: COURSE_REAL_TIME=1 uses real clocks, and COURSE_SCREENSHOTS=DIR saves a picture of each step.
 */
// Covers: app/lessons, app/ui/learn/lessons, app/ui/views/inside, app/ui/views/loops
import { expect, type Page } from "@playwright/test";

import { test as base } from "./fixtures/device";
import { speedUp } from "./fixtures/fast-clocks";
import { button, solveStep } from "./fixtures/learner";
import { idle } from "./fixtures/page";
import { expectLegible, expectReachable } from "./fixtures/phone";
import { soakUnless } from "./fixtures/soak";
import { whilePainted } from "./fixtures/painting";
import { test } from "./fixtures/tab";

const { COURSE_SCREENSHOTS } = process.env;
const READING_MS = 30_000;

/** The number of visible matches of a selector, or their visible text. */
type Evidence = readonly [selector: string, expected: number | RegExp];
/** A claim quoted from the step's explanation, and the parts of the picture that show it. */
type Step = readonly [claim: string, ...evidence: Evidence[]];

const WEB_PODS = '#stage [data-pod^="default/web-"]';
const running = (count: number): Evidence => [`${WEB_PODS}[data-actual=ready]`, count];
const hello = (host: string): Evidence => [`#stage [data-host^=${host}] [data-pod="default/hello"]`, 1];
const stopped = (process: string): Evidence => [`#stage [data-process$="/${process}"][data-actual=off]`, 1];
const station = (id: string, text: RegExp, state = "done"): Evidence => [
  `[data-station=${id}][data-state=${state}]`,
  text,
];
/** A milestone, or the words that replace the folded ones. */
const count = (milestone: string, value: number): Evidence => [
  `[data-workload$="/web"] :is([data-milestone=${milestone}][data-value="${value}"], ` +
    `[data-action=milestones]:has(+ [hidden] > [data-milestone=${milestone}][data-value="${value}"]))`,
  1,
];
const slots = (empty: number): Evidence => ["#stage [data-slot]", empty];
const reportedDown = (process: string): Evidence => [".health", new RegExp(`${process} is down`)];
const loop = (id: string, state: string, value: number): Evidence => [
  `[data-reconciler="${id}"][data-state=${state}][data-desired="${value}"][data-observed="${value}"]`,
  1,
];
const specOf = (kind: string, text: RegExp): Evidence => [`[data-record^="${kind}/"] [data-part=spec]`, text];
const ALL_SETTLED: Evidence = ["[data-reconciler]:not([data-state=settled])", 0];
const PENDING: Evidence = [`${WEB_PODS}[data-believed=Pending]`, 3];
/** The command takes simulated time, so the clock stands still only after it. */
const COMMAND_OUTPUT: Evidence = ["[data-command]", 1];
const USERS_SERVED: Evidence = ["#stage", /100 % ok|\b0 failed/];
/** The map has no words while all responses succeed. */
const RESPONSES_OK: Evidence = ["#stage .application-responses:has(+ [data-served=true])", 1];

const COURSE: Readonly<Record<string, readonly Step[]>> = {
  "42-masters-and-workers": [
    ["picked a machine", running(4)],
    ["Workers run your applications", hello("worker"), ['[data-host^=master] [data-pod^="default/"]', 0]],
    ["how many replicas should exist", running(6)],
    ["Kubernetes added one", count("ready", 7), USERS_SERVED, [".xterm-rows", /web configured/]],
    ["which keep running", ["section[data-host^=master][data-actual=off]", 3], running(7), RESPONSES_OK],
  ],
  "43-the-api-server": [
    [
      "Then it stores the change",
      [".request-line p", /Request: .*extra/],
      [".gate .box[data-state=done]", 6],
      ["[data-station=storage][aria-current=step]", /stored/],
    ],
    [
      "rejected at validation",
      station("validation", /422/, "failed"),
      station("storage", /not reached/, "skipped"),
    ],
    ["The pods keep running", stopped("kube-apiserver"), running(3)],
    [
      "kubectl talks only to the API server",
      stopped("kube-apiserver"),
      [".xterm-rows", /refused/],
      RESPONSES_OK,
    ],
    ["Nothing is lost", slots(0), running(3)],
  ],
  "44-etcd": [
    [
      "Your change is one entry",
      ["[data-copy=applied]", 3],
      ["[data-member=leader]", 1],
      [".later-entries", /Pod: new.*Pod: bound.*Pod: status/],
    ],
    [
      "two of three",
      ["[data-etcd-quorum]", /2 of 3.*accepted/],
      ["[data-etcd-role=down] [data-copy=missing]", 1],
    ],
    [
      "cannot commit entries",
      ["[data-etcd-quorum]", /1 of 3.*(?:timed out|failed)/],
      ["[data-etcd-role=down]", 2],
      ["[data-etcd-result=accepted]", 0],
      count("running", 4),
    ],
    ["key-value store", [".xterm-rows", /default\/web.*"kind":"Deployment"/]],
  ],
  "45-the-controllers": [
    [
      "Four pods are desired and three exist",
      station("compare", /desired 4 actual 3/),
      [".component-inside", /^(?!.*(?:informer|POST)).*local copy/],
      station("act", /create 1 pod/),
    ],
    ["removes its address", ["[data-address=removed]", 1], station("act", /write/)],
    [
      "The new one had none",
      station("compare", /ServiceAccount default actual none/),
      station("act", /create/),
    ],
    ["generates a token", station("compare", /a token.*actual none/), station("act", /write/)],
    [
      "After 50 seconds",
      station("copy", /worker-2/),
      station("compare", /5\d s ago/),
      station("act", /NotReady/),
    ],
    ["no pod is created", stopped("kube-controller-manager"), [WEB_PODS, 3], [".caption", /to 4 replicas/]],
    ["reconcile it", slots(0), running(4)],
  ],
  "79-reconcile-loops": [
    [
      "through its own watch",
      ...["deployment", "replicaset", "scheduler"].map((id) => loop(id, "settled", 4)),
      ALL_SETTLED,
      running(4),
    ],
    [
      "The change waits in etcd",
      ["[data-record^=Deployment][data-pointed] [data-part=spec]", /^5 replicas/],
      specOf("ReplicaSet", /^4 replicas/),
      loop("deployment", "stopped", 4),
      loop("scheduler", "settled", 4),
    ],
    [
      "as far as the first stopped loop",
      loop("replicaset", "settled", 5),
      loop("scheduler", "stopped", 4),
      specOf("Pod", /no node/),
      running(4),
    ],
    ["found a pod without a node", loop("scheduler", "settled", 5), ALL_SETTLED, running(5)],
  ],
  "46-the-scheduler": [
    [
      "The master is excluded",
      ["[data-node=master-1]", /✕ taint/],
      station("score", /^Score capacity ?spread/),
      ["[data-node][data-chosen=true]", /chosen/],
    ],
    [
      "It stays Pending",
      stopped("kube-scheduler"),
      ["#stage [data-pod][data-believed=Pending]", 1],
      running(5),
    ],
    ["starts the pod", stopped("kube-scheduler"), reportedDown("kube-scheduler"), hello("worker")],
    ["reports OutOfcpu", ['#stage [data-pod="default/big"][data-believed=OutOfcpu]', 1], [".caption", /big/]],
    ["never moves a pod", slots(0), ['#stage [data-pod="default/big"][data-believed=OutOfcpu]', 1]],
  ],
  "47-the-kubelet": [
    [
      "reported the pod as ready",
      station("container", /✓/),
      station("probes", /✓/),
      station("report", /Running ready/),
    ],
    ["They keep running", stopped("kubelet"), reportedDown("kubelet"), running(3)],
    ["still reported as ready", stopped("kubelet"), running(2), count("ready", 3)],
    ["only the one that crashed", slots(0), running(3), COMMAND_OUTPUT],
    [
      "own kubelet restarted it",
      [".component-inside", /master-1.*kube-scheduler/],
      station("container", /✓/),
      COMMAND_OUTPUT,
    ],
  ],
  "48-the-container-runtime": [
    [
      "creates a sandbox",
      station("sandbox", /✓/),
      station("image", /✓/),
      ["[data-inside-caption]", /nginx:1\.27.*from a registry/],
    ],
    [
      "was not restarted",
      [".sandbox", /hello sandbox 10\./],
      ["[data-station=sandbox]", 0],
      station("container", /✓/),
    ],
    ["two separate programs", reportedDown("containerd"), ["[data-inside-caption]", /keeps retrying/]],
    [
      "existing ones keep running",
      stopped("containerd"),
      running(3),
      [`${WEB_PODS}[data-pointed]`, 4],
      ["section[data-host=worker-1]", /NotReady/],
    ],
    ["starts the missing container", slots(0), running(4)],
  ],
  "49-kube-proxy": [
    ["pick a random pod", [".packet-way [data-lit=true]", /1 in 3/], [".sender", /responded/]],
    ["one request in four", ['.rule-box:has-text("1 in 4")', 4], [".target[data-target=up]", 4]],
    ["Requests still succeed", ['[data-slot="worker-1/kube-proxy"]', 1], USERS_SERVED],
    ["the deleted pod", ["[data-service-rule][data-state=stale]", /stale/], ["[data-rules-outdated]", 3]],
    ["rewrites its rules", slots(0), USERS_SERVED],
  ],
  "50-the-cloud-controller-manager": [
    [
      "provisions a load balancer",
      station("copy", /shop/),
      station("compare", /load balancer/),
      station("act", /\w/),
    ],
    ["writes its zone", station("copy", /worker-4/), [".stations", /zone/], station("act", /\w/)],
    [
      "it stays pending",
      stopped("cloud-controller-manager"),
      reportedDown("cloud-controller-manager"),
      ['[data-service="default/blog"]', /no address yet/],
    ],
    ["provisions one", slots(0), ['[data-service="default/blog"]:not(:has-text("no address yet"))', 1]],
  ],
  "57-the-control-plane": [
    ["It needs an API server", slots(7), stopped("kube-apiserver")],
    ["No controller creates its pods", slots(6), [WEB_PODS, 0]],
    ["none runs", slots(5), PENDING, running(0)],
  ],
  "58-a-worker": [
    ["not a node yet", ["section[data-host=worker-1]", /not a node yet/]],
    [
      "reports it as Ready",
      ["section[data-host=worker-1]", /\bReady.*taint: uninitialized/],
      PENDING,
      running(0),
    ],
    ["no scheduler is running", stopped("kube-scheduler"), [".startup-taint", 0], PENDING, running(0)],
    ["Requests still fail", running(3), ["#stage", /no route|\b40 failed/]],
    ["Users now reach web", slots(0), RESPONSES_OK],
  ],
  "59-three-masters": [
    ["only its own vote", ['[data-slot$="/etcd"]', 2], ['[data-process$="/etcd"][data-etcd-role=leader]', 0]],
    ["elected a leader", ['[data-slot$="/etcd"]', 1], ['[data-process$="/etcd"][data-etcd-role=leader]', 1]],
    ["only one can win", ['[data-process="master-1/kube-scheduler"][data-role=leading]', 1]],
    ["is on standby", ['[data-process="master-2/kube-scheduler"][data-role=standby]', 1]],
  ],
};

async function missingEvidence(page: Page, evidence: readonly Evidence[]): Promise<string[]> {
  const missing: string[] = [];
  for (const [selector, expected] of evidence) {
    const texts = await page.locator(selector).filter({ visible: true }).allInnerTexts();
    const text = texts.join(" ").replaceAll(/\s+/g, " ");
    const isShown = typeof expected === "number" ? texts.length === expected : expected.test(text);
    if (!isShown) missing.push(`${selector}: expected ${expected}, found ${texts.length} with "${text}"`);
  }
  return missing;
}

async function checkStep(page: Page, name: string, [claim, ...evidence]: Step): Promise<void> {
  await expect(page.locator(".lesson-why")).toContainText(claim);
  // The explanation can appear before the worker's last frame.
  await expect(button(page.locator(".transport"), /^Play/)).toBeVisible();
  await expect
    .configure({ soft: true })
    .poll(() => missingEvidence(page, evidence), name)
    .toEqual([]);
}

async function checkAfterReading(page: Page, name: string, [, ...evidence]: Step): Promise<void> {
  const time = (): Promise<number> => page.evaluate(() => window.kubarium.scene().time);
  const solvedAt = await time();
  await idle(page, READING_MS);
  if (COURSE_SCREENSHOTS)
    await whilePainted(page, () => page.screenshot({ path: `${COURSE_SCREENSHOTS}/${name}.png` }));
  expect.soft(await missingEvidence(page, evidence), `${name}: after reading`).toEqual([]);
  expect.soft(await time(), `${name}: time stands still`).toBe(solvedAt);
  await expect
    .soft(button(page, "Learn"), `${name}: the page has not scrolled`)
    .toBeInViewport({ ratio: 0.9 });
}

test.use({ fastClocks: "worker and page" });

/** Steps are counted from 1. */
type Passage = readonly [lesson: string, first: number, last: number];

/** They cover each way to act, the inside views that no other test opens, and the end of a lesson and of a course. */
const SAMPLE: readonly Passage[] = [
  ["44-etcd", 1, 3],
  ["45-the-controllers", 1, 1],
  ["79-reconcile-loops", 1, 2],
  ["46-the-scheduler", 1, 3],
  ["48-the-container-runtime", 1, 1],
  ["50-the-cloud-controller-manager", 1, 1],
  ["50-the-cloud-controller-manager", 4, 4],
  ["57-the-control-plane", 3, 3],
];
const LESSONS = Object.entries(COURSE).map(([id, steps]): Passage => [id, 1, steps.length]);
/** The number of lessons in "The parts of a cluster". */
const FIRST_COURSE_LENGTH = 10;

async function expectWhatFollows(page: Page, id: string): Promise<void> {
  const at = LESSONS.findIndex(([lesson]) => lesson === id) + 1;
  const [next] = LESSONS[at] ?? [];
  if (at === FIRST_COURSE_LENGTH) await expect(page.locator("[data-recap]")).toBeVisible();
  else if (next) await expect(page.locator(".lesson")).toHaveAttribute("data-lesson", next);
}

for (const passage of [...SAMPLE, ...LESSONS]) {
  const [id, first, last] = passage;
  const isSample = SAMPLE.includes(passage);
  test(
    `each picture shows what Why says: ${id}, steps ${first} to ${last}`,
    soakUnless(isSample),
    async ({ page }) => {
      const steps = COURSE[id] ?? [];
      await page.goto(`/?lesson=${id}&step=${first}`);
      await expect(page.locator(".lesson-steps button")).toHaveCount(steps.length);
      expect(last).toBeLessThanOrEqual(steps.length);
      for (const [offset, step] of steps.slice(first - 1, last).entries()) {
        const number = first + offset;
        const name = `${id}.${number}`;
        await solveStep(page);
        await checkStep(page, name, step);
        if (!isSample || number === last) await checkAfterReading(page, name, step);
        if (number < last || last === steps.length) await page.locator(".lesson footer .primary").click();
      }
      if (last === steps.length) await expectWhatFollows(page, id);
    },
  );
}

const PHONE = { width: 390, height: 844 };
const PHONE_SAMPLE = "46-the-scheduler";

async function playByTaps(page: Page, id: string, steps: number): Promise<void> {
  await speedUp(page, "worker and page");
  await page.goto(`/?lesson=${id}`);
  for (let step = 1; step <= steps; step++) {
    const inspect = async (phase: string): Promise<void> => {
      const name = `${page.viewportSize()?.width}-${id}.${step}-${phase}`;
      await expectLegible(page, name);
      if (COURSE_SCREENSHOTS)
        await whilePainted(page, () => page.screenshot({ path: `${COURSE_SCREENSHOTS}/${name}.png` }));
    };
    await solveStep(page, inspect);
    const next = page.locator(".lesson footer .primary");
    await expectReachable(next);
    for (const why of await page.locator("[data-why] > div").all()) await expect.soft(why).toBeInViewport();
    await inspect("why");
    if (step < steps) await next.tap();
  }
}

// The reused tab has no touch screen.
base.describe("on a phone", () => {
  base.use({ viewport: PHONE, hasTouch: true, isMobile: true, actionTimeout: 60_000 });

  for (const [id, , steps] of LESSONS.slice(0, FIRST_COURSE_LENGTH))
    for (const screen of id === PHONE_SAMPLE ? [PHONE, { width: 360, height: 640 }] : [PHONE])
      base(
        `${id} can be read and solved by taps at ${screen.width} px`,
        soakUnless(id === PHONE_SAMPLE && screen === PHONE),
        async ({ page }) => {
          await page.setViewportSize(screen);
          await playByTaps(page, id, steps);
        },
      );

  base("a typo's hint keeps the command in view, and its goal is ticked at once", async ({ page }) => {
    await page.goto("/?lesson=42-masters-and-workers&step=3");
    await page.getByRole("radio").first().tap();
    await page.getByRole("button", { name: "Submit guess" }).tap();
    await expect(page.locator(".lesson-answered")).toContainText("How many pods run?");
    await page.getByRole("button", { name: "Type it" }).tap();
    await expect(page.locator(".xterm-rows")).toContainText("--replicas=6");
    await page.keyboard.type("x\n");
    await expect(page.locator("[data-mistake=failed]")).toBeInViewport({ ratio: 1 });
    await expect(page.locator(".lesson-task pre")).toBeInViewport({ ratio: 1 });
    await page.keyboard.type("k scale deploy/web --replicas 6\n");
    await expect(page.locator(".xterm-rows")).toContainText("web scaled");
    // The captions that follow take more than ten seconds.
    await expect(page.locator("[data-check=met]")).toContainText(["kubectl scale"], { timeout: 4000 });
  });

  base("a component that only the evidence names stays drawn, and Why stays in view", async ({ page }) => {
    const component = page.locator('#stage [data-process="master-2/cloud-controller-manager"]');
    await speedUp(page, "worker");
    await page.goto("/?lesson=85-where-the-control-plane-runs");
    await solveStep(page, () => expectReachable(component));
    await expectReachable(component);
    // The panel shrinks after the explanation has appeared.
    await page.setViewportSize({ ...PHONE, height: 500 });
    await expect(page.locator("[data-why] > div")).toBeInViewport();
  });
});
