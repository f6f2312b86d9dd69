/** Apps from "Learn Kubernetes in a Month of Lunches", modeled as far as its exercises need. */
import { nginxWith } from "../base/nginx/images";
import { html, JSON_TYPE, plain } from "../kit/responses";
import { formatTime } from "../kit/api";
import { alpine, behaviorWith, type Entry } from "../kit/entry";
import { MS, SECOND, type Task } from "../kit/kernel";
import {
  behave,
  MIB,
  type ProgramResponse,
  type ProgramRequest,
  type Call,
  type Executable,
} from "../kit/runtime";
import { isRecord, programText, readJson, resolvePath } from "../kit/shared";
import { FileError } from "../kit/shell";

const PAGES = "/usr/share/nginx/html";
const NUMBER = "/sixeyed/kiamol/master/ch03/numbers/rng";
/** Maximum digits of pi actually computed. The simulated time still reflects the requested number. */
const MAX_DECIMAL_PLACES = 2000;

export const page = (...lines: readonly string[]): string =>
  `<html>\n<body>\n${lines.join("\n")}\n</body>\n</html>\n`;

/** Reads .NET settings from a file or from `env`, joining nested keys with `:`. */
export function settingsIn(
  { files, variables }: Call,
  source: string,
): readonly (readonly [string, string])[] {
  if (source === "env") return Array.from(variables, ([key, value]) => [key.replaceAll("__", ":"), value]);
  const flat = (name: string, value: unknown): [string, string][] =>
    isRecord(value)
      ? Object.entries(value).flatMap(([key, inner]) => flat(`${name}:${key}`, inner))
      : [[name.slice(1), String(value)]];
  return flat("", readJson(files.read(source) ?? "") ?? {});
}

/** Settings by lowercase key. Later sources take precedence. */
export const settingsOf = (call: Call, ...sources: readonly string[]): ReadonlyMap<string, string> =>
  new Map(sources.flatMap((one) => settingsIn(call, one)).map(([key, value]) => [key.toLowerCase(), value]));

/** @param said lines logged at startup */
export function serve(
  call: Call,
  handleRequest: (asked: ProgramRequest) => ProgramResponse,
  said = ["Application started. Press Ctrl+C to shut down."],
): Task<number> {
  const port = Number(/:(\d+)/.exec(call.variables.get("ASPNETCORE_URLS") ?? "")?.[1] ?? 80);
  const serving = { ports: [port], latency: [1 * MS, 4 * MS], cpuPerRequest: 1 * MS, handleRequest } as const;
  return behave(
    behaviorWith({ startup: 1 * SECOND, memoryBytes: 40 * MIB, serving, logFormat: { start: () => said } }),
    call,
  );
}

/** An image that runs one .NET assembly. It fails to start if a volume mount hides the assembly. */
export function dotnet(names: string, assembly: string, main: Executable, more: Partial<Entry> = {}): Entry {
  const run: Executable = function* (call) {
    if (call.files.isFile(resolvePath(call.cwd, call.words[1] ?? ""))) return yield* main(call);
    call.err(`The application '${call.words[1] ?? ""}' does not exist.\nNo .NET SDKs were found.\n`);
    return 145;
  };
  const files = {
    [`/app/${assembly}`]: programText(assembly, "1"),
    "/app/appsettings.json": "{}\n",
    ...more.files,
  };
  const common = { tags: "*", base: [alpine], size: 45 * MIB, tools: "alpine", folder: "/app" } as const;
  return { names, ...common, entrypoint: ["dotnet", assembly], programs: { dotnet: run }, ...more, files };
}

/** Optionally fails permanently after `FailAfterCallCount` calls. */
const numbersApi: Executable = (call) => {
  const most = Number(call.variables.get("FailAfterCallCount")) || Infinity;
  let given = 0;
  return serve(call, ({ path }) => {
    const isHealth = /^\/healthz?$/.test(path);
    if (!isHealth && path !== "/rng" && path !== NUMBER) return plain("", 404);
    if (given >= most)
      return { status: 500, headers: JSON_TYPE, body: `{"message":"Unhealthy${isHealth ? "" : "!"}"}` };
    if (isHealth) return plain("Ok");
    given++;
    return plain(String(call.process.kernel.rng("programs").below(100)));
  });
};

const numbersWeb: Executable = (call) => {
  const url = call.variables.get("RngApi__Url") ?? `http://numbers-api${NUMBER}`;
  const shown = (...lines: readonly string[]): ProgramResponse =>
    html(page("<h1>KIAMOL Random Number Generator</h1>", ...lines));
  const told = (text: string): ProgramResponse => shown(`<p>${text}</p>`, `<p>(Using API at: ${url})</p>`);
  const proxy = call.variables.get("http_proxy");
  // With a proxy, request the path from it and pass the original host.
  const [, host = "", path = "/"] = /^\w+:\/\/([^/]+)(.*)$/.exec(url) ?? [];
  const to = proxy === undefined ? url : proxy.replace(/\/$/, "") + path;
  const ask = (name: string, otherwise: () => ProgramResponse): ProgramResponse => {
    const read = (body: string, { status }: ProgramResponse): ProgramResponse =>
      status === 200 ? told(`Here it is: ${body.trim()}`) : otherwise();
    return {
      status: 200,
      body: "",
      passes: { url: to, headers: { host: name }, method: "GET", read },
      otherwise,
    };
  };
  // Behind an ExternalName Service, the site accepts only its real hostname, so retry with that.
  const again = (): ProgramResponse =>
    ask(call.variables.get("RngApi__RetryHost") ?? "", () => told("RNG service unavailable!"));
  return serve(call, ({ method }) =>
    method === "POST"
      ? ask(host, again)
      : shown('<form method="post"><input type="submit" value="Go!"/></form>'),
  );
};

