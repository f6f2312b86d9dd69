/**
 * Consul: agents discover each other, detect failures and departures, and have a leader while a quorum of servers is
 * up.
 */
import { json, deferredResponse, plain } from "../kit/responses";
import { formatTime, pods as PODS } from "../kit/api";
import { alpine, type Entry } from "../kit/entry";
import { flagOf } from "../kit/flags";
import { SECOND, type Task } from "../kit/kernel";
import { podClient } from "../kit/pod-client";
import {
  MIB,
  namesOf,
  versionOf,
  type ProgramResponse,
  type ProgramRequest,
  type Call,
  type Executable,
} from "../kit/runtime";
import { compareText, isRecord, listIn, readJson } from "../kit/shared";
import { fetchUrl, inColumns, resolve } from "../kit/shell";
import { standIn, UNKNOWN } from "../kit/stand-in";

const PORT = 8500;
const GOSSIP = 8301;
const ROUND = 3 * SECOND;

interface Member {
  readonly Name: string;
  readonly Addr: string;
  readonly Status: "alive" | "failed" | "left";
  readonly Type: "server" | "client";
  readonly Build: string;
}

const isMember = (one: unknown): one is Member =>
  isRecord(one) && ["Name", "Addr", "Status", "Type", "Build"].every((key) => typeof one[key] === "string");
const membersIn = (said: unknown): readonly Member[] => listIn(said).filter(isMember);

class Agent {
  readonly #call: Call;
  #self: Member;
  readonly #others = new Map<string, Member>();
  /** True once the expected number of servers has been seen. */
  #hasBegun = false;

