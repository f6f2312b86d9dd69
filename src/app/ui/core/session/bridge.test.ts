import { afterEach, expect, it, vi } from "vitest";
import { joinBridge, takeKey, takeTwin } from "./bridge";
import { sendToWorker } from "./worker-connection";

vi.mock("./worker-connection", () => ({ sendToWorker: vi.fn() }));

afterEach(() => vi.unstubAllGlobals());

/** @returns the paths that later replace this one */
function visit(path: string): readonly string[] {
  const location = new URL(path, "http://127.0.0.1:1");
  const replaced: string[] = [];
  vi.stubGlobal("location", location);
  vi.stubGlobal("history", {
    state: null,
    replaceState(_state: unknown, _title: string, to: URL) {
      location.href = to.href;
      replaced.push(to.pathname + to.search + to.hash);
    },
  });
  return replaced;
}

it.each([
  ["", undefined, undefined],
  ["#s=1.abc&at=5", undefined, undefined],
  ["#key=K-_1", "K-_1", "/x/?lang=de"],
  ["#key=K&s=1.abc&on=pod:a%2Fb", "K", "/x/?lang=de#s=1.abc&on=pod:a%2Fb"],
  ["#s=1.abc&key=K", "K", "/x/?lang=de#s=1.abc"],
])("removes the key from %j and keeps the rest", (hash, key, left) => {
  const replaced = visit(`/x/?lang=de${hash}`);
  expect(takeKey()).toBe(key);
  expect(replaced).toEqual(left === undefined ? [] : [left]);
});

it("uses the offer for a new key when it cannot be stored", async () => {
  const sent: unknown[] = [];
  const offer = { token: "new", proof: "p", commands: { sh: "", powershell: "" } };
  vi.mocked(sendToWorker).mockImplementation((request) => (sent.push(request), Promise.resolve() as never));
  visit("/#key=K");
  vi.stubGlobal("document", { querySelector: () => ({}) });
  vi.stubGlobal("fetch", () => Promise.resolve(Response.json(offer)));
  vi.stubGlobal("localStorage", {
    getItem: () => JSON.stringify({ ...offer, token: "old" }),
    setItem() {
      throw new Error("QuotaExceededError");
    },
  });
  await joinBridge();
  expect(sent).toEqual([{ t: "bridge", origin: "http://127.0.0.1:1", offer }]);
});

it("redeems a URL secret only once, and reuses the result", async () => {
  const kept = new Map<string, string>();
  const offer = { token: "t", proof: "p", commands: { sh: "", powershell: "" } };
  const fetched = vi.fn((path: string) =>
    Promise.resolve(path === "/twin" ? new Response("{}") : Response.json(offer)),
  );
  vi.mocked(sendToWorker).mockClear();
  vi.stubGlobal("fetch", fetched);
  vi.stubGlobal("document", { querySelector: () => ({}) });
  vi.stubGlobal("localStorage", {
    getItem: (key: string) => kept.get(key) ?? null,
    setItem: (key: string, value: string) => kept.set(key, value),
  });
  const twins: unknown[] = [];
  for (let i = 0; i < 2; i++) {
    visit("/#key=K&twin=T");
    await joinBridge();
    twins.push(await takeTwin());
  }
  expect(fetched.mock.calls.map(([path]) => path)).toEqual(["/bridge", "/twin"]);
  expect(twins).toEqual(["{}", undefined]);
  expect(vi.mocked(sendToWorker)).toHaveBeenCalledTimes(2);
  expect(vi.mocked(sendToWorker)).toHaveBeenLastCalledWith({
    t: "bridge",
    origin: "http://127.0.0.1:1",
    offer,
  });
});
