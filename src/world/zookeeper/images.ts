/** ZooKeeper: servers find each other by StatefulSet pod name and replicate every write. */
import { NO_HTTP, plain } from "../kit/responses";
import { debian, behaviorWith, type Entry } from "../kit/entry";
import { SECOND, type Task } from "../kit/kernel";
import { timestamp } from "../kit/log-formats";
import { isOpen } from "../kit/probes";
import {
  behave,
  MIB,
  PortableProgram,
  type ProgramResponse,
  type ProgramRequest,
  type Call,
  type Executable,
  type LogFormat,
} from "../kit/runtime";
import { isRecord, readJson } from "../kit/shared";
import { fetchUrl, RAW_TEXT, rawTextOf } from "../kit/shell";
import { standIn, UNKNOWN } from "../kit/stand-in";

const CLIENTS = 2181;
const HOME = "/opt/zookeeper";
const PROGRAMS = `${HOME}/bin`;
const MAIN_CLASS = "org.apache.zookeeper.server.quorum.QuorumPeerMain";
/** The pseudo-method for commands, because ZooKeeper does not use HTTP. */
const METHOD = "ZOOKEEPER";
const LOGGING =
  "zookeeper.root.logger=CONSOLE\nzookeeper.console.threshold=INFO\nlog4j.rootLogger=${zookeeper.root.logger}\n";

interface Wish {
  readonly verb: string;
  readonly path: string;
  readonly data: string;
  /** Whether a peer forwarded the request. */
  readonly passedOn?: boolean;
}

function wishOf(request: unknown): Wish | undefined {
  const wish = isRecord(request) ? readJson(String(request["body"])) : undefined;
  if (!isRecord(wish)) return undefined;
  const { verb, path, data, passedOn } = wish;
  return { verb: String(verb), path: String(path), data: String(data), passedOn: passedOn === true };
}

function* requestServer(call: Call, host: string, wish: Wish): Task<string | undefined> {
  const names = { hosts: () => call.files.read("/etc/hosts"), dns: call.context.sandbox.dns };
  const url = { scheme: "http", host, port: CLIENTS, path: "/" } as const;
  const request = { url, method: METHOD, headers: {}, body: JSON.stringify(wish) };
  const outcome = yield* fetchUrl(call.process, request, { names, timeout: 5 * SECOND });
  return outcome.ok && outcome.status === 200 ? outcome.body : undefined;
}

/** Replies to the four-letter commands that probes and users send with `nc`. */
const FOUR_LETTER_REPLIES: ReadonlyMap<string, string> = new Map([
  ["ruok", "imok"],
  ["isro", "rw"],
]);

const fourLetters = ({ request }: ProgramRequest): ProgramResponse => ({
  ...NO_HTTP,
  body: FOUR_LETTER_REPLIES.get(rawTextOf(request)?.trim() ?? "") ?? "",
});

const ready: Executable = function* ready(call) {
  return (yield* isOpen(call, "localhost", CLIENTS)) ? 0 : 1;
};

/** The flags of `start-zookeeper`, with their zoo.cfg names and defaults. */
const SETTINGS = [
  ["client_port", "clientPort", String(CLIENTS)],
  ["data_dir", "dataDir", "/var/lib/zookeeper/data"],
  ["data_log_dir", "dataLogDir", "/var/lib/zookeeper/log"],
  ["tick_time", "tickTime", "2000"],
  ["init_limit", "initLimit", "10"],
  ["sync_limit", "syncLimit", "5"],
  ["max_client_cnxns", "maxClientCnxns", "60"],
  ["snap_retain_count", "autopurge.snapRetainCount", "3"],
  ["purge_interval", "autopurge.purgeInterval", "0"],
] as const;

interface Place {
  /** The hostnames of all ensemble members. */
  readonly peers: readonly string[];
  readonly self: string;
  /** The path of the data file. */
  readonly file: string;
}

/** Writes the configuration from the flags, and the server id from the pod's ordinal. */
function settled({ words, files, context }: Call): Place {
  const given = (name: string, usual: string): string =>
    words.find((word) => word.startsWith(`--${name}=`))?.slice(name.length + 3) ?? usual;
  const { name, fullName: self = name } = context.sandbox;
  const [, set = name, ordinal = "0"] = /^(.*)-(\d+)$/.exec(name) ?? [];
  const servers = Array.from({ length: Number(given("servers", "1")) }, (_, i) => i);
  const peers = servers.map((i) => `${set}-${i}${self.slice(name.length)}`);
  const lines = SETTINGS.map(([flag, key, usual]) => `${key}=${given(flag, usual)}\n`);
  const members = peers.map((peer, i) => `server.${i + 1}=${peer}:2888:3888\n`);
  files.write(`${given("conf_dir", `${HOME}/conf`)}/zoo.cfg`, [...lines, ...members].join(""));
  // A separate file, so that users can delete it to make the probes fail.
  files.put(`${PROGRAMS}/zookeeper-ready`, new PortableProgram(ready));
  const folder = given("data_dir", "/var/lib/zookeeper/data");
  files.write(`${folder}/myid`, `${Number(ordinal) + 1}\n`);
  return { peers, self, file: `${folder}/nodes.json` };
}

/** One server's znodes. */
class Nodes {
  readonly #call: Call;
  readonly #place: Place;
  readonly #nodes = new Map<string, string>();

