/** Apps from well-known books and courses, for their chapters on probes, updates and volumes. */
import { bodyOf, deferredResponse, plain } from "../kit/responses";
import { behaviorWith, runs, type Entry } from "../kit/entry";
import { MINUTE, SECOND, type Process, type Task } from "../kit/kernel";
import {
  behave,
  MIB,
  namesOf,
  recordsOf,
  versionOf,
  type ProgramResponse,
  type ProgramRequest,
  type Call,
  type Executable,
} from "../kit/runtime";
import { fetchUrl, queryNameServers } from "../kit/shell";
import { hello } from "../kit/web-app";

const requestCounts = new WeakMap<Process, number>();

function count({ process }: Call): number {
  const times = (requestCounts.get(process) ?? 0) + 1;
  requestCounts.set(process, times);
  return times;
}

const podOf = ({ context }: Call): string => context.sandbox.name;
const kubiaLogFormat = {
  start: () => ["Kubia server starting..."],
  access:
    ({ ip }: ProgramRequest) =>
    () =>
      `Received request from ::ffff:${ip}`,
};

const kubia = (
  names: string,
  handleRequest: (request: ProgramRequest, call: Call) => ProgramResponse,
): Entry =>
  hello(names, "*", {
    port: 8080,
    size: 250,
    tools: "debian with curl",
    // Node.js runs as PID 1 and has no SIGTERM handler.
    more: { logFormat: kubiaLogFormat, onTerm: { kind: "ignore" } },
    image: { more: ["ping", "ps", "wget"], title: "node app.js" },
    handleRequest,
  });

/** v3 fails from the fifth request onward, to demonstrate a bad rollout. */
function versioned(_: ProgramRequest, call: Call): ProgramResponse {
  const version = versionOf(call.context, "").replace(/^v/, "");
  if (!/^[1-4]$/.test(version)) return plain(`You've hit ${podOf(call)}\n`);
  if (version === "3" && count(call) >= 5)
    return plain(`Some internal error has occurred! This is pod ${podOf(call)}\n`, 500);
  return plain(`This is v${version} running in pod ${podOf(call)}\n`);
}

const DATA = "/var/data/kubia.txt";
const dataOf = ({ files }: Call): string => files.read(DATA) ?? "No data posted yet";

function pet(request: ProgramRequest, call: Call): ProgramResponse {
  if (request.method === "POST") {
    call.files.write(DATA, bodyOf(request));
    return plain(`Data stored on pod ${podOf(call)}\n`);
  }
  return plain(`You've hit ${podOf(call)}\nData stored on this pod: ${dataOf(call)}\n`);
}

/** Discovers peers through their Service's SRV records and queries each. */
function* peers(call: Call): Task<ProgramResponse> {
  const { process, context } = call;
  const { dns } = context.sandbox;
  const name = "kubia.default.svc.cluster.local";
  const found = yield* queryNameServers(
    process,
    { name, type: "SRV" },
    dns.servers,
    process.now + 5 * SECOND,
  );
  let text = `You've hit ${podOf(call)}\nData stored in the cluster:\n`;
  if (found?.code !== "NOERROR")
    return plain(`${text}Could not look up DNS SRV records: Error: querySrv ENOTFOUND ${name}`);
  const names = namesOf(call);
  for (const { data } of recordsOf(found, name).filter(({ type }) => type === "SRV")) {
    const host = data.replace(/^.* |\.$/g, "");
    const url = { scheme: "http", host, port: 8080, path: "/data" } as const;
    const said = yield* fetchUrl(process, { url }, { names, timeout: 5 * SECOND });
    text += `- ${host}: ${said.ok ? said.body : `Error: ${said.failure}`}\n`;
  }
  return plain(text);
}

const batch: Executable = function* (call) {
  call.out("Batch job starting\n");
  const ends = { after: 2 * MINUTE, code: 0 } as const;
  const logFormat = { end: () => "Finished successfully" };
  return yield* behave(
    behaviorWith({ memoryBytes: 2 * MIB, ends, logFormat, onTerm: { kind: "ignore" } }),
    call,
  );
};

const SAYINGS = ["A short saying oft contains much wisdom.", "Fortune favours the prepared."];

/** Periodically writes a fortune to the folder that a sibling web server serves. */
const fortune: Executable = function* (call) {
  const every = Number(call.words[1] ?? call.variables.get("INTERVAL") ?? 10) || 10;
  for (let at = 0; ; at++) {
    call.files.mkdir("/var/htdocs");
    call.files.write("/var/htdocs/index.html", `${SAYINGS[at % SAYINGS.length]}\n`);
    call.out(`Writing fortune to /var/htdocs/index.html\n`);
    yield every * SECOND;
  }
};

/** Prints the arguments of `cowsay` in a whale's speech bubble. */
const cowsay: Executable = function* (call) {
  const text = call.words.slice(1).join(" ");
  const edge = (sign: string): string => ` ${sign.repeat(text.length + 2)}\n`;
  const whale = [
    "   \\",
    "    \\   [][][]",
    "     __[][][][]__/|",
    "    ( o            /",
    "~~~~ \\___________/ ~~~~",
  ];
  call.out(`${edge("_")}< ${text} >\n${edge("-")}${whale.join("\n")}\n`);
  return 0;
};

export const FIRST_EDITION: readonly Entry[] = [
  kubia("luksa/kubia", versioned),
  kubia("luksa/kubia-unhealthy", (_, call) =>
    count(call) > 5 ? plain("I'm not well. Please restart me!", 500) : plain(`You've hit ${podOf(call)}\n`),
  ),
  kubia("luksa/kubia-pet", pet),
  kubia("luksa/kubia-pet-peers", (request, call) => {
    if (request.method === "POST") return pet(request, call);
    return request.path === "/data" ? plain(dataOf(call)) : deferredResponse(() => peers(call));
  }),
  runs("luksa/batch-job", "*", "batch", batch),
  runs("luksa/memoryhog", "*", "memoryhog", (call) =>
    behave(behaviorWith({ memoryBytes: Number(call.words[1]) || MIB }), call),
  ),
  runs("docker/whalesay", "*", "cowsay", cowsay),
  runs("luksa/fortune", "=latest env arg args", "fortuneloop.sh", fortune),
];
