/** Real clients reach the cluster in the tab: from `npm start`'s server over the bridge into the Worker and back. */
// Covers: cli
// Sweeps: cli/server
import { once } from "node:events";
import { request, type IncomingMessage } from "node:http";
import { json } from "node:stream/consumers";
import { expect } from "@playwright/test";
import { chooseFromMenu } from "./fixtures/menu";
import type { Page } from "@playwright/test";
import type { HistoryResponse } from "../src/app/worker/protocol/protocol";
import { startBridgeServer, type BridgeServer } from "./fixtures/bridge-server";
import { faults } from "./fixtures/faults";
import { hang } from "./fixtures/hang";
import { replayInNode } from "./fixtures/replay";
import { soakUnless } from "./fixtures/soak";
import { test } from "./fixtures/unpainted";

const MAPS = "/api/v1/namespaces/default/configmaps";

let server: BridgeServer;
test.describe.configure({ mode: "serial" });
test.beforeAll(async () => {
  server = await startBridgeServer();
});
test.afterAll(() => server.stop());

async function call(method: string, path: string, body?: unknown): Promise<{ status: number; body: any }> {
  const response = await fetch(server.api + path, {
    method,
    headers: { "content-type": "application/json" },
    ...(body === undefined ? {} : { body: JSON.stringify(body) }),
  });
  return { status: response.status, body: await response.json() };
}

const map = (name: string) => ({ apiVersion: "v1", kind: "ConfigMap", metadata: { name } });

/** Sends a request and waits for "100 Continue", which the server sends just before forwarding it to the tab. */
async function requestUntilAccepted(
  path: string,
): Promise<{ answer: Promise<{ status: number; body: any }> }> {
  const asked = request(server.api + path, { headers: { expect: "100-continue" } });
  const answer = once(asked, "response").then(async ([response]: IncomingMessage[]) => ({
    status: response!.statusCode!,
    body: await json(response!),
  }));
  const taken = once(asked, "continue");
  asked.end();
  await taken;
  return { answer };
}

/** Yields each watch event as its type and object name, then "end" when the stream closes. */
async function* follow(path: string): AsyncGenerator<string> {
  const response = await fetch(server.api + path);
  expect(response.status).toBe(200);
  let text = "";
  const decoder = new TextDecoder();
  for await (const chunk of response.body as unknown as AsyncIterable<Uint8Array>) {
    const lines = (text + decoder.decode(chunk, { stream: true })).split("\n");
    text = lines.pop() ?? "";
    for (const line of lines) {
      const { type, object } = JSON.parse(line) as { type: string; object: any };
      if (type !== "BOOKMARK") yield `${type} ${object.metadata.name}`;
    }
  }
  yield "end";
}

let opened = 0;

/** Opens a tab and waits until the server forwards requests to it: the previous test's tab may still be attached. */
async function openPage(page: Page): Promise<void> {
  await page.goto(await server.address());
  await page.evaluate(() => kubarium.ready);
  const name = `tab-${++opened}`;
  const request = { method: "POST", path: MAPS, body: map(name) } as const;
  await page.evaluate((r) => kubarium.run({ type: "http", id: "own", request: r }), request);
  await expect.poll(async () => (await call("GET", `${MAPS}/${name}`)).status).toBe(200);
}

