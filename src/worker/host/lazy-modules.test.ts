import { describe, expect, it } from "vitest";
import type { PageRequest } from "../protocol/protocol";
import { LazyModuleLoader, mayNeedLazyModules } from "./lazy-modules";

const LINE: PageRequest = { t: "shell", session: "1", line: "ls", width: 80 };
const PLAY: PageRequest = { t: "play" };
const INSPECT: PageRequest = { t: "inspect", target: { kind: "host", host: "worker-1" } };

/** Mimics the worker's request handler, and records the requests that it handles. */
function createHarness() {
  let arrive = (_lost: readonly string[]): void => {};
  let asked = 0;
  const parts = new LazyModuleLoader(() => {
    asked++;
    return new Promise((resolve) => (arrive = resolve));
  });
  const done: string[] = [];
  const ask = (request: PageRequest): void => {
    const work = (): void => void done.push(request.t);
    if (parts.mustWait(request)) parts.whenLoaded(work, request.t === "inspect");
    else work();
  };
  return { parts, done, ask, asked: () => asked, arrive: (...lost: string[]) => arrive(lost) };
}

describe("a request that may need a lazy module", () => {
  it("waits for all modules, and queues later requests behind it", async () => {
    const { parts, done, ask, asked, arrive } = createHarness();
    ask(PLAY);
    for (const request of [LINE, PLAY, LINE]) ask(request);
    expect(done).toEqual(["play"]);
    arrive();
    await parts.fetch();
    ask(LINE);
    expect([done, asked(), parts.problem]).toEqual([
      ["play", "shell", "play", "shell", "shell"],
      1,
      undefined,
    ]);
  });

  it("does not block later requests if it is read-only", async () => {
    const { parts, done, ask, arrive } = createHarness();
    for (const request of [INSPECT, PLAY]) ask(request);
    expect(done).toEqual(["play"]);
    arrive();
    await parts.fetch();
    expect(done).toEqual(["play", "inspect"]);
  });

  it("gets an error that names the modules that failed to load", async () => {
    const { parts, arrive } = createHarness();
    const fetched = parts.fetch();
    arrive("images", "sites");
    await fetched;
    expect(parts.problem).toBe(
      "a part of the simulation could not be loaded (images, sites): reload the page",
    );
  });

  it.each<[PageRequest, boolean]>([
    [{ t: "command", command: { type: "power-off", host: "worker-1" } }, false],
    [{ t: "command", command: { type: "http", id: "a", request: { method: "GET", path: "/" } } }, true],
    [{ t: "undo" }, false],
    [{ t: "open", text: "" }, true],
  ])("%j", (request, may) => expect(mayNeedLazyModules(request)).toBe(may));
});
