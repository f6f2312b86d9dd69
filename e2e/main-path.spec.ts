/** One short path through the packed program, by real clicks, in the engines of Chromium, Firefox and Safari. */
// Covers: app/ui/learn/lessons, app/ui/pages/figure, app/ui/panels/terminal, app/ui/teach/export, cli
import { rmSync, writeFileSync } from "node:fs";
import { expect, test, type Page } from "@playwright/test";
import { unzipSync } from "fflate";
import { startBridgeServer, type BridgeServer } from "./fixtures/bridge-server";
import { playwrightDriver, type Driver } from "./fixtures/engines/driver";
import { startFirefox } from "./fixtures/engines/firefox";
import { User } from "./fixtures/engines/user";
import { startWebKit } from "./fixtures/engines/webkit";
import { installPackage } from "./fixtures/installed";
import { SOAK } from "./fixtures/soak";

const ENGINES: Record<string, (page: Page) => Driver | Promise<Driver>> = {
  Chromium: playwrightDriver,
  Firefox: startFirefox,
  WebKit: startWebKit,
};

let folder: string;
let server: BridgeServer;
test.describe.configure({ mode: "default", timeout: 600_000 });
test.beforeAll(async () => {
  folder = installPackage();
  server = await startBridgeServer(undefined, `${folder}/node_modules/kubarium`);
});
test.afterAll(async () => {
  await server.stop();
  rmSync(folder, { recursive: true, force: true });
});

/** Runs in the page. Counts the wide white areas between the margins of a light slide, below the workers' kubelets. */
async function countCards(base64: string): Promise<number> {
  const image = await createImageBitmap(new Blob([Uint8Array.from(atob(base64), (c) => c.charCodeAt(0))]));
  const context = new OffscreenCanvas(image.width, 1).getContext("2d");
  context?.drawImage(image, 0, -Math.round(image.height * 0.608));
  const row = context?.getImageData(0, 0, image.width, 1).data ?? [];
  const pixels = Array.from({ length: image.width }, (_, x) => (row[x * 4] === 255 ? " " : "#"));
  return (
    pixels
      .join("")
      .trim()
      .match(/ {200,}/g)?.length ?? 0
  );
}

type Step = (user: User, driver: Driver) => Promise<void>;

const STEPS: Record<string, Step> = {
  async "runs for 15 s"(user) {
    await user.open(`${server.url}/?theme=light`);
    await user.see("section[data-host=worker-3]");
    await user.until("kubarium.ready.then(() => true)");
    await user.until(`(window.start ??= kubarium.scene().time) + 15e6 < kubarium.scene().time`);
    await user.see(".health", "Healthy");
  },
  async scales(user) {
    await user.click("button", "Scale web up");
    await user.see("[data-caption]", "4 of 4 ready");
  },
  async exports(user, driver) {
    await user.click("[data-menu=share]");
    await user.click("[role=menuitem]", "Export…");
    await user.see("[data-export] output", "Selected steps");
    await user.click("[data-export] label", "Pictures");
    await user.click("[data-export] button", "Export");
    const pictures = Object.values(unzipSync(await user.download()));
    expect(pictures.length).toBeGreaterThan(3);
    const last = Buffer.from(pictures.at(-1) ?? []);
    writeFileSync(test.info().outputPath("exported.png"), last);
    // Three workers, none cut off.
    expect(await driver.evaluate(`(${String(countCards)})("${last.toString("base64")}")`)).toBe(3);
  },
  async "powers off a worker"(user) {
    await user.click("[role=dialog] [data-close]");
    await user.click("section[data-host=worker-2] .name", "", "right");
    await user.click("[role=menuitem]", "Power off");
    await user.see("section[data-host=worker-2][data-actual=off]");
    await user.see(".health", "worker-2");
  },
  async undoes(user) {
    await user.click("button", "Undo: power off worker-2");
    await user.see("section[data-host=worker-2][data-actual=on]");
  },
  async "shows Loops"(user) {
    await user.click("button", "Loops");
    await user.see(`[data-reconciler=replicaset][data-desired="4"]`);
  },
  async "runs a command"(user, driver) {
    await user.click(".transport button", "Terminal");
    await user.until(`document.activeElement.matches(".xterm textarea")`);
    await user.see(".xterm-rows", "~ $");
    await driver.type("kubectl scale deploy web --replicas 2\n");
    await user.see(".xterm-rows", "deployment.apps/web scaled");
    await user.see("[data-caption]", "from 4 to 2");
  },
  async "restores the session after a reload"(user, driver) {
    const entries = "kubarium.history().then(({ history }) => history.entries)";
    const before = await driver.evaluate(entries);
    await user.open(`${server.url}/?theme=light`);
    await user.click("button", "Resume");
    await user.see("button", "Undo: kubectl scale");
    expect(await driver.evaluate(entries)).toEqual(before);
  },
  async "solves a lesson's step"(user) {
    await user.open(`${server.url}/?lesson=01-want-three-have-three&theme=dark`);
    await user.click(".lesson[data-ready=true] label", "has a new name");
    await user.click(".lesson button", "Submit guess");
    await user.click(`[data-pod^="default/web-"]`);
    await user.click("button", "Delete");
    await user.until(`document.querySelector(".lesson").textContent.includes("Lesson complete")`);
  },
  async "plays a figure"(user) {
    await user.open(`${server.url}/?figure&masters=1&workers=2&button=Scale+to+4:scale+web+to+4`);
    await user.click("[data-figure-state=ready] [data-figure-button]");
    await user.see(".figure-caption", "ReplicaSet");
  },
  async "preloads a figure of the article"(user, driver) {
    await user.open(`${server.url}/article.html`);
    await driver.evaluate("scrollTo(0, 300)");
    await user.until(`!!frames[0]?.document.querySelector("[data-figure-state=ready]")`);
    await user.see("iframe");
    await user.until(`!!frames[0].document.querySelector("[data-pod]")`);
  },
};

for (const [engine, start] of Object.entries(ENGINES))
  // All other browser tests cover these steps in Chromium.
  test(`the page works in ${engine}`, engine === "Chromium" ? SOAK : {}, async ({ page }) => {
    const driver = await start(page);
    const user = new User(driver);
    try {
      await driver.resize({ width: 1366, height: 768 });
      for (const [at, [name, step]] of Object.entries(STEPS).entries())
        try {
          await test.step(name, () => step(user, driver));
        } finally {
          writeFileSync(test.info().outputPath(`step-${at}.png`), await driver.screenshot());
        }
      await user.expectNoErrors();
    } finally {
      await driver.close();
    }
  });
