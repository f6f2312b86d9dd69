/** Parses the supported subset of nginx configuration and validates directive contexts. */
import { compareText, own } from "../../kit/shared";
import type { Folders } from "../../kit/shell";
import { isTypoOf } from "../../kit/typos";

export interface Directive {
  readonly name: string;
  readonly args: readonly string[];
  readonly block?: readonly Directive[];
  /** `file:line`, for error messages. */
  readonly at: string;
}

/** A startup error, with nginx's error message. */
export class ConfError extends Error {}

/** Each directive's allowed contexts (m is the main context), argument count, and whether it takes a block. */
const RULES: Readonly<Record<string, readonly [places: string, least: number, most: number, block?: true]>> =
  {
    events: ["m", 0, 0, true],
    http: ["m", 0, 0, true],
    upstream: ["h", 1, 1, true],
    location: ["sl", 1, 2, true],
    if: ["sl", 1, 9, true],
    map: ["h", 2, 2, true],
    types: ["hsl", 0, 0, true],
    listen: ["s", 1, 99],
    server_name: ["s", 1, 99],
    root: ["hsli", 1, 1],
    alias: ["l", 1, 1],
    index: ["hsl", 1, 99],
    try_files: ["sl", 2, 99],
    return: ["sli", 1, 2],
    rewrite: ["sli", 2, 3],
    proxy_pass: ["li", 1, 1],
    proxy_set_header: ["hsl", 2, 2],
    fastcgi_pass: ["li", 1, 1],
    add_header: ["hsli", 2, 3],
    default_type: ["hsl", 1, 1],
    autoindex: ["hsl", 1, 1],
    error_page: ["hsli", 2, 99],
    allow: ["hsl", 1, 1],
    deny: ["hsl", 1, 1],
    stub_status: ["sl", 0, 1],
    worker_connections: ["e", 1, 1],
    worker_processes: ["m", 1, 1],
    user: ["m", 1, 2],
    daemon: ["m", 1, 1],
    pid: ["m", 1, 1],
    sendfile: ["hsli", 1, 1],
    keepalive_timeout: ["hsl", 1, 2],
  };
/** The context abbreviations used in `RULES`. */
const BLOCKS: Readonly<Record<string, string>> = {
  events: "e",
  http: "h",
  server: "s",
  location: "l",
  upstream: "u",
  if: "i",
};
/** Names and prefixes of other valid directives. */
const OTHERS = new Set(
  (
    "include load_module env log_format log_not_found expires etag set internal satisfy least_conn ip_hash " +
    "hash random zone keepalive real_ip_header set_real_ip_from server_tokens tcp_nopush tcp_nodelay " +
    "reset_timedout_connection recursive_error_pages merge_slashes aio directio mirror multi_accept use " +
    "accept_mutex http2 stream mail geo split_clients master_process pcre_jit thread_pool timer_resolution " +
    "variables_hash_max_size map_hash_bucket_size map_hash_max_size types_hash_max_size " +
    "types_hash_bucket_size server_names_hash_bucket_size charset resolver server_names_hash_max_size " +
    "absolute_redirect port_in_redirect server_name_in_redirect output_buffers postpone_output " +
    "break charset_types source_charset override_charset disable_symlinks empty_gif flv mp4 gunzip max_ranges " +
    "if_modified_since lock_file log_subrequest read_ahead real_ip_recursive rewrite_log valid_referers add_trailer " +
    "variables_hash_bucket_size working_directory sendfile_max_chunk dav_methods create_full_put_path ssi_types " +
    "uninitialized_variable_warn mirror_request_body connection_pool_size request_pool_size accept_mutex_delay " +
    "js_import js_content js_set " +
    "chunked_transfer_encoding gzip ssi sub_filter access_log error_log"
  ).split(" "),
);
const FAMILIES =
  /^(?:proxy|fastcgi|uwsgi|scgi|grpc|gzip|ssl|client|worker|limit|open_file_cache|keepalive|auth|sub_filter)_/;
const MORE_FAMILIES =
  /^(?:send|large_client|resolver|ignore|underscores|lingering|http[23]|autoindex|error|access)_/;

/** Maximum nesting depth of blocks. */
const DEEPEST = 20;

type Token = { readonly text: string; readonly line: number; readonly mark: boolean };

const ESCAPES: Readonly<Record<string, string>> = { n: "\n", t: "\t", r: "\r" };

