import { expect, it, vi } from "vitest";
import type { LeaderState, PageRequest, PositionResponse } from "../protocol/protocol";
import { queryKey, type SlideRecording } from "../protocol/slide-recording";
import { RewoundError, SeekCancelledError, type ClientHandlers, type ClusterClient } from "./client";
import { RecordedSession, type RunSource } from "./recorded-session";

const position: PositionResponse = {
  time: 9,
  hash: "abc",
  playing: false,
  speed: 0,
  beat: null,
  engine: "e",
};
const snapshotOf = (name: string): any => ({ t: "snapshot", scene: name, clock: { done: 0 } });
const MASTERS = { t: "masters", at: 5 } as const;
const POWER_OFF = { t: "command", command: { type: "power-off", host: "worker-1" } } as const;
const OPEN = { t: "open", text: "session" } as const;
const lead: LeaderState = { config: {} as never, engine: "e", entries: [], stand: position };

const recording: SlideRecording = {
  messages: [snapshotOf("recorded")],
  position,
  responses: new Map([[queryKey(MASTERS), '"recorded"']]),
};

function connect(source: RunSource = { load: async () => OPEN }, hash = position.hash) {
  const [sent, shown, onMismatch] = [
    [] as PageRequest[],
    [] as unknown[],
    vi.fn((show: () => void) => show()),
  ];
  const worker = {
    handlers: undefined as ClientHandlers | undefined,
    finish: (_error?: Error): void => undefined,
  };
  const start = (handlers: ClientHandlers): ClusterClient => {
    worker.handlers = handlers;
    const send = async (request: PageRequest): Promise<any> => {
      sent.push(request);
      if (request.t === "stand") return { ...position, hash };
      if (request.t !== "open" && request.t !== "follow") return "live";
      await new Promise<void>(
        (resolve, reject) => (worker.finish = (error) => (error ? reject(error) : resolve())),
      );
      return handlers.snapshot(snapshotOf("live"));
    };
    return { send, close: vi.fn() };
  };
  const page = {
    snapshot: ({ scene }: any) => shown.push(scene),
    seeking: vi.fn(),
    history: vi.fn(),
    clientWaiting: vi.fn(),
  };
  const session = new RecordedSession(recording, source, { onMismatch });
  session.connect(page as never, start);
  session.show();
  const opened = async (error?: Error): Promise<void> => {
    await new Promise((resolve) => setTimeout(resolve));
    await expect.poll(() => sent.some(({ t }) => t === "open" || t === "follow")).toBe(true);
    worker.finish(error);
    await new Promise((resolve) => setTimeout(resolve));
  };
  return { session, sent, shown, worker, opened, onMismatch, types: () => sent.map(({ t }) => t) };
}

it("answers recorded queries and takes settings without a worker", async () => {
  const { session, worker } = connect();
  await session.send({ t: "pause", untilAction: true });
  expect([await session.send({ at: 5, t: "masters" }), await session.send({ t: "stand" })]).toEqual([
    "recorded",
    position,
  ]);
  expect(worker.handlers).toBeUndefined();
});

it("sends the settings, and then each request since an action in order, and keeps the picture", async () => {
  const { session, types, shown, opened } = connect();
  void session.send({ t: "pause" });
  const replies = [
    session.send(POWER_OFF),
    session.send(MASTERS),
    session.send({ t: "pause" }),
    session.send({ t: "play" }),
  ];
  await opened();
  expect(await Promise.all(replies)).toEqual(["live", "live", "live", "live"]);
  expect(types().slice(1)).toEqual([
    "open",
    "stand",
    "pause",
    "override",
    "command",
    "masters",
    "pause",
    "play",
  ]);
  expect(shown).toEqual(["recorded"]);
});

it("shows the live cluster if its hash differs, and answers nothing more from the recording", async () => {
  const { session, shown, opened, onMismatch } = connect(undefined, "other");
  session.openCluster();
  await opened();
  expect([shown, onMismatch.mock.calls.length, await session.send(MASTERS)]).toEqual([
    ["recorded", "live"],
    1,
    "live",
  ]);
});

it("opens the cluster for a query that is not recorded, unless it is abandoned", async () => {
  const { session, worker, opened } = connect();
  const controller = new AbortController();
  const abandoned = session.send({ t: "masters", at: 6 }, controller.signal);
  controller.abort();
  await expect(abandoned).rejects.toThrow(RewoundError);
  expect(worker.handlers).toBeUndefined();
  const needed = session.send({ t: "masters", at: 6 }, new AbortController().signal);
  await opened();
  expect([await needed, await session.send(MASTERS)]).toEqual(["live", "recorded"]);
});

it("holds a real client until the cluster is open, and then leaves the recording", async () => {
  const { session, sent, worker, opened } = connect();
  await session.send({ t: "focus" });
  expect(sent).toEqual([{ t: "override", override: { holdsClients: true } }, { t: "focus" }]);
  worker.handlers?.clientWaiting();
  await opened();
  expect(sent.at(-1)).toEqual({ t: "override", override: {} });
  worker.handlers?.history({ t: "history", branch: 2, kept: 0, entries: [] });
  expect(await session.send(MASTERS)).toBe("live");
});

it("rejects an action if the opening fails or is cancelled, and opens for the next one", async () => {
  const { session, opened, types } = connect();
  const failed = session.send(POWER_OFF).catch(String);
  await opened(new Error("a part is missing"));
  expect(await failed).toContain("a part is missing");
  const cancelled = session.send(POWER_OFF).catch((error) => error);
  await session.send({ t: "cancel-seek" });
  expect(await cancelled).toBeInstanceOf(SeekCancelledError);
  const last = session.send({ t: "play" });
  await opened();
  expect([await last, types().includes("command")]).toEqual(["live", false]);
});

it("follows a leader's steps without a worker, and its new run by one replay", async () => {
  const { session, sent, worker, opened, shown } = connect({ lead }, "new");
  await session.send({ t: "led", kept: 0, entries: [], stand: position });
  expect(worker.handlers).toBeUndefined();
  const [entries, stand] = [[{ at: 5, command: POWER_OFF.command }], { ...position, time: 6, hash: "new" }];
  const updated = session.send({ t: "led", kept: 0, entries, stand });
  await opened();
  await updated;
  expect(sent[1]).toMatchObject({ t: "follow", lead: { entries, stand } });
  expect(sent.filter(({ t }) => t === "led")).toEqual([{ t: "led", kept: 1, entries: [], stand }]);
  expect(shown).toEqual(["recorded", "live"]);
});

it("opens another session without its own cluster, and goes on if that is rejected", async () => {
  const load = vi.fn(() => new Promise<never>(() => undefined));
  const { session, opened, shown } = connect({ load });
  const rejected = session.send({ t: "open", text: "damaged" }).catch(String);
  await opened(new Error("damaged"));
  expect([await rejected, await session.send(MASTERS), load.mock.calls]).toEqual([
    "Error: damaged",
    "recorded",
    [],
  ]);
  const action = session.send(POWER_OFF).catch((error) => error);
  const other = session.send({ t: "open", text: "other" });
  await opened();
  await other;
  expect([await action, shown]).toEqual([expect.any(RewoundError), ["recorded", "live"]]);
});

it("keeps the settings behind a cancelled action", async () => {
  const { session, opened, types } = connect();
  session.send(POWER_OFF).catch(() => undefined);
  const setting = session.send({ t: "system-pods", on: true });
  await session.send({ t: "cancel-seek" });
  await setting;
  await opened();
  expect(types().slice(3)).toEqual(["system-pods", "override"]);
});
