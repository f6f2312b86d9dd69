/** The columns of the matrix. Each action has one assertion of its visible result, and closes what it has opened. */
import { execFile } from "node:child_process";
import { promisify } from "node:util";
import { expect, type Page } from "@playwright/test";
import { clientPath } from "../../.ci/clients.mjs";
import { runFor } from "../fixtures/page";
import {
  clickInBar,
  closeTerminal,
  enterLine,
  expectPrompt,
  expectTwoEchoes,
  openTerminal,
  pressShortcut,
  search,
  terminalRow,
} from "./controls";

export interface Action {
  /** The page comes from the program's server, whose kubeconfig `perform` receives. */
  readonly needsBridge?: true;
  readonly perform: (page: Page, kubeconfig: string) => Promise<unknown>;
}

const desired = (page: Page): Promise<number> =>
  page.evaluate(() => window.kubarium.scene().workloads["Deployment/default/web"]?.want ?? 0);

const isFigure = (page: Page): boolean => new URL(page.url()).searchParams.has("figure");

const choose = (page: Page, label: string): Promise<void> =>
  isFigure(page) ? page.getByRole("button", { name: label }).click() : search(page, label);

async function scaleUp(page: Page): Promise<number> {
  const before = await desired(page);
  await (isFigure(page) ? choose(page, "Scale up") : pressShortcut(page, "+"));
  await expect.poll(() => desired(page)).toBe(before + 1);
  return before;
}

async function inTerminal(page: Page, work: () => Promise<void>): Promise<void> {
  await openTerminal(page);
  await work();
  await expectPrompt(page);
  await closeTerminal(page);
}

async function inInspector(page: Page, tab: string, text: RegExp): Promise<void> {
  await search(page, "web", /^web\s*Deployment$/);
  const inspector = page.locator("[data-inspector]");
  await inspector.getByRole("tab", { name: tab }).click();
  await expect(inspector.getByRole("tabpanel")).toContainText(text);
  await inspector.getByRole("button", { name: "Close" }).click();
}

const CONFIG_MAP = "apiVersion: v1\nkind: ConfigMap\nmetadata:\n  name: dropped\n";

