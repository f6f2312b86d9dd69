/** One short path through the packed program, by real clicks, in the engines of Chromium, Firefox and Safari. */
// Covers: app/ui/learn/lessons, app/ui/pages/figure, app/ui/panels/terminal, app/ui/teach/export, app/one-file, cli
import { copyFileSync, rmSync, writeFileSync } from "node:fs";
import { pathToFileURL } from "node:url";
import { expect, test, type Page } from "@playwright/test";
import { unzipSync } from "fflate";
import { startBridgeServer, type BridgeServer } from "./fixtures/bridge-server";
import { playwrightDriver, type Driver } from "./fixtures/engines/driver";
import { startFirefox } from "./fixtures/engines/firefox";
import { User } from "./fixtures/engines/user";
import { startWebKit } from "./fixtures/engines/webkit";
import { installPackage } from "./fixtures/installed";
import { soakUnless } from "./fixtures/soak";
import { manifestOf, SOURCE } from "./fixtures/controller";
import { replayInNode } from "./fixtures/replay";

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

/** Runs in the page. Counts the workers' runtimes on a light slide: wide areas that only thin white lines cross. */
async function countCards(base64: string): Promise<number> {
  const image = await createImageBitmap(new Blob([Uint8Array.from(atob(base64), (c) => c.charCodeAt(0))]));
  const context = new OffscreenCanvas(image.width, 1).getContext("2d");
  context?.drawImage(image, 0, -Math.round(image.height * 0.695));
  const row = context?.getImageData(0, 0, image.width, 1).data ?? [];
  const pixels = Array.from({ length: image.width }, (_, x) => (row[x * 4] === 255 ? " " : "#"));
  return pixels.join("").match(/(?: {0,5}#){500,}/g)?.length ?? 0;
}

/** @param page its address, without a query */
type Step = (user: User, driver: Driver, page: string) => Promise<void>;

async function runCommand(user: User, driver: Driver, line: string): Promise<void> {
  await user.click(".transport button", "Terminal");
  await user.until(`document.activeElement.matches(".xterm textarea")`);
  await user.see(".xterm-rows", "~ $");
  await driver.type(`${line}\n`);
}

const SESSION_STEPS: Record<string, Step> = {
  async "runs for 15 s"(user, _driver, page) {
    await user.open(`${page}?theme=light`);
    await user.see("section[data-host=worker-3]");
    await user.until(
      `kubarium.ready.then(() => kubarium.setPace({ mode: "speed", speed: 5 })).then(() => true)`,
    );
    await user.until(`(window.start ??= kubarium.scene().time) + 15e6 < kubarium.scene().time`);
    await user.see(".health", "Healthy");
  },
  async scales(user) {
    await user.click("button", "Scale web up");
    await user.see("[data-caption]", "4 of 4 ready");
    await user.until(`kubarium.setPace({ mode: "director" }).then(() => true)`);
  },
  async "powers off a worker"(user) {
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
    await runCommand(user, driver, "kubectl scale deploy web --replicas 2");
    await user.see(".xterm-rows", "deployment.apps/web scaled");
    await user.see("[data-caption]", "from 4 to 2");
  },
  async "restores the session after a reload"(user, driver, page) {
    const entries = "kubarium.history().then(({ history }) => history.entries)";
    const before = await driver.evaluate(entries);
    await user.open(`${page}?theme=light`);
    await user.click("button", "Resume");
    await user.see("button", "Undo: kubectl scale");
    expect(await driver.evaluate(entries)).toEqual(before);
  },
};

const TEACHING_STEPS: Record<string, Step> = {
  async "scales by a command"(user, driver, page) {
    await user.open(`${page}?theme=light`);
    await user.until("kubarium.ready.then(() => kubarium.settled()).then(() => true)");
    await runCommand(user, driver, "kubectl scale deploy web --replicas 4");
    await user.see("[data-caption]", "from 3 to 4");
    await user.click(".transport button", "Terminal");
    // A clicker's presses save the captions' reading time.
    await user.until(`(() => {
      if (document.querySelector("[data-caption]").textContent.includes("4 of 4 ready")) return true;
      document.body.dispatchEvent(new KeyboardEvent("keydown", { key: "PageDown", bubbles: true }));
      return false;
    })()`);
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
  async "solves a lesson's step"(user, _driver, page) {
    await user.open(`${page}?lesson=01-want-three-have-three&theme=dark`);
    await user.click(".lesson[data-ready=true] label", "has a new name");
    await user.click(".lesson button", "Submit guess");
    await user.click(`[data-pod^="default/web-"]`);
    await user.click("button", "Delete");
    await user.until(`document.querySelector(".lesson").textContent.includes("Lesson complete")`);
  },
  async "plays a figure"(user, _driver, page) {
    await user.open(`${page}?figure&masters=1&workers=2&button=Scale+to+4:scale+web+to+4`);
    await user.click("[data-figure-state=ready] [data-figure-button]");
    await user.see(".figure-caption", "ReplicaSet");
  },
  async "preloads a figure of the article"(user, driver, page) {
    await user.open(page.startsWith("file:") ? `${page}?article=architecture` : `${page}article.html`);
    await driver.evaluate("scrollTo(0, 300)");
    await user.until(`!!frames[0]?.document.querySelector("[data-figure-state=ready]")`);
    await user.see("iframe");
    await user.until(`!!frames[0].document.querySelector("[data-pod]")`);
  },
};

const DECK = "---\nkind: deck\ntitle: Pictures\n---\n\n## Photo\n\n![A photo](photo.png)\n";
const DUMP = JSON.stringify({
  apiVersion: "v1",
  kind: "Node",
  metadata: { name: "dumped", uid: "1" },
  status: {
    capacity: { cpu: "4", memory: "16Gi", pods: "110" },
    conditions: [{ type: "Ready", status: "True" }],
  },
});

/** These depend on what the file's loader replaces: workers, WebAssembly and blobs. */
const FILE_STEPS: Record<string, Step> = {
  async "runs a controller, with the same hash as Node"(user, driver, page) {
    await user.open(page);
    const history = await driver.evaluate(`(async () => {
      await kubarium.ready;
      await kubarium.files.open({ "c.yaml": ${JSON.stringify(manifestOf(SOURCE))} });
      await kubarium.files.apply();
      await kubarium.runUntil(kubarium.scene().time + 20e6);
      return kubarium.history();
    })()`);
    expect(await replayInNode(history)).toBe(history.hash);
    const secret = `kubarium.request({ method: "GET", path: "/api/v1/namespaces/default/secrets/ran" })`;
    expect(await driver.evaluate(secret)).toMatchObject({ status: 200 });
  },
  async "opens a dump"(user) {
    await user.drop({ "nodes.json": JSON.stringify(DUMP) });
    await user.click("button", "Open as a cluster");
    await user.until(`"dumped" in kubarium.scene().hosts`);
  },
  async "scales a deck's image, and exports a GIF"(user, driver) {
    const photo = `await new OffscreenCanvas(2400, 100).getContext("2d").canvas.convertToBlob()`;
    await user.drop({ "talk.md": JSON.stringify(DECK), "photo.png": photo });
    await user.until(`[...document.images].some((image) => image.naturalWidth === 1920)`);
    const gif = `kubarium.export({ source: "deck", format: "gif" }).then((blob) => blob.slice(0, 6).text())`;
    expect(await driver.evaluate(gif)).toBe("GIF89a");
  },
};

/** These need a new browser: after a right click by WebKit's driver, its later clicks open no popup. */
const POPUP_STEPS: Record<string, Step> = {
  async "connects the speaker's window"(user, _driver, page) {
    await user.open(page);
    await user.until("kubarium.ready.then(() => kubarium.settled()).then(() => true)");
    await user.click("[data-menu=teach]");
    await user.click("[role=menuitem]", "console");
    await user.switchToPopup();
    await user.click("footer button:enabled", "Pause");
    await user.see("footer button", "Play");
  },
};

async function walk(driver: Driver, page: string, steps: Record<string, Step>): Promise<void> {
  const user = new User(driver);
  try {
    await driver.resize({ width: 1366, height: 768 });
    for (const [at, [name, step]] of Object.entries(steps).entries())
      try {
        await test.step(name, () => step(user, driver, page));
      } finally {
        writeFileSync(test.info().outputPath(`step-${at}.png`), await driver.screenshot());
      }
    await user.expectNoErrors();
  } finally {
    await driver.close();
  }
}

/** @returns the URL of the installed file, under a name that needs escaping */
function copyOfFile(): string {
  const file = `${folder}/Übung #1, 100% (2).html`;
  copyFileSync(`${folder}/node_modules/kubarium/dist/kubarium.html`, file);
  return pathToFileURL(file).href;
}

/** Each path, and the one place where a landing takes it. */
const PATHS = [
  ["keeps a session", SESSION_STEPS, "the file in WebKit"],
  ["exports pictures, and plays a lesson and figures", TEACHING_STEPS, "the file in Chromium"],
  ["loads its workers and lazy parts", FILE_STEPS, "the file in Chromium"],
  ["opens the speaker's window", POPUP_STEPS, "the file in Chromium"],
] as const;

const SOURCES: Record<string, () => string> = { "the page": () => `${server.url}/`, "the file": copyOfFile };

for (const [path, steps, sample] of PATHS)
  for (const [source, address] of Object.entries(SOURCES))
    for (const [engine, start] of Object.entries(ENGINES)) {
      const place = `${source} in ${engine}`;
      // Only the file has a loader of its own.
      if (source === "the page" && (steps === FILE_STEPS || steps === POPUP_STEPS)) continue;
      test(`${place} ${path}`, soakUnless(place === sample), async ({ page }) =>
        walk(await start(page), address(), steps),
      );
    }