/** Splits the text into words and the delimiters `;`, `{` and `}`. */
function* tokens(text: string): Generator<Token> {
  // Matches a comment, quoted word, delimiter or bare word. `${name}` is part of a word.
  const shapes =
    /(\s+|#[^\n]*)|"((?:[^"\\]|\\[^])*)"|'((?:[^'\\]|\\[^])*)'|([;{}])|((?:\$\{\w+\}|\\[^]|[^\s;{}])+)/gy;
  let line = 1;
  for (const [all, blank, double, single, mark, plain] of text.matchAll(shapes)) {
    const quoted = (double ?? single)?.replaceAll(
      /\\([^])/g,
      (both, c: string) => ESCAPES[c] ?? ("\"'\\".includes(c) ? c : both),
    );
    if (blank === undefined) yield { text: quoted ?? mark ?? plain ?? "", line, mark: mark !== undefined };
    line += all.split("\n").length - 1;
  }
}

/** Limit on opened files, which stops include cycles. */
const MAX_FILES = 200;

/** Parses a configuration file and its includes. */
export function readConf(files: Folders, path: string): readonly Directive[] {
  return readFile(files, path, "m", { opened: 0 });
}

function readFile(
  files: Folders,
  path: string,
  place: string,
  reading: { opened: number },
): readonly Directive[] {
  const text = files.read(path);
  if (text === undefined) throw new ConfError(`open() "${path}" failed (2: No such file or directory)`);
  if (++reading.opened > MAX_FILES) throw new ConfError(`open() "${path}" failed (24: Too many open files)`);
  const stream = [...tokens(text)];
  const last = text.split("\n").length;
  let next = 0;
  const block = (inside: string, level: number): Directive[] => {
    const found: Directive[] = [];
    const isFile = level === 0;
    for (;;) {
      const words: string[] = [];
      while (stream[next]?.mark === false) words.push((stream[next++] as Token).text);
      const mark = stream[next++];
      const at = `${path}:${mark?.line ?? last}`;
      if (mark === undefined) {
        if (words.length === 0 && isFile) return found;
        const missing = words.length === 0 ? '"}"' : '";" or "}"';
        throw new ConfError(`unexpected end of file, expecting ${missing} in ${at}`);
      }
      if (mark.text === "}" && words.length === 0 && !isFile) return found;
      const [name, ...args] = words;
      if (name === undefined || mark.text === "}") throw new ConfError(`unexpected "${mark.text}" in ${at}`);
      const opens = mark.text === "{";
      if (level > DEEPEST) throw new ConfError(`too many blocks in each other in ${at}`);
      if (inside !== "*") check(name, args, opens, inside, at);
      if (name === "include" && inside !== "*") found.push(...include(args[0] ?? "", inside, at));
      else if (opens) found.push({ name, args, at, block: block(BLOCKS[name] ?? "*", level + 1) });
      else found.push({ name, args, at });
    }
  };
  const include = (pattern: string, inside: string, at: string): readonly Directive[] => {
    const whole = pattern.startsWith("/") ? pattern : `/etc/nginx/${pattern}`;
    const slash = whole.lastIndexOf("/");
    const [before = "", after] = whole.slice(slash + 1).split("*");
    if (after === undefined) {
      if (!files.isFile(whole))
        throw new ConfError(`open() "${whole}" failed (2: No such file or directory) in ${at}`);
      return readFile(files, whole, inside, reading);
    }
    const names = (files.list(whole.slice(0, slash)) ?? []).filter(
      (name) => name.startsWith(before) && name.endsWith(after) && (before !== "" || !name.startsWith(".")),
    );
    return [...names]
      .sort(compareText)
      .flatMap((name) => readFile(files, whole.slice(0, slash + 1) + name, inside, reading));
  };
  return block(place, 0);
}

function check(name: string, args: readonly string[], opens: boolean, inside: string, at: string): void {
  // `server` is a block, except inside `upstream`, where it is a simple directive.
  const isSite = name === "server" && inside !== "u";
  const rule = isSite ? (["h", 0, 0, true] as const) : own(RULES, name);
  if (rule === undefined) {
    if (name === "server" || OTHERS.has(name)) return;
    if (
      (FAMILIES.test(name) || MORE_FAMILIES.test(name)) &&
      !Object.keys(RULES).some((known) => isTypoOf(known, name))
    )
      return;
    throw new ConfError(`unknown directive "${name}" in ${at}`);
  }
  const [places, least, most, block = false] = rule;
  if (!places.includes(inside)) throw new ConfError(`"${name}" directive is not allowed here in ${at}`);
  if (opens && !block) throw new ConfError(`directive "${name}" is not terminated by ";" in ${at}`);
  if (!opens && block) throw new ConfError(`directive "${name}" has no opening "{" in ${at}`);
  if (args.length < least || args.length > most)
    throw new ConfError(`invalid number of arguments in "${name}" directive in ${at}`);
}
