/** Runs a class over a real nats-server with the documented configuration. */
import { existsSync, mkdtempSync, rmSync } from "node:fs";
import { createServer, type Server } from "node:http";
import { tmpdir } from "node:os";
import path from "node:path";
import { setTimeout as sleep } from "node:timers/promises";
import { afterAll, afterEach, beforeAll, describe, expect, it, vi } from "vitest";
import { WebSocket } from "ws";
import { NATS_USERS, natsServerPath, startNats } from "../../../../.ci/nats.mjs";
import type { ClassEntry } from "../../../app/class/entry";
import { AppendRefusedError } from "../../../app/class/memory-log";
import type { Log } from "../../../app/class/log";
import { LEADER_TIMEOUT_MS } from "../../../app/class/nats-client";
import { NatsLogs } from "../../../app/class/nats-logs";
import { natsProblem, type NatsUser } from "../../../cli/server/class/nats-check";
import { serveClass, type RunningClass } from "../../../cli/server/class/serve";
import { LOG_PROTOCOL, NATS_PATH } from "../../../app/class/wire";
import { listen } from "../../../cli/server/listen";
import { assertDefined } from "../../../shared/assert";
import { CLASS_KEY_HEADER, type Role } from "../../../shared/contracts/class-offer";
import { freePort } from "../../../../.ci/free-port.mjs";

const [TEACHER, STUDENT] = [NATS_USERS.NATS_TEACHER, NATS_USERS.NATS_STUDENT].map((text) => {
  const [user = "", password = ""] = text.split(":");
  return { user, password };
}) as [NatsUser, NatsUser];

let folder: string;
let nats: Awaited<ReturnType<typeof startNats>>;
let classServer: RunningClass;
let bridge: Server;
let bridgeUrl: string;
const ROOMS = "test recordings large full behind one busy quiet away refused desk closed".split(" ");
const servers = new Map<string, RunningClass>();
const open: { close(): void }[] = [];
const sockets: WebSocket[] = [];
const natsSocket = (): WebSocket | undefined => sockets.findLast(({ url }) => url.endsWith(NATS_PATH));
/** Number of upcoming logins to send with a wrong password. */
let wrongLogins = 0;

class PageSocket extends WebSocket {
  constructor(url: string, protocols?: string[]) {
    super(url, protocols ?? [], { origin: new URL(url).origin.replace("ws", "http") });
    // Browsers do not require an error listener.
    this.on("error", () => {});
    sockets.push(this);
  }
}

