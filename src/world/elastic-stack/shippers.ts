/** Filebeat and Fluentd: tail files and send each new line to Elasticsearch. */
import { formatTime } from "../kit/api";
import { debian, type Entry } from "../kit/entry";
import { flagOf } from "../kit/flags";
import { SECOND, type Task } from "../kit/kernel";
import { MIB, namesOf, versionOf, type Call, type Executable } from "../kit/runtime";
import { at, isRecord, recordsIn, textsIn } from "../kit/shared";
import { fetchUrl, FileError, parseUrl, programs, type Files } from "../kit/shell";
import { standIn, UNKNOWN } from "../kit/stand-in";

const EVERY = 5 * SECOND;

interface Shipping {
  /** The last path segment may contain one `*`. */
  readonly paths: readonly string[];
  readonly server: string;
  /** The index name without its date suffix. */
  readonly index: string;
  /** Returns undefined to drop the line. */
  readonly documentOf: (line: string, path: string) => object | undefined;
}

/** The paths and contents of the files that match a pattern. */
function filesAt(files: Files, pattern: string): readonly (readonly [string, string])[] {
  const [, folder = "", start = "", end] = /^(.*)\/([^*]*)(?:\*(.*))?$/.exec(pattern) ?? [];
  try {
    const names =
      end === undefined
        ? [start]
        : (files.list(folder) ?? []).filter((one) => one.startsWith(start) && one.endsWith(end));
    return names.flatMap((name) =>
      files.read(`${folder}/${name}`)
        ? [[`${folder}/${name}`, files.read(`${folder}/${name}`) ?? ""] as const]
        : [],
    );
  } catch (e) {
    if (!(e instanceof FileError)) throw e;
    return [];
  }
}

/**
 * The offset and content of the last line sent. The content is needed because old lines may be removed from the file.
 */
type Mark = readonly [end: number, line: string];

function linesAfter(text: string, [end, line]: Mark = [0, ""]): readonly string[] {
  const found = text.startsWith(line, end - line.length) ? end - line.length : text.lastIndexOf(line);
  return text
    .slice(found < 0 ? 0 : found + line.length)
    .split("\n")
    .slice(0, -1);
}

/** Lines that fail to send are retried. */
function* ship(call: Call, { paths, server, index, documentOf }: Shipping): Task {
  const { process, files } = call;
  const url = parseUrl(`${/:\d+$/.test(server) ? server : `${server}:9200`}/_bulk`);
  let marks = new Map<string, Mark>();
  let wasSent = true;
  process.kernel.setQuiet(true);
  for (;;) {
    yield EVERY;
    const now = formatTime(process.wallTime);
    const head = JSON.stringify({ index: { _index: `${index}-${now.slice(0, 10).replaceAll("-", ".")}` } });
    const next = new Map<string, Mark>();
    let body = "";
    for (const [path, text] of paths.flatMap((one) => filesAt(files, one))) {
      const lines = linesAfter(text, marks.get(path));
      const last = lines.at(-1);
      next.set(
        path,
        last === undefined ? (marks.get(path) ?? [0, ""]) : [text.lastIndexOf("\n") + 1, `${last}\n`],
      );
      for (const document of lines.flatMap((line) => documentOf(line, path) ?? []))
        body += `${head}\n${JSON.stringify({ "@timestamp": now, ...document })}\n`;
    }
    const request = url && { url, method: "POST", headers: { "content-type": "application/x-ndjson" }, body };
    const sent =
      body === ""
        ? undefined
        : request && (yield* fetchUrl(process, request, { names: namesOf(call), timeout: EVERY }));
    const isSent = body === "" || (sent?.ok === true && sent.status === 200);
    if (isSent) marks = next;
    else if (wasSent)
      call.err(
        `${now} ERROR Failed to connect to ${server}: ${sent?.ok === false ? sent.failure : "bad answer"}\n`,
      );
    wasSent = isSent;
  }
}

function shipping(call: Call, how: Shipping): Task<number> {
  call.process.spawn("ship", ship(call, how));
  // A stand-in serves the probe and metrics ports.
  return standIn(call);
}

/** Flattens settings to dotted keys, such as `output.elasticsearch.hosts`. */
const flat = (value: unknown, name = ""): readonly (readonly [string, unknown])[] =>
  isRecord(value)
    ? Object.entries(value).flatMap(([key, one]) => flat(one, name === "" ? key : `${name}.${key}`))
    : [[name, value]];