/** Computes pi with Machin's formula. */
function piTo(wanted: number): string {
  const places = Math.min(wanted, MAX_DECIMAL_PLACES);
  const one = BigInt(`1${"0".repeat(places + 10)}`);
  const arctan = (of: bigint): bigint => {
    let sum = 0n;
    for (let term = one / of, n = 1n; term !== 0n; term /= -of * of, n += 2n) sum += term / n;
    return sum;
  };
  return `3.${String(16n * arctan(5n) - 4n * arctan(239n)).slice(1, places + 1)}`;
}

const pi: Executable = function* (call) {
  const flag = (name: string): string | undefined => call.words.find((_, i) => call.words[i - 1] === name);
  const places = (text: string | undefined, usual: number): number =>
    Math.min(Number(/^\d+$/.exec(text ?? "")?.[0] ?? usual), 1e6);
  if (flag("-m") !== "web") {
    call.out(`${piTo(places(flag("-dp"), 20))}\n`);
    return 0;
  }
  const answer = ({ path, query }: ProgramRequest): ProgramResponse => {
    if (!/^\/(?:pi(?:\/index)?\/?)?$/i.test(path)) return plain("", 404);
    const wanted = places(query["dp"], 6);
    // 30,000 digits take about one CPU second.
    const cpu = Math.round((wanted * wanted) / 900);
    const head = `<h1>Pi to ${wanted} decimal places, from: ${call.context.sandbox.name}</h1>`;
    return { ...html(page(head, `<p>${piTo(wanted)}</p>`)), cpu };
  };
  return yield* serve(call, answer, ["Running in web mode..."]);
};

/** Logs only to a file. The book adds a sidecar to expose it. */
const timecheck: Executable = function* (call) {
  const settings = settingsOf(call, "/app/appsettings.json", "/config/appsettings.json", "env");
  const [place, version] = ["environment", "version"].map((name) => settings.get(`application:${name}`));
  const what = `Environment: ${place}; version: ${version}`;
  const path = "/logs/timecheck.log";
  for (;;) {
    yield Math.max(1, Number(settings.get("timer:intervalseconds")) || 5) * SECOND;
    const [day, time = ""] = formatTime(call.process.wallTime).split(/[TZ]/);
    const line = `${day} ${time}.000 +00:00 [INF] ${what}; time check: ${time.replace(/:(?=\d+$)/, ".")}\n`;
    try {
      call.files.write(path, (call.files.read(path) ?? "") + line);
    } catch (e) {
      if (!(e instanceof FileError)) throw e;
    }
  }
};

const TIMECHECK = { Application: { Version: "1.0", Environment: "DEV" }, Timer: { IntervalSeconds: "5" } };
const vweb = nginxWith("kiamol/ch09-vweb", "=v1 v2 v3", {});

export const APPLICATIONS: readonly Entry[] = [
  {
    ...nginxWith("kiamol/ch02-hello-kiamol", "*", {
      [`${PAGES}/index.html`]: page("<h1>Hello from Chapter 2!</h1>"),
    }),
    base: [alpine],
    tools: "alpine with curl",
  },
  {
    names: "kiamol/ch03-sleep",
    tags: "*",
    base: [alpine],
    size: 2 * MIB,
    tools: "alpine with curl",
    more: ["jq"],
    cmd: ["sh", "-c", "trap : TERM INT; (while true; do sleep 1000; done) & wait"],
  },
  {
    ...vweb,
    entrypoint: ["vweb"],
    programs: {
      ...vweb.programs,
      // One entry serves all tags. v3 is broken on purpose.
      *vweb(call) {
        const tag = call.context.container.image.replace(/^.*:/, "");
        if (tag === "v3") return yield* call.run(["sh", "-c", "this-will-fail"]);
        const write = `printf %s "$0" > v.txt; echo "<h1>$0</h1>" > index.html`;
        yield* call.run(["sh", "-c", `cd ${PAGES} && { ${write}; } 2>/dev/null`, tag]);
        return yield* call.run(call.words.slice(1));
      },
    },
  },
  dotnet("kiamol/ch02-whoami", "whoami.dll", (call) =>
    serve(call, () => ({
      status: 200,
      headers: JSON_TYPE,
      body: `"I'm ${call.context.sandbox.name} running on Linux"`,
    })),
  ),
  dotnet("kiamol/ch03-numbers-api", "Numbers.Api.dll", numbersApi),
  dotnet("kiamol/ch03-numbers-web", "Numbers.Web.dll", numbersWeb, {
    env: { RngApi__RetryHost: "raw.githubusercontent.com" },
  }),
  dotnet("kiamol/ch05-pi", "Pi.Web.dll", pi, { cmd: ["-m", "console", "-dp", "6"] }),
  dotnet("kiamol/ch07-timecheck", "TimeCheck.dll", timecheck, {
    files: { "/app/appsettings.json": JSON.stringify(TIMECHECK) },
  }),
];
