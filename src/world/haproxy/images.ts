/** HAProxy: balances requests round-robin from its configured ports to its configured servers. */
import { html } from "../kit/responses";
import { debian, behaviorWith, type Entry } from "../kit/entry";
import { MS, type Task } from "../kit/kernel";
import { behave, MIB, namesOf, type ProgramResponse, type ProgramRequest, type Call } from "../kit/runtime";
import { resolve } from "../kit/shell";

const CONFIG = "/usr/local/etc/haproxy/haproxy.cfg";

/** A `frontend`, `backend` or `listen` section, with its tokenized lines. */
interface Section {
  readonly name: string;
  readonly lines: (readonly string[])[];
}

function sectionsOf(text: string): readonly Section[] {
  const sections: Section[] = [];
  for (const line of text.split("\n")) {
    const words = line.replace(/#.*/, "").trim().split(/\s+/);
    const [first = "", name = ""] = words;
    if (/^(?:backend|defaults|frontend|global|listen|resolvers)$/.test(first))
      sections.push({ name, lines: [] });
    else sections.at(-1)?.lines.push(words);
  }
  return sections;
}

const linesOf = (section: Section | undefined, keyword: string): readonly (readonly string[])[] =>
  (section?.lines ?? []).filter(([first]) => first === keyword);

const unavailable = (): ProgramResponse =>
  html(
    "<html><body><h1>503 Service Unavailable</h1>\nNo server is available to handle this request.\n</body></html>\n",
    503,
  );

function* haproxy(call: Call): Task<number> {
  const { words, files } = call;
  const path = words.includes("-f") ? (words[words.indexOf("-f") + 1] ?? "") : CONFIG;
  const text = files.read(path);
  if (text === undefined) {
    call.err(
      `[ALERT]    (1) : config : Cannot open configuration file/directory ${path} : No such file or directory\n`,
    );
    return 1;
  }
  const sections = sectionsOf(text);
  const names = namesOf(call);
  // Names are resolved at startup, unless the configuration defers that.
  for (const line of sections.flatMap((section) => linesOf(section, "server"))) {
    const [, name = "", address = ""] = line;
    const [host = ""] = address.split(":");
    if (/\b(?:init-addr|resolvers)\b/.test(text) || (yield* resolve(call.process, host, names)).ok) continue;
    call.err(`[ALERT]    (1) : config : 'server ${name}' : could not resolve address '${host}'.\n`);
    return 1;
  }
  const served = new Map(
    sections.flatMap((section) => {
      const backend = linesOf(section, "default_backend")[0]?.[1];
      const behind =
        sections.find((one) => one.name === backend && linesOf(one, "server").length > 0) ?? section;
      const servers = linesOf(behind, "server").map(([, , address = ""]) => address);
      return linesOf(section, "bind").map(([, at = ""]) => [Number(/\d+$/.exec(at)?.[0]), servers] as const);
    }),
  );
  let turn = 0;
  const handleRequest = ({ port, text: asked }: ProgramRequest): ProgramResponse => {
    const servers = served.get(port) ?? [];
    const server = servers[turn++ % servers.length];
    if (server === undefined) return unavailable();
    return { status: 200, body: "", passes: { url: `http://${server}${asked}` }, otherwise: unavailable };
  };
  const ports = [...served.keys()].filter((port) => port > 0);
  const addresses = sections
    .flatMap((section) => linesOf(section, "bind"))
    .flatMap(([, at = ""]) => at.split(","));
  const serving = { ports, addresses, latency: [100, 1 * MS], cpuPerRequest: 100, handleRequest } as const;
  const logFormat = { start: () => ["[NOTICE]   (1) : Loading success."] };
  return yield* behave(behaviorWith({ memoryBytes: 20 * MIB, serving, logFormat }), call);
}

export const IMAGES: readonly Entry[] = [
  {
    names: "haproxy",
    tags: "*",
    base: [debian],
    size: 12 * MIB,
    tools: "debian",
    cmd: ["haproxy", "-f", CONFIG],
    programs: { haproxy },
  },
];
