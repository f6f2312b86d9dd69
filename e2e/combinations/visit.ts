/** Gives a test a page for a state: the reused tab, or one of its own. */
import type { Page } from "@playwright/test";
import { startBridgeServer } from "../fixtures/bridge-server";
import { loadPage } from "../fixtures/page";
import { test as base } from "../fixtures/tab";
import type { Visit } from "./states";

interface Needs {
  readonly needsOwnTab?: boolean | undefined;
  readonly needsBridge?: boolean | undefined;
}

export const test = base.extend<{ visit: (needs: Needs) => Promise<Visit & { kubeconfig: string }> }>({
  visit: async ({ page: tab, browser }, play) => {
    const cleanUps: (() => Promise<unknown>)[] = [];
    const defer: Visit["defer"] = (cleanUp) => void cleanUps.unshift(cleanUp);
    async function newTab(): Promise<Page> {
      const context = await browser.newContext();
      defer(() => context.close());
      return context.newPage();
    }
    await play(async ({ needsOwnTab, needsBridge }) => {
      const server = needsBridge ? await startBridgeServer() : undefined;
      if (server) defer(() => server.stop());
      const page = (needsOwnTab ?? needsBridge) ? await newTab() : tab;
      const open = async (query = ""): Promise<void> => {
        await loadPage(page, server ? (await server.address()).replace("/#", `/?${query}#`) : `/?${query}`);
      };
      return { page, open, defer, kubeconfig: server?.command.split("=")[1] ?? "" };
    });
    for (const cleanUp of cleanUps) await cleanUp();
  },
});