const CONFIG = "/usr/share/filebeat/filebeat.yml";

/** Supports log file inputs and one Elasticsearch output. Other configurations run a stand-in. */
const filebeat: Executable = (call) => {
  const text = (call.files.read(flagOf(call.words, "c") ?? CONFIG) ?? "").replaceAll(
    /\$\{(\w+)(?::([^}]*))?\}/g,
    (_, name: string, usual: string | undefined) => call.variables.get(name) ?? usual ?? "",
  );
  const read = programs.get().yaml.read(text);
  const settings = new Map(flat(read.ok ? read.value : undefined));
  const inputs = recordsIn(settings.get("filebeat.inputs"));
  const paths = inputs.flatMap((one) => (one["enabled"] === false ? [] : textsIn(one["paths"])));
  const [server] = textsIn(settings.get("output.elasticsearch.hosts"));
  const isKnown =
    [...settings.keys()].every((name) =>
      /^(?:filebeat\.inputs|output\.elasticsearch\.hosts|logging\..*)$/.test(name),
    ) &&
    inputs.every(
      (one) =>
        /^(?:log|filestream)$/.test(String(at(one, "type"))) &&
        Object.keys(one).every((name) => /^(?:type|id|enabled|paths)$/.test(name)),
    ) &&
    paths.every((path) => /^\/[^*]*(?:\*[^*/]*)?$/.test(path));
  if (!call.context.isMain || server === undefined || !isKnown) return standIn(call);
  const host = { name: call.context.sandbox.name };
  const documentOf = (message: string, path: string): object => ({ message, log: { file: { path } }, host });
  return shipping(call, { paths, server, index: `filebeat-${versionOf(call.context, "6.4.2")}`, documentOf });
};

/** Tails the node's container logs, parsing them as Docker JSON by default. */
const fluentd: Executable = (call) => {
  const { variables, context } = call;
  const setting = (name: string): string | undefined => variables.get(`FLUENT_${name}`);
  const host = setting("ELASTICSEARCH_HOST");
  const isOwn = context.container.mounts.some(({ containerPath }) =>
    containerPath.startsWith("/fluentd/etc"),
  );
  if (!context.isMain || host === undefined || isOwn) return standIn(call);
  const isJson = (setting("CONTAINER_TAIL_PARSER_TYPE") ?? "json") === "json";
  const warned = new Set<string>();
  const documentOf = (line: string, path: string): object | undefined => {
    const [, pod_name, namespace_name, container_name] = /([^/_]+)_([^_]+)_(.+)-\w+\.log$/.exec(path) ?? [];
    const [, time = "", stream, message] = /^(\S+) (\w+) \w (.*)$/.exec(line) ?? [];
    if (!isJson)
      return {
        "@timestamp": time,
        stream,
        message,
        kubernetes: { pod_name, namespace_name, container_name },
      };
    if (!warned.has(path))
      call.out(`[warn]: #0 [in_tail_container_logs] pattern not matched: ${JSON.stringify(line)}\n`);
    warned.add(path);
    return undefined;
  };
  return shipping(call, {
    paths: [setting("CONTAINER_TAIL_PATH") ?? "/var/log/containers/*.log"],
    server: `${setting("ELASTICSEARCH_SCHEME") ?? "http"}://${host}:${setting("ELASTICSEARCH_PORT") ?? 9200}`,
    index: setting("ELASTICSEARCH_LOGSTASH_PREFIX") ?? "logstash",
    documentOf,
  });
};

const image = (names: string, anything: Executable): Entry => ({
  ...UNKNOWN,
  names,
  tags: "any",
  base: [debian],
  size: 100 * MIB,
  anything,
});

export const SHIPPERS: readonly Entry[] = [
  image("docker.elastic.co/beats/filebeat docker.elastic.co/beats/filebeat-oss elastic/filebeat", filebeat),
  {
    ...image("kodekloud/filebeat-configured", filebeat),
    files: {
      [CONFIG]:
        "filebeat.inputs:\n  - type: log\n    paths: [/var/log/event-simulator/*.log]\n" +
        'output.elasticsearch:\n  hosts: ["elasticsearch:9200"]\n',
    },
  },
  image("fluent/fluentd-kubernetes-daemonset", fluentd),
];