export const ACTIONS = {
  scale: { perform: scaleUp },
  "power a worker off and on": {
    async perform(page) {
      const isPowered = (): Promise<unknown> =>
        page.evaluate(() => window.kubarium.scene().hosts["worker-2"]?.powered);
      await choose(page, "Power off worker-2");
      await expect.poll(isPowered).toBe(false);
      await choose(page, "Power on worker-2");
      await expect.poll(isPowered).toBe(true);
    },
  },
  "stop the scheduler, then scale at once": {
    async perform(page) {
      const masters = await page.evaluate(() =>
        Object.keys(window.kubarium.scene().hosts).filter((id) => id.startsWith("master-")),
      );
      for (const master of masters) await choose(page, `Stop kube-scheduler on ${master}`);
      await scaleUp(page);
      await runFor(page, 3);
      const nodes = await page.evaluate(() =>
        Object.values(window.kubarium.scene().pods).map(({ node }) => node),
      );
      expect(nodes).toContain("");
    },
  },
  "type two commands": { perform: (page) => inTerminal(page, () => expectTwoEchoes(page)) },
  "interrupt kubectl get -w": {
    perform: (page) =>
      inTerminal(page, async () => {
        await enterLine(page, "kubectl get deployment -w");
        await expect(terminalRow(page, /^web\s+\d\/\d/).first()).toBeVisible();
        await page.keyboard.press("Control+c");
      }),
  },
  "kubectl edit": {
    perform: (page) =>
      inTerminal(page, async () => {
        await enterLine(page, "kubectl edit deployment web");
        const editor = page.getByRole("region", { name: /^Editor: / });
        await editor
          .locator(".cm-line", { hasText: /^ {2}labels:$/ })
          .first()
          .click();
        await page.keyboard.press("End");
        await page.keyboard.insertText("\n    edited: by-hand");
        await page.keyboard.press("Control+s");
        await expect(terminalRow(page, "deployment.apps/web edited")).toBeVisible();
      }),
  },
  "apply a form": {
    async perform(page) {
      await search(page, "Add an object…");
      await page.locator("[data-add=ConfigMap]").click();
      await page.locator("[data-action=apply]").click();
      await expect(page.locator("[data-toast]", { hasText: "configmap/settings created" })).toBeVisible();
    },
  },
  "apply an edit in Files": {
    async perform(page) {
      await search(page, "Files", /^Files/);
      await page.locator("[data-files-panel] .cm-line", { hasText: "replicas:" }).click();
      for (const key of ["End", "Backspace", "7", "Control+Enter"]) await page.keyboard.press(key);
      await expect.poll(() => desired(page)).toBe(7);
      await page.getByRole("button", { name: "Close Files" }).click();
    },
  },
  "drop a manifest": {
    async perform(page) {
      await page.evaluate((text) => {
        const dataTransfer = new DataTransfer();
        dataTransfer.items.add(new File([text], "dropped.yaml"));
        for (const type of ["dragenter", "dragover", "drop"])
          document.body.dispatchEvent(new DragEvent(type, { dataTransfer, bubbles: true, cancelable: true }));
      }, CONFIG_MAP);
      await expect(terminalRow(page, "configmap/dropped created")).toBeVisible();
      await inTerminal(page, () => Promise.resolve());
    },
  },
  "read an object's YAML": { perform: (page) => inInspector(page, "YAML", /replicas: \d/) },
  "ask Why": { perform: (page) => inInspector(page, "Why", /\bweb\b/) },
  "send a request": {
    async perform(page) {
      await search(page, "Send a request");
      await expect(page.locator(".tour[data-hop=load-balancer]")).toBeAttached();
      await expect(page.locator("[data-leg]").first()).toBeAttached();
      await page.keyboard.press("Escape");
    },
  },
  Undo: {
    async perform(page) {
      const before = await scaleUp(page);
      await clickInBar(page, "[data-control=undo]");
      await expect.poll(() => desired(page)).toBe(before);
    },
  },
  "switch the view": {
    async perform(page) {
      await pressShortcut(page, "o");
      await expect(page.locator("#stage")).toHaveAttribute("data-view", "objects");
      await expect(
        page.locator('#stage [data-entity="workload:Deployment/default/web"]').first(),
      ).toBeVisible();
    },
  },
  "switch the language": {
    async perform(page) {
      await pressShortcut(page, "?");
      await page.locator("[data-language=de]").click();
      await expect(page.locator("[data-control=play]")).toHaveAttribute(
        "aria-label",
        /^(?:Abspielen|Anhalten)/,
      );
      await expect(page.locator("html")).toHaveAttribute("lang", "de");
      // The dialog was just mounted again, and listens for Escape only some renders later.
      await expect(async () => {
        await page.getByRole("dialog").press("Escape");
        await expect(page.getByRole("dialog")).toHaveCount(0, { timeout: 5000 });
      }).toPass();
    },
  },
  "keep and present": {
    async perform(page) {
      await pressShortcut(page, "a");
      await page.locator("[data-toast]", { hasText: "Kept as" }).waitFor();
      await search(page, "Present the deck");
      await expect(page.locator("[data-slide] [data-moment]")).toContainText("1 of 1");
      await expect(page.locator("[data-slide-caption]")).toBeAttached();
      await clickInBar(page, "[data-moment] button:has-text('Exit')");
      await expect(page.locator("[data-slide] [data-moment]", { hasText: "1 of 1" })).toHaveCount(0);
    },
  },
  export: {
    async perform(page) {
      await search(page, "Export…");
      await expect(page.locator("[data-export] img").first()).toBeVisible();
      await page.keyboard.press("Escape");
      await expect(page.locator("[data-export]")).toHaveCount(0);
    },
  },
  "read with real kubectl": {
    needsBridge: true,
    async perform(page, kubeconfig) {
      const args = ["--kubeconfig", kubeconfig, "get", "deployment/web", "-o", "jsonpath={.spec.replicas}"];
      const read = async (): Promise<number> =>
        Number((await promisify(execFile)(clientPath("1.36", "kubectl"), args)).stdout);
      const replicas = await desired(page);
      // The tab connects to the server in the background.
      await expect(async () => expect(await read()).toBe(replicas)).toPass({ timeout: 30_000 });
    },
  },
} satisfies Record<string, Action>;

export type ActionName = keyof typeof ACTIONS;