  constructor(call: Call) {
    this.#call = call;
    const { words, process, context } = call;
    this.#self = {
      Name: flagOf(words, "node") ?? context.sandbox.name,
      Addr: process.ip,
      Status: "alive",
      // An agent that is configured through files is assumed to be a server.
      Type: words.includes("-server") || this.#joins().length === 0 ? "server" : "client",
      Build: versionOf(context, "1.22.0"),
    };
  }

  #joins(): readonly string[] {
    const { words } = this.#call;
    return words.flatMap((_, i) =>
      /^--?retry-join/.test(words[i] ?? "") ? (flagOf(words.slice(i), "retry-join") ?? []) : [],
    );
  }

  #log(level: string, text: string): void {
    this.#call.out(`${formatTime(this.#call.process.wallTime)} [${level}] ${text}\n`);
  }

  /** All members, starting with this agent. */
  #all(): readonly Member[] {
    return [this.#self, ...this.#others.values()];
  }

  /** Accepts the sender's own state and any previously unknown members. */
  #mergeMembers([speaker, ...known]: readonly Member[]): void {
    for (const one of known) if (!this.#others.has(one.Name)) this.#note(one);
    if (speaker !== undefined) this.#note(speaker);
  }

  #note(one: Member): void {
    if (one.Name === this.#self.Name) return;
    const event = one.Status === "alive" ? "Join" : one.Status === "left" ? "Leave" : "Failed";
    if (this.#others.get(one.Name)?.Status !== one.Status)
      this.#log(
        "INFO",
        `agent.${this.#self.Type}.serf.lan: serf: EventMember${event}: ${one.Name} ${one.Addr}`,
      );
    this.#others.set(one.Name, one);
  }

  /** @returns the peer that responded */
  *#gossip(host: string): Task<string | undefined> {
    const { process } = this.#call;
    const found = yield* resolve(process, host, namesOf(this.#call), SECOND);
    if (!found.ok) return undefined;
    const connection = process.connect(found.value.address, GOSSIP);
    const answer = yield* connection.call(this.#all(), { timeout: SECOND });
    connection.close();
    const heard = answer.ok ? membersIn(answer.value) : [];
    this.#mergeMembers(heard);
    return heard[0]?.Name;
  }

  /** `consul-0.consul`, or `provider=k8s label_selector="app=consul"`. */
  *#find(join: string): Task<readonly string[]> {
    if (!join.includes("provider=k8s")) return [join.replace(/:\d+$/, "")];
    const value = (name: string): string => new RegExp(`${name}="?([^" ]*)`).exec(join)?.[1] ?? "";
    const client = podClient(this.#call, "consul");
    const labelSelector = value("label_selector");
    const found = client && (yield* client.list(PODS, value("namespace") || "default", { labelSelector }));
    if (found?.ok === true) return found.value.items.flatMap(({ status }) => status.podIP ?? []);
    const why = found?.error.message ?? "no token of a ServiceAccount";
    this.#log(
      "ERROR",
      `agent: Cannot discover address: cluster=LAN error=discover-k8s: error listing pods: ${why}`,
    );
    return [];
  }

  *run(): Task {
    // The stand-in has opened the pod's declared ports, so release the gossip port first.
    yield SECOND;
    this.#call.process.unlisten(GOSSIP);
    this.#call.process.listen(GOSSIP, (exchange) => {
      this.#mergeMembers(membersIn(exchange.request));
      exchange.respond(this.#all());
    });
    const joins = this.#joins();
    for (let known = ""; joins.length > 0; yield ROUND) {
      const isAlone = !this.#all()
        .slice(1)
        .some(({ Status }) => Status === "alive");
      if (isAlone)
        for (const join of joins) for (const host of yield* this.#find(join)) yield* this.#gossip(host);
      yield* this.#gossipToAll();
      const leader = this.#leader()?.Name ?? "";
      if (leader !== known && leader === "")
        this.#log("ERROR", 'agent: Coordinate update error: error="No cluster leader"');
      else if (leader !== known) {
        this.#log("INFO", `agent.server: New leader elected: payload=${leader}`);
        this.#log("INFO", "agent: Synced node info");
      }
      known = leader;
    }
  }

  *#gossipToAll(): Task {
    for (const one of this.#all().slice(1))
      if (
        one.Status !== "left" &&
        (yield* this.#gossip(one.Addr)) !== one.Name &&
        this.#others.get(one.Name) === one
      )
        this.#note({ ...one, Status: "failed" });
  }

  *#leave(): Task<ProgramResponse> {
    this.#self = { ...this.#self, Status: "left" };
    yield* this.#gossipToAll();
    return plain("");
  }

  #leader(): Member | undefined {
    const servers = this.#all().filter(({ Type, Status }) => Type === "server" && Status !== "left");
    const alive = servers.filter(({ Status }) => Status === "alive");
    this.#hasBegun ||= alive.length >= (Number(flagOf(this.#call.words, "bootstrap-expect")) || 1);
    const isEnough = this.#joins().length === 0 || (this.#hasBegun && 2 * alive.length > servers.length);
    return isEnough ? alive.toSorted((a, b) => compareText(a.Name, b.Name))[0] : undefined;
  }

  handle(asked: ProgramRequest): ProgramResponse {
    if (asked.path === "/v1/agent/members") return json(this.#all());
    if (asked.path === "/v1/agent/leave") return deferredResponse(() => this.#leave());
    const { sandbox, container } = this.#call.context;
    if (asked.path !== "/v1/status/leader") return plain(`${sandbox.name} ${container.image}\n`);
    const leader = this.#leader();
    return json(leader === undefined ? "" : `${leader.Addr}:8300`);
  }
}

const HEAD = "Node Address Status Type Build Protocol DC Partition Segment".split(" ");

const consul: Executable = function* (call) {
  const verb = call.words.find((word) => word === "members" || word === "leave");
  if (verb === undefined) {
    const agent = new Agent(call);
    if (call.context.isMain) call.process.spawn("gossip", agent.run());
    return yield* standIn(call, (asked) => agent.handle(asked));
  }
  const url = { scheme: "http", host: "127.0.0.1", port: PORT, path: `/v1/agent/${verb}` } as const;
  const said = yield* fetchUrl(call.process, { url }, { names: namesOf(call), timeout: 30 * SECOND });
  if (!said.ok) {
    call.err(`Error: dial tcp 127.0.0.1:${PORT}: connect: connection refused\n`);
    return 1;
  }
  const rows = membersIn(readJson(said.body))
    .toSorted((a, b) => compareText(a.Name, b.Name))
    .map(({ Name, Addr, Status, Type, Build }) => {
      const segment = Type === "server" ? "<all>" : "<default>";
      return [Name, `${Addr}:${GOSSIP}`, Status, Type, Build, "2", "dc1", "default", segment];
    });
  call.out(verb === "leave" ? "Graceful leave complete\n" : inColumns([HEAD, ...rows], 2));
  return 0;
};

export const IMAGES: readonly Entry[] = [
  {
    ...UNKNOWN,
    names: "consul hashicorp/consul",
    tags: "any",
    base: [alpine],
    size: 50 * MIB,
    exposes: [PORT],
    anything: consul,
  },
];