test("responds with 503 and the URL to open while no tab is connected", async () => {
  const { status, body } = await call("GET", "/api/v1/pods");
  expect(status).toBe(503);
  expect(body.message).toMatch(/^no tab is open: open http:\/\/127\.0\.0\.1:\d+\/#key=\S+ in a browser$/);
});

test("authorizes all tabs of the browser that opened the keyed URL, and no other browser", async ({
  page,
  browser,
}) => {
  const address = await server.address();
  await page.goto(`${address.replace("/#", "/?lang=en#")}&at=5`);
  await page.evaluate(() => kubarium.ready);
  await expect.poll(async () => (await call("GET", "/api/v1/nodes")).status).toBe(200);
  expect(page.url()).toBe(`${server.url}/?lang=en#at=5`);
  await page.reload();
  await page.evaluate(() => kubarium.ready);
  await expect.poll(async () => (await call("POST", MAPS, map("reloaded"))).status).toBe(201);

  // The key is single-use. A second browser shows a kubectl button, which does not take the focus.
  const stranger = await browser.newPage();
  await stranger.goto(address);
  await stranger.evaluate(() => kubarium.ready);
  const plug = { name: "Use kubectl" };
  const panel = stranger.getByRole("dialog", { name: "Use kubectl" });
  await expect(stranger.getByRole("button", plug)).toBeVisible();
  await expect(panel).toBeHidden();
  await expect(stranger.getByRole("button", plug)).not.toHaveAttribute("data-marked");
  await stranger.getByRole("button", plug).click();
  await expect(panel.getByRole("button", { name: "Open the terminal" })).toBeFocused();
  await stranger.keyboard.press("Enter");
  await expect(stranger.locator(".xterm-helper-textarea")).toBeFocused();
  await stranger.getByRole("button", plug).click();
  await expect(panel).toContainText("Open the last address that npm start printed");
  const presenter = await browser.newPage();
  await presenter.goto(address.replace("/#", "/?present=1#"));
  const note = presenter.getByRole("dialog", { name: "Use kubectl" });
  await presenter.getByRole("button", plug).click();
  await expect(note).toContainText("Open the last address that npm start printed");
  await presenter.close();
  expect((await call("GET", `${MAPS}/reloaded`)).status).toBe(200);
  // The next key authorizes the page that is already open.
  await stranger.goto(await server.address());
  await expect(panel).toContainText("Connected.");
  await expect.poll(async () => (await call("GET", `${MAPS}/reloaded`)).status).toBe(404);
  await stranger.close();
});

test("serves the tab's cluster even while paused, and records a replayable session", async ({ page }) => {
  await openPage(page);
  await page.evaluate(() => kubarium.pause());
  const events = follow(`${MAPS}?watch=true`);
  /**
   * Returns the next event. Events may follow the response, and virtual time does not advance by itself between
   * requests.
   */
  const next = async (): Promise<string | undefined> => {
    let event: IteratorResult<string> | undefined;
    const coming = events.next().then((result) => (event = result));
    while (event === undefined) await page.evaluate(() => kubarium.runUntil(kubarium.scene().time + 1e5));
    return (await coming).value as string | undefined;
  };
  const until = async (wanted: string): Promise<void> => {
    for (;;) {
      const event = await next();
      if (event === undefined) throw new Error(`the watch ended before ${wanted}`);
      if (event === wanted) return;
    }
  };
  await until("ADDED kube-root-ca.crt");
  expect((await call("POST", MAPS, map("from-outside"))).status).toBe(201);
  await until("ADDED from-outside");
  expect((await call("POST", MAPS, map("from-outside"))).body.reason).toBe("AlreadyExists");
  expect((await call("DELETE", `${MAPS}/from-outside`)).status).toBe(200);
  await until("DELETED from-outside");

  const live: HistoryResponse = await page.evaluate(() => kubarium.history());
  expect(await replayInNode(live)).toBe(live.hash);

  // Undoing the deletion closes the watch and restores the object.
  await page.evaluate(() => kubarium.undo());
  await until("end");
  expect((await call("GET", `${MAPS}/from-outside`)).status).toBe(200);

  // Without its masters, the cluster fails as a real one does.
  for (const host of ["master-1", "master-2", "master-3"]) {
    await page.evaluate((h) => kubarium.run({ type: "power-off", host: h }), host);
  }
  const { status, body } = await call("GET", "/api/v1/nodes");
  expect([status, body.reason]).toEqual([503, "ServiceUnavailable"]);
  expect(body.message).toMatch(/10\.0\.0\.10:6443/);
});

test("forwards requests to the most recently opened tab, and ends open watches with the last", async ({
  page,
  context,
}) => {
  await openPage(page);
  await page.evaluate(() => kubarium.pause());
  expect((await call("POST", MAPS, map("in-the-first"))).status).toBe(201);
  const second = await context.newPage();
  await second.goto(server.url);
  await second.evaluate(() => kubarium.ready);
  await expect.poll(async () => (await call("GET", `${MAPS}/in-the-first`)).status).toBe(404);
  await second.close();
  await expect.poll(async () => (await call("GET", `${MAPS}/in-the-first`)).status).toBe(200);

  await page.evaluate(() => kubarium.resume());
  const events = follow(`${MAPS}?watch=true`);
  await events.next();
  await page.close();
  expect((await Array.fromAsync(events)).at(-1)).toBe("end");
  expect((await call("GET", "/api/v1/nodes")).body.message).toContain("no tab is open");
});

test("shows a lost connection, and reconnects after a server restart", async ({ page }) => {
  await openPage(page);
  expect((await call("POST", MAPS, map("before-the-restart"))).status).toBe(201);
  await chooseFromMenu(page, "cluster", "Connect kubectl");
  const panel = page.getByRole("dialog", { name: "Use kubectl" });
  await expect(panel).toContainText(server.command);
  const { port } = new URL(server.url);
  await server.stop();
  await expect(panel).toContainText("Is npm start still running?");
  server = await startBridgeServer(Number(port));
  // The restarted server has new keys. Opening its URL passes them to the tab, which keeps its cluster.
  await expect(panel).toContainText("Open the last address that npm start printed");
  await page.goto(await server.address());
  await expect(panel).toContainText(server.command);
  expect((await call("GET", `${MAPS}/before-the-restart`)).status).toBe(200);
});

test("ends pending requests when a hung simulation is stopped, and serves new ones", async ({ page }) => {
  await page.clock.install();
  await openPage(page);
  const events = follow(`${MAPS}?watch=true`);
  await events.next();
  await hang(page);
  const { answer } = await requestUntilAccepted(MAPS);
  await page.clock.runFor(12_000);
  await page.getByRole("button", { name: "Stop and start over" }).click();
  const { status, body } = await answer;
  expect([status, body.message]).toEqual([503, "the tab with the cluster was closed"]);
  let last: string | undefined;
  for await (const event of events) last = event;
  expect(last).toBe("end");
  await expect.poll(async () => (await call("GET", MAPS)).status).toBe(200);
});

for (const theme of ["dark", "light"]) {
  test(
    `shows the shell command for connecting kubectl, in the ${theme} theme`,
    soakUnless(theme === "dark"),
    async ({ page }) => {
      await page.goto((await server.address()).replace("/#", `/?theme=${theme}#`));
      await page.evaluate(() => kubarium.ready);
      await chooseFromMenu(page, "cluster", "Connect kubectl");
      const panel = page.getByRole("dialog", { name: "Use kubectl" });
      await expect(panel).toContainText("Connected.");
      await expect(panel).toContainText(server.command);
      expect(await faults(page, "[role=dialog]")).toEqual([]);
      await page.keyboard.press("Escape");
      await expect(panel).toBeHidden();
    },
  );
}

test("explains that kubectl cannot connect if the server has no bridge", async ({ page }) => {
  await page.goto("/");
  await page.evaluate(() => kubarium.ready);
  await page.keyboard.press("Control+k");
  await page.getByRole("combobox").fill("connect");
  await page.keyboard.press("Enter");
  await expect(page.getByRole("dialog", { name: "Use kubectl" })).toContainText("does not support kubectl");
});