describe.skipIf(natsServerPath() === undefined)("a class over NATS", () => {
  beforeAll(async () => {
    vi.stubGlobal("WebSocket", PageSocket);
    folder = mkdtempSync(path.join(tmpdir(), "kubarium-nats-"));
    nats = await startNats(folder, String(await freePort()));
    for (const room of ROOMS) servers.set(room, await serve(room));
    classServer = serverOf("test");
    // Stands in for the loopback server, which serves the teacher's page.
    bridge = createServer().on("upgrade", (request, socket, head) => {
      const token = request.headers["sec-websocket-protocol"]?.split(/, */)[1];
      [...servers.values()].find(({ offer }) => offer.token === token)?.admitTeacher(request, socket, head);
    });
    bridgeUrl = `http://127.0.0.1:${await listen(bridge, 0, "127.0.0.1")}`;
  });
  afterEach(() => {
    for (const one of open.splice(0)) one.close();
  });
  afterAll(async () => {
    // Closing must not wait for pages to disconnect.
    await new Promise<void>((resolve) => {
      logsOf(STUDENT).onConnected((isConnected) => isConnected && resolve());
    });
    await Promise.all([...servers.values()].map((server) => server.close()));
    bridge.close();
    open.pop()?.close();
    vi.unstubAllGlobals();
    await nats.stop();
    rmSync(folder, { recursive: true });
  });

  function serve(room: string): Promise<RunningClass> {
    const student = {
      user: STUDENT.user,
      get password() {
        if (wrongLogins === 0) return STUDENT.password;
        wrongLogins--;
        return "wrong";
      },
    };
    const of = { server: nats.address, room, isNamed: true, teacher: TEACHER, student };
    return serveClass({ dir: folder, host: "127.0.0.1", port: 0, nats: of, seed: "seed" });
  }
  const serverOf = (room: string): RunningClass => assertDefined(servers.get(room), room);
  const keyIn = (address: string): string => new URL(address).hash.slice("#key=".length);
  const opened = (origin: string, room: string, user: NatsUser, role: Role, token: string): NatsLogs => {
    const logs = new NatsLogs(origin, { room, inbox: `_INBOX.${user.user}.${room}` }, { role, token });
    open.push(logs);
    return logs;
  };
  const logsOf = (user: NatsUser, room = "test"): NatsLogs => {
    const { url, offer } = serverOf(room);
    return user === TEACHER
      ? opened(bridgeUrl, room, user, "teacher", offer.token)
      : opened(url, room, user, "student", keyIn(offer.address));
  };
  const BEGIN = { t: "begin" } as ClassEntry;
  const history = (kept: number): ClassEntry => ({ t: "history", kept, entries: [] });
  const stand = (speed: number): ClassEntry => ({ t: "stand", stand: { speed } }) as never;
  const receivedFrom = <Entry>(log: Log<Entry>): string[] => {
    const received: string[] = [];
    log.read(0, (entry) => received.push(JSON.stringify(entry)));
    return received;
  };

  it("delivers entries in order, and a compacted log to late joiners", async () => {
    const early = receivedFrom(logsOf(STUDENT).class);
    const stage = logsOf(TEACHER);
    let last = await stage.class.append(BEGIN);
    await expect.poll(() => early).toHaveLength(1);
    for (let i = 0; i < 20; i++) last = await stage.class.append(history(i), last);
    for (const speed of [1, 2, 3]) {
      last = await stage.class.append(stand(speed), last);
      // The next one replaces this entry, which a slow device would then never get.
      await expect.poll(() => early).toHaveLength(21 + speed);
    }
    const late = receivedFrom(logsOf(STUDENT).class);
    await expect.poll(() => late).toEqual([...early.slice(0, 21), early[23]]);
    await stage.class.append(BEGIN);
    await expect.poll(() => late).toHaveLength(23);
    const later = receivedFrom(logsOf(STUDENT).class);
    await expect.poll(() => later).toEqual(['{"t":"begin"}']);
  });

  it("sends a recording once to each device, also to one that joins at a later visit", async () => {
    const part = { t: "recording", id: "abc", index: 0, data: "packed" } as const;
    const early = receivedFrom(logsOf(STUDENT, "recordings").class);
    const { class: log } = logsOf(TEACHER, "recordings");
    const visit = async (): Promise<number> =>
      log.append(stand(0), await log.append(part, await log.append(BEGIN)));
    const entries = [BEGIN, part, stand(0)].map((entry) => JSON.stringify(entry));
    await visit();
    await expect.poll(() => early).toEqual(entries);
    await visit();
    await expect.poll(() => early.slice(3)).toEqual([entries[0], entries[2]]);
    const late = receivedFrom(logsOf(STUDENT, "recordings").class);
    await expect.poll(() => late).toEqual(entries);
  });

  /** Calls JetStream's API as the teacher, past the class server. */
  const callApi = (subject: string, request: object = {}): Promise<unknown> =>
    new Promise((resolve, reject) => {
      const socket = new WebSocket(nats.address).on("error", reject);
      open.push(socket);
      const login = JSON.stringify({ user: TEACHER.user, pass: TEACHER.password, verbose: false });
      const [body, inbox] = [JSON.stringify(request), crypto.randomUUID()];
      const call = `SUB ${inbox} 1\r\nPUB $JS.API.${subject} ${inbox} ${body.length}\r\n${body}\r\n`;
      socket.once("message", () => socket.send(`CONNECT ${login}\r\n${call}`));
      let received = "";
      socket.on("message", (data: Buffer) => {
        const response = /^MSG .*\r\n(.*)\r\n/m.exec((received += data.toString()))?.[1];
        if (response) resolve(JSON.parse(response));
      });
    });

  it("lifts the default limit of consumers, and keeps a recording's for only seconds", async () => {
    const { class: log } = logsOf(TEACHER, "large");
    await log.append({ t: "recording", id: "abc", index: 0, data: "packed" }, await log.append(BEGIN));
    const received = receivedFrom(logsOf(STUDENT, "large").class);
    await expect.poll(() => received).toHaveLength(2);
    for (const name of ["kubarium-large", "kubarium_recordings-large"])
      expect(await callApi(`STREAM.INFO.${name}`)).toMatchObject({ config: { max_consumers: 100_000 } });
    expect(await callApi("CONSUMER.LIST.kubarium_recordings-large")).toMatchObject({
      consumers: [{ config: { inactive_threshold: 10e9 } }],
    });
  });

  it("uses existing streams with another configuration, and logs that NATS refuses a consumer", async () => {
    const warn = vi.spyOn(console, "warn").mockReturnValue();
    open.push({ close: () => warn.mockRestore() });
    await callApi("STREAM.CREATE.kubarium-full", {
      name: "kubarium-full",
      subjects: ["kubarium.full.class.*"],
      allow_rollup_hdrs: true,
    });
    const name = "kubarium_recordings-full";
    await callApi(`STREAM.CREATE.${name}`, {
      name,
      subjects: ["kubarium.full.recording.>"],
      max_consumers: 1,
    });
    await callApi(`CONSUMER.CREATE.${name}`, {
      stream_name: name,
      config: { ack_policy: "none", inactive_threshold: 60e9 },
    });
    const { class: log } = logsOf(TEACHER, "full");
    const part = { t: "recording", id: "abc", index: 0, data: "packed" } as const;
    await log.append(stand(0), await log.append(part, await log.append(BEGIN)));
    const received = receivedFrom(logsOf(STUDENT, "full").class);
    await expect.poll(() => received).toEqual([BEGIN, stand(0)].map((entry) => JSON.stringify(entry)));
    expect(warn).toHaveBeenCalledWith(expect.any(String), expect.objectContaining({ code: 10_026 }));
  });

  it("loses nothing for a lagging device when an entry is replaced", async () => {
    const stage = logsOf(TEACHER, "behind");
    let last = await stage.class.append(BEGIN);
    const received = receivedFrom(logsOf(STUDENT, "behind").class);
    await expect.poll(() => received).toHaveLength(1);
    const socket = natsSocket();
    socket?.pause();
    // More entries than the reader has requested.
    const entries = Array.from({ length: 250 }, (_, i) => history(i));
    for (const entry of [...entries, stand(1), stand(2)]) last = await stage.class.append(entry, last);
    socket?.resume();
    await expect.poll(() => received.at(-1)).toBe(JSON.stringify(stand(2)));
    expect(received).toEqual([BEGIN, ...entries, stand(2)].map((entry) => JSON.stringify(entry)));
  });

  it("rejects appends from a second teacher while the first one leads", async () => {
    const [first, second] = [logsOf(TEACHER, "one"), logsOf(TEACHER, "one")];
    const last = await first.class.append(BEGIN);
    await expect(second.class.append(BEGIN)).rejects.toThrow(AppendRefusedError);
    await expect(second.class.append(history(0), last - 1)).rejects.toThrow(AppendRefusedError);
    expect(await first.class.append(history(0), last)).toBe(last + 1);
    first.close();
    await expect.poll(() => second.class.append(BEGIN)).toBe(last + 2);
  });

  it("keeps a busy teacher as leader, but not one who disconnects", async () => {
    const first = logsOf(TEACHER, "busy");
    const last = await first.class.append(BEGIN);
    const socket = natsSocket();
    const second = logsOf(TEACHER, "busy");
    const beginWhileBusy = async (then: () => void): Promise<unknown> => {
      socket?.pause();
      const asked = second.class.append(BEGIN).catch((error: unknown) => error);
      await sleep(2500);
      then();
      return asked;
    };
    expect(await beginWhileBusy(() => socket?.resume())).toBeInstanceOf(AppendRefusedError);
    expect(await first.class.append(history(0), last)).toBe(last + 1);
    const began = performance.now();
    const leave = (): void => {
      socket?.terminate();
      first.close();
    };
    expect(await beginWhileBusy(leave)).toBe(last + 2);
    // Takeover does not wait for the request to the departed teacher to time out.
    expect(performance.now() - began).toBeLessThan(LEADER_TIMEOUT_MS);
  });

  it("delivers answers to the teacher, and denies students everything else", async () => {
    const stage = logsOf(TEACHER, "quiet");
    const last = await stage.class.append(BEGIN);
    const received = receivedFrom(stage.students);
    const student = logsOf(STUDENT, "quiet");
    const others = receivedFrom(student.students);
    // A forbidden append gets no response. If it were accepted, the teacher's next append would fail.
    void student.class.append(history(0), last).catch(() => undefined);
    const entry = { who: "device-a", alone: true };
    const repeat = async (): Promise<string[]> => {
      await student.students.append(entry);
      return received;
    };
    await expect.poll(repeat, { interval: 300 }).toContain(JSON.stringify(entry));
    expect(await stage.class.append(history(1), last)).toBe(last + 1);
    expect(others).toEqual([]);
  });

  it("lets a console read the class and send commands, and write nothing else", async () => {
    const stage = logsOf(TEACHER, "desk");
    const last = await stage.class.append(BEGIN);
    const [votes, commands] = [receivedFrom(stage.students), receivedFrom(stage.desk)];
    const { url, offer } = serverOf("desk");
    const phone = opened(url, "desk", STUDENT, "console", keyIn(offer.console));
    void phone.class.append(history(0), last).catch(() => undefined);
    await phone.students.append({ who: "device-a", alone: true });
    await phone.desk.append({ t: "do", deed: "hand-over" });
    // NATS handles a connection's messages in order, so the writes above precede this read.
    const received = receivedFrom(phone.class);
    await expect.poll(() => received).toEqual([JSON.stringify(BEGIN)]);
    await expect.poll(() => phone.desk.append({ t: "do", deed: "pause" })).toBeGreaterThan(0);
    expect(await stage.class.append(history(1), last)).toBe(last + 1);
    await expect.poll(() => commands).toEqual(['{"t":"do","deed":"pause"}']);
    expect(votes).toEqual([]);
  });

  it("gives nothing without the room's key, no other room with it, and no password", async () => {
    await logsOf(TEACHER, "closed").class.append(BEGIN);
    const { url, offer } = serverOf("closed");
    const otherKey = keyIn(classServer.offer.address);
    for (const origin of [url, classServer.url])
      for (const keys of [[], [offer.token], [origin === url ? otherKey : keyIn(offer.address)]]) {
        const socket = new PageSocket(origin.replace("http", "ws") + NATS_PATH, [LOG_PROTOCOL, ...keys]);
        expect(
          await new Promise((resolve) => socket.on("error", ({ message }) => resolve(message))),
        ).toContain("403");
      }
    const stranger = new NatsLogs(
      classServer.url,
      { room: "closed", inbox: "_INBOX.student.test" },
      { role: "student", token: otherKey },
    );
    open.push(stranger);
    const [leaked, received] = [receivedFrom(stranger.class), receivedFrom(logsOf(STUDENT, "closed").class)];
    await expect.poll(() => received).toHaveLength(1);
    await sleep(300);
    expect(leaked).toEqual([]);
    const response = await fetch(`${url}/class`, { headers: { [CLASS_KEY_HEADER]: keyIn(offer.console) } });
    expect([response.status, (await response.text()) + JSON.stringify(offer)]).toEqual([
      200,
      expect.not.stringContaining("change-me"),
    ]);
  });

  it("has one key on all servers of a room", async () => {
    const second = await serve("test");
    await second.close();
    expect([keyIn(second.offer.address), second.offer.code]).toEqual([
      keyIn(classServer.offer.address),
      classServer.offer.code,
    ]);
  });

  it("resumes after a NATS server restart", async () => {
    const received = receivedFrom(logsOf(STUDENT, "away").class);
    const stage = logsOf(TEACHER, "away");
    let last = await stage.class.append(BEGIN);
    await expect.poll(() => received).toHaveLength(1);
    await nats.stop();
    const waits = stage.class.append(history(0), last);
    nats = await startNats(folder, new URL(nats.address).port);
    last = await waits;
    await stage.class.append(history(1), last);
    await expect.poll(() => received).toHaveLength(3);
  });

  it("reconnects after several rejected logins", async () => {
    const states: boolean[] = [];
    logsOf(STUDENT, "refused").onConnected((connected) => states.push(connected));
    await expect.poll(() => states).toEqual([false, true]);
    // Use the minimum retry delay.
    const random = vi.spyOn(Math, "random").mockReturnValue(0);
    open.push({ close: () => random.mockRestore() });
    wrongLogins = 3;
    natsSocket()?.terminate();
    await expect.poll(() => states).toEqual([false, true, false, true]);
    expect(wrongLogins).toBe(0);
  });

  it("reports NATS server problems before the class starts", async () => {
    expect(await natsProblem(nats.address, TEACHER)).toBeUndefined();
    expect(await natsProblem(nats.address, { user: "teacher", password: "x" })).toContain(
      "rejected the credentials of user teacher",
    );
    expect(await natsProblem(classServer.url.replace("http", "ws"), TEACHER)).toContain(
      "cannot connect to the NATS WebSocket",
    );
    expect(existsSync(path.join(folder, "class-data"))).toBe(true);
  });
});
