/** PHP under Apache, FastCGI and the CLI. The images' other programs are stand-ins. */
import { apacheListeners, apachePage, DEBIAN_PORTS } from "../apache-httpd/images";
import { deferredResponse, NO_HTTP, plain, withServerHeaders } from "../kit/responses";
import { debian, behaviorWith, type Entry } from "../kit/entry";
import { MS } from "../kit/kernel";
import {
  behave,
  MIB,
  type ProgramResponse,
  type ProgramRequest,
  type Call,
  type Executable,
  type Serving,
} from "../kit/runtime";
import { NEWEST } from "../kit/server-versions";
import { resolvePath } from "../kit/shared";
import { findPage, SCRIPT_HEADER } from "../kit/site";
import { standIn, UNKNOWN } from "../kit/stand-in";
import { renderPhpPage, notModelled } from "./library";

const ran = (
  call: Call,
  text: string,
  asked: ProgramRequest,
  finish = (answer: ProgramResponse): ProgramResponse => answer,
): ProgramResponse =>
  deferredResponse(function* answer() {
    return finish((yield* renderPhpPage(call, text, asked)) ?? notModelled(call));
  });

const serving = (
  call: Call,
  listeners: Pick<Serving, "ports" | "addresses">,
  handleRequest: Serving["handleRequest"] & {},
): ReturnType<Executable> => {
  const serves = {
    ...listeners,
    onlyTcp: true,
    latency: [MS, 4 * MS],
    cpuPerRequest: MS,
    handleRequest,
  } as const;
  return behave(behaviorWith({ startup: 300 * MS, memoryBytes: 12 * MIB, serving: serves }), call);
};

const INDEX = ["index.php", "index.html"];

/** A web server that executes `.php` files. */
const site =
  (server: string, root: string): Executable =>
  (call) =>
    serving(call, apacheListeners(call, DEBIAN_PORTS, 80), (asked) => {
      const found = findPage(call.files, root, asked.path, INDEX);
      const finish = (answer: ProgramResponse): ProgramResponse => withServerHeaders(server, answer);
      if (found.kind === "page" && found.path.endsWith(".php")) return ran(call, found.text, asked, finish);
      return finish(apachePage(asked, found.kind === "folder" ? { kind: "forbidden" } : found, call));
    });

const fpm: Executable = (call) =>
  serving(call, { ports: [9000] }, (asked) => {
    const script = asked.headers[SCRIPT_HEADER];
    if (script === undefined) return NO_HTTP;
    const path = resolvePath("/", script);
    if (call.files.isFile(path)) return ran(call, call.files.read(path) ?? "", asked);
    return plain("File not found.\n", 404);
  });

/** `php page.php`, `php -r 'echo 1;'`, `php -v` */
const php: Executable = function* (call) {
  const [, first = "", second = ""] = call.words;
  const path = resolvePath(call.cwd, first);
  const code =
    first === "-r"
      ? second
      : /^(?:-v|--version)$/.test(first)
        ? 'echo "PHP ", phpversion(), " (cli)\\n"'
        : undefined;
  const text = code === undefined ? call.files.isFile(path) && call.files.read(path) : `<?php ${code}`;
  const answer = typeof text === "string" ? yield* renderPhpPage(call, text, undefined) : undefined;
  if (answer === undefined) return yield* standIn(call);
  call.out(String(answer.body));
  return answer.code;
};

const HTML_FOLDER = "/var/www/html";
const apache = site(`Apache/${NEWEST.apache} (Debian)`, HTML_FOLDER);

/** The tag selects the default program. */
const byTag: Executable = (call) => {
  const { image, runs = image } = call.context.container;
  const [, ...words] = call.words;
  if (words.length > 0) return call.run(words);
  return (runs.includes("apache") ? apache : runs.includes("fpm") ? fpm : standIn)(call);
};

const BASE = { ...UNKNOWN, tags: "*", base: [debian], size: 140 * MIB } as const;

const webdevops = (name: string, server: string): Entry => ({
  ...BASE,
  names: `webdevops/php-${name} webdevops/php-${name}-dev`,
  folder: "/app",
  home: "/app",
  entrypoint: [],
  cmd: ["supervisord"],
  programs: { php, supervisord: site(server, "/app") },
});

export const IMAGES: readonly Entry[] = [
  {
    ...BASE,
    names: "php",
    folder: HTML_FOLDER,
    home: HTML_FOLDER,
    entrypoint: ["docker-php-entrypoint"],
    programs: { php, "docker-php-entrypoint": byTag, "apache2-foreground": apache, "php-fpm": fpm },
  },
  webdevops("apache", "Apache"),
  webdevops("nginx", "nginx"),
];
