/** Language runtime images. Small JavaScript, Python and Go programs are interpreted. */
import { HTML, html } from "../kit/responses";
import { busybox, debian, behaviorWith, type Entry, type InUnknownImages } from "../kit/entry";
import { flagOf } from "../kit/flags";
import { standInPrograms } from "../kit/helpers";
import { MS, SECOND, type Task } from "../kit/kernel";
import {
  behave,
  MIB,
  versionOf,
  type ProgramResponse,
  type ProgramRequest,
  type Call,
  type Executable,
} from "../kit/runtime";
import { at as within, readJson, resolvePath, textIn } from "../kit/shared";
import { findPage } from "../kit/site";
import { standIn } from "../kit/stand-in";
import { gettingStarted, isGettingStarted } from "./docker-workshop";
import { NEWEST_NODE } from "./interpreter/node";
import { compiled, runOwn } from "./interpreter/program";
import { queueOf, workThrough } from "./redis-worker";

/** Without a script, the interpreter reads empty stdin and exits. Otherwise, a stand-in runs. */
const runner = (name: string, newest: string): Executable =>
  function* (call) {
    const [, first] = call.words;
    if (first === "--version" || first === "-V" || first === "version") {
      call.out(`${name}${versionOf(call.context, newest)}\n`);
      return 0;
    }
    return first === undefined ? 0 : yield* standIn(call);
  };

/** `python -m http.server 8000`: serves the working directory. */
function* pythonServer(call: Call): Task<number> {
  const at = call.words.indexOf("http.server");
  const port = Number(call.words.slice(at + 1).find((word) => /^\d+$/.test(word)) ?? 8000);
  const option = call.words.findIndex((word) => word === "-d" || word === "--directory");
  const folder = option < 0 ? call.cwd : (call.words[option + 1] ?? call.cwd);
  const address = flagOf(call.words.slice(at), "bind") ?? flagOf(call.words.slice(at), "b") ?? "0.0.0.0";
  const handleRequest = ({ path }: ProgramRequest): ProgramResponse => {
    const found = findPage(call.files, folder, path, ["index.html"]);
    if (found.kind === "page")
      return {
        status: 200,
        headers: { "content-type": found.type ?? "application/octet-stream" },
        body: found.text,
      };
    if (found.kind === "slash") return { status: 301, headers: { ...HTML, location: `${path}/` }, body: "" };
    if (found.kind !== "folder")
      return html("<h1>Error response</h1>\n<p>Error code: 404</p>\n<p>Message: File not found.</p>\n", 404);
    const items = (call.files.list(found.path) ?? []).map(
      (name) => `<li><a href="${name}">${name}</a></li>\n`,
    );
    return html(`<h1>Directory listing for ${path}</h1>\n<hr>\n<ul>\n${items.join("")}</ul>\n<hr>\n`);
  };
  const serving = {
    ports: [port],
    addresses: [address],
    onlyTcp: true,
    latency: [1 * MS, 3 * MS],
    cpuPerRequest: 1 * MS,
    handleRequest,
  } as const;
  const logFormat = {
    start: () => [`Serving HTTP on ${address} port ${port} (http://${address}:${port}/) ...`],
  };
  // As PID 1 without a handler, the process ignores SIGTERM.
  const onTerm = { kind: "ignore" } as const;
  return yield* behave(
    behaviorWith({ startup: 100 * MS, memoryBytes: 15 * MIB, serving, logFormat, onTerm }),
    call,
  );
}