  constructor(call: Call, place: Place) {
    this.#call = call;
    this.#place = place;
    this.#learn(call.files.read(place.file));
  }

  #learn(text: string | undefined): void {
    const known = readJson(text ?? "");
    for (const [path, data] of Object.entries(isRecord(known) ? known : {}))
      this.#nodes.set(path, String(data));
  }

  get #others(): readonly string[] {
    return this.#place.peers.filter((peer) => peer !== this.#place.self);
  }

  /** Fetches missed writes from peers. */
  *catchUp(): Task {
    for (const peer of this.#others)
      this.#learn(yield* requestServer(this.#call, peer, { verb: "all", path: "/", data: "" }));
  }

  handle(asked: ProgramRequest): ProgramResponse {
    const { method, request } = asked;
    const wish = method === METHOD ? wishOf(request) : undefined;
    if (wish === undefined) return fourLetters(asked);
    const { verb, path } = wish;
    if (verb === "all") return plain(this.#text);
    if (verb === "ls") {
      const below = path === "/" ? "/" : `${path}/`;
      const found = Array.from(this.#nodes.keys()).filter((one) => one.startsWith(below));
      return plain(`[${[...found.map((one) => one.slice(below.length)), "zookeeper"].join(", ")}]`);
    }
    const data = this.#nodes.get(path);
    if (verb !== "get") return plain(this.#change(wish, data !== undefined));
    if (data === undefined) return plain(`Node does not exist: ${path}`);
    return plain(
      `${data}\ncZxid = 0x100000002\ndataVersion = 0\ndataLength = ${data.length}\nnumChildren = 0`,
    );
  }

  get #text(): string {
    return JSON.stringify(Object.fromEntries(this.#nodes));
  }

  #change(wish: Wish, isThere: boolean): string {
    const { verb, path, data } = wish;
    if (verb === "create" && isThere) return `Node already exists: ${path}`;
    if (verb !== "create" && !isThere) return `Node does not exist: ${path}`;
    if (verb === "delete") this.#nodes.delete(path);
    else this.#nodes.set(path, data);
    this.#call.files.write(this.#place.file, this.#text);
    const { process } = this.#call;
    if (wish.passedOn !== true)
      for (const peer of this.#others)
        process.spawn("follower", requestServer(this.#call, peer, { ...wish, passedOn: true }));
    return verb === "create" ? `Created ${path}` : "";
  }
}

const logFormat: LogFormat = {
  start: ({ process }) => [
    `${timestamp(process.now)} [main] INFO binding to port 0.0.0.0/0.0.0.0:${CLIENTS}`,
  ],
  stop: (at) => [`${timestamp(at)} [main] INFO shutting down`],
};

const server: Executable = function* server(call) {
  const nodes = new Nodes(call, settled(call));
  call.process.spawn("follower", nodes.catchUp());
  const handleRequest = (asked: ProgramRequest): ProgramResponse => nodes.handle(asked);
  const serving = {
    ports: [CLIENTS, 2888, 3888],
    latency: [300, 1000],
    cpuPerRequest: 100,
    handleRequest,
  } as const;
  const memoryBytes = 120 * MIB;
  const onTerm = { kind: "exit", code: 143 } as const;
  return yield* behave(
    behaviorWith({ startup: 3 * SECOND, memoryBytes, cpuMilli: 3, serving, logFormat, onTerm }),
    call,
  );
};

const client: Executable = function* client(call) {
  const at = call.words.indexOf("-server");
  const host = at < 0 ? "localhost" : (call.words[at + 1] ?? "").replace(/:\d+$/, "");
  const [verb = "", path = "/", ...data] = call.words.slice(at < 0 ? 1 : at + 2);
  const reply = yield* requestServer(call, host, { verb, path, data: data.join(" ") });
  if (reply === undefined) {
    call.err("org.apache.zookeeper.KeeperException$ConnectionLossException\n");
    return 1;
  }
  call.out(`Connecting to ${host}:${CLIENTS}\n\nWATCHER::\n\n`);
  call.out(`WatchedEvent state:SyncConnected type:None path:null\n${reply === "" ? "" : `${reply}\n`}`);
  return 0;
};

export const IMAGES: readonly Entry[] = [
  {
    names: "registry.k8s.io/kubernetes-zookeeper gcr.io/google_containers/kubernetes-zookeeper",
    tags: "*",
    base: [debian],
    size: 250 * MIB,
    tools: "busybox",
    home: HOME,
    cmd: ["start-zookeeper"],
    title: `/usr/bin/java -Dzookeeper.root.logger=INFO,CONSOLE ${MAIN_CLASS} ${HOME}/conf/zoo.cfg`,
    env: { PATH: `${PROGRAMS}:/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin` },
    files: { "/usr/etc/zookeeper/log4j.properties": LOGGING },
    programs: { "start-zookeeper": server, "zkCli.sh": client },
  },
  {
    ...UNKNOWN,
    names:
      "zookeeper bitnami/zookeeper bitnamilegacy/zookeeper confluentinc/cp-zookeeper wurstmeister/zookeeper",
    tags: "any",
    base: [debian],
    size: 120 * MIB,
    exposes: [CLIENTS],
    anything: (call) =>
      standIn(call, (asked) => (asked.method === RAW_TEXT ? fourLetters(asked) : plain(""))),
  },
];