/** `flask run` and `gunicorn app:app`: load a module and serve its application. */
const application: Executable = (call) => {
  const { words, variables } = call;
  const said = (name: string): string | undefined => flagOf(words, name) ?? flagOf(words, name.charAt(0));
  const isFlask = words.includes("run");
  const named = isFlask
    ? (flagOf(words, "app") ?? variables.get("FLASK_APP"))
    : words.findLast((one) => /^[a-z_][\w.]*:[a-z_]\w*$/i.test(one));
  const [module = "", name = "app"] = (named ?? "app").split(":");
  const [host, port] = isFlask
    ? [
        said("host") ?? variables.get("FLASK_RUN_HOST"),
        said("port") ?? variables.get("FLASK_RUN_PORT") ?? 5000,
      ]
    : (said("bind")?.split(":") ?? []);
  const path = resolvePath(call.cwd, `${module.replace(/\.py$/, "").replaceAll(".", "/")}.py`);
  const served = { name, host: host ?? "127.0.0.1", port: Number(port ?? 8000) };
  return runOwn(call, { text: call.files.read(path) ?? "", path, language: "Python", served });
};

const python: Executable = function* (call) {
  if (call.words.includes("http.server")) return yield* pythonServer(call);
  if (call.words[1] === "-m" && /^(?:flask|gunicorn)$/.test(call.words[2] ?? ""))
    return yield* application(call);
  const file = call.words.slice(1).find((word) => word.endsWith(".py"));
  const text = file === undefined ? "" : (call.files.read(resolvePath(call.cwd, file)) ?? "");
  const queue = queueOf(text);
  if (queue !== undefined) return yield* workThrough(call, queue);
  const at = call.words.indexOf("-c");
  const script = at < 0 ? text : (call.words[at + 1] ?? "");
  if (at < 0 && script === "") return yield* runner("Python ", "3.14.2")(call);
  const path = resolvePath(call.cwd, file ?? ".");
  const isWhole = at >= 0 || /^\s*print\(/m.test(text);
  return yield* runOwn(call, { text: script, path, language: "Python", isWhole });
};

/** Computes digits of π with Machin's formula and integer arithmetic. */
function digitsOfPi(digits: number): string {
  const one = BigInt(`1${"0".repeat(digits + 10)}`);
  const arctan = (inverse: bigint): bigint => {
    let [sum, power, odd] = [0n, one / inverse, 1n];
    for (let sign = 1n; power > 0n; sign = -sign) {
      sum += (sign * power) / odd;
      power /= inverse * inverse;
      odd += 2n;
    }
    return sum;
  };
  const text = String(4n * (4n * arctan(5n) - arctan(239n)));
  return `${text.charAt(0)}.${text.slice(1, digits)}`;
}

/** Well above the 2000 digits that the Jobs lesson computes. */
const MAX_DIGITS = 10_000;

/** Supports the π one-liner from the Jobs lesson. */
const perl: Executable = function* (call) {
  const digits = Number(/\bbpi\((\d+)\)/.exec(call.words.join(" "))?.[1] ?? 0);
  if (digits === 0 || digits > MAX_DIGITS) return yield* runner("This is perl 5, version ", "5.42.0")(call);
  const after = Math.round((digits / 2000) * 6 * SECOND);
  const onTerm = { kind: "ignore" } as const;
  const code = yield* behave(
    behaviorWith({ memoryBytes: 20 * MIB, cpuMilli: 900, ends: { after, code: 0 }, onTerm }),
    call,
  );
  call.out(`${digitsOfPi(digits)}\n`);
  return code;
};

const language = (
  names: string,
  tags: string,
  size: number,
  programs: Readonly<Record<string, Executable>>,
  version?: Entry["version"],
): Entry => ({
  names,
  tags,
  base: [debian],
  size: size * MIB,
  tools: "debian with curl",
  unlessSlim: ["free", "pgrep", "pkill", "ps", "top", "wget"],
  cmd: [Object.keys(programs)[0] ?? "sh"],
  programs,
  ...(version === undefined ? {} : { version }),
});

const java = runner("openjdk ", "25.0.1");

const node: Executable = (call) => {
  const [, first = "", second] = call.words;
  const path = [first, `${first}.js`, `${first}/index.js`]
    .map((name) => resolvePath(call.cwd, name))
    .find((one) => first !== "" && call.files.isFile(one));
  const text = /^(?:-e|--eval)$/.test(first) ? second : path && call.files.read(path);
  if (text === undefined) return runner("v", NEWEST_NODE)(call);
  if (path !== undefined && isGettingStarted(text)) return gettingStarted(call, path);
  return runOwn(call, {
    text,
    path: path ?? `${call.cwd}/-`,
    language: "JavaScript",
    isWhole: path === undefined,
  });
};

/** `npm start` and `npm run NAME` run `package.json` scripts. Dependencies are assumed to be installed. */
const npm: Executable = function* (call) {
  const [, verb = "", other = ""] = call.words;
  if (/^(?:install|i|ci)$/.test(verb)) return yield* installed(call);
  const name = verb === "run" ? other : verb;
  const scripts = within(readJson(call.files.read(resolvePath(call.cwd, "package.json")) ?? ""), "scripts");
  const hasServer = name === "start" && call.files.isFile(resolvePath(call.cwd, "server.js"));
  const script = textIn(scripts, name) || (hasServer ? "node server.js" : "");
  if (!/^node(?:mon)? [\w./-]+$/.test(script)) return yield* runner("", "11.6.2")(call);
  call.out(`\n> ${name}\n> ${script}\n\n`);
  return yield* node({ ...call, words: script.split(" ") });
};

const go: Executable = (call) => {
  const [, verb, name = ""] = call.words;
  const path = resolvePath(call.cwd, name.endsWith(".go") ? name : `${name}/main.go`);
  const text = verb === "run" ? call.files.read(path) : undefined;
  return text === undefined
    ? runner("go version go", "1.25.5")(call)
    : runOwn(call, { text, path, language: "Go" });
};

const installed: Executable = function* ({ words, err }) {
  yield 1 * SECOND;
  err(`${words[0] ?? ""}: not modelled here: packages are taken as installed\n`);
  return 0;
};

const BARE = ["static", "base", "cc"]
  .flatMap((kind) =>
    ["", "-debian11", "-debian12", "-debian13"].map((base) => `gcr.io/distroless/${kind}${base}`),
  )
  .join(" ");

export const IMAGES: readonly Entry[] = [
  language("perl", "5.18-44", 316, { perl }),
  language(
    "python",
    "2.7 3.3-15+",
    350,
    { python3: python, python, pip: installed, pip3: installed, flask: application, gunicorn: application },
    { variable: "PYTHON_VERSION", newest: "3.14.2" },
  ),
  language(
    "node",
    "0.10-12 4-26",
    360,
    { node, npm, yarn: npm, ...standInPrograms("corepack npx") },
    { variable: "NODE_VERSION", newest: NEWEST_NODE },
  ),
  language("golang", "1.3-27", 280, { go }, { variable: "GOLANG_VERSION", newest: "1.25.5" }),
  language("ruby", "2.0-7 3.0-5 4.0", 330, {
    irb: runner("irb ", "3.4.8"),
    ruby: runner("ruby ", "3.4.8"),
    gem: installed,
    ...standInPrograms("bundle rake"),
  }),
  // Distroless runtimes, without a shell or tools.
  ...Object.entries({
    node: [
      "nodejs",
      ...[18, 20, 22, 24].flatMap((n) => [11, 12, 13].map((base) => `nodejs${n}-debian${base}`)),
    ],
    python3: ["python3", "python3-debian12", "python3-debian13"],
  }).map(([program, names]): Entry => ({
    names: names.map((name) => `gcr.io/distroless/${name}`).join(" "),
    tags: "=latest nonroot",
    base: [],
    size: 45 * MIB,
    tools: "none",
    entrypoint: [program],
    programs: { [program]: program === "node" ? node : python },
  })),
  // Empty base images. Only the debug variants include BusyBox.
  { names: BARE, tags: "=latest nonroot", base: [], size: 2 * MIB, tools: "none" },
  {
    names: BARE,
    tags: "=debug debug-nonroot",
    base: [busybox],
    size: 2 * MIB,
    tools: "busybox",
    entrypoint: ["sh"],
  },
  language("openjdk", "*", 300, { jshell: java, java, ...standInPrograms("jar javac jcmd keytool") }),
];

export const IN_UNKNOWN_IMAGES: InUnknownImages = { anything: compiled };
