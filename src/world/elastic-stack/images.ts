/** Elasticsearch without TLS or authentication. With security enabled, a stand-in runs instead. */
import { json, JSON_TYPE, deferredResponse } from "../kit/responses";
import { debian, type Entry } from "../kit/entry";
import { SECOND, type Task } from "../kit/kernel";
import {
  MIB,
  namesOf,
  versionOf,
  type ProgramResponse,
  type ProgramRequest,
  type Call,
  type Executable,
} from "../kit/runtime";
import { compareText, jsonOrText } from "../kit/shared";
import { resolve } from "../kit/shell";
import { standIn, UNKNOWN } from "../kit/stand-in";
import { columns, Indices, refusal } from "./indices";
import { KIBANA } from "./kibana";
import { SHIPPERS } from "./shippers";

const CONFIG = "/usr/share/elasticsearch/config/elasticsearch.yml";
const SETTINGS = /discovery\.(?:type|seed_hosts|seed_providers)|cluster\.initial_master_nodes/;

/** The header that marks requests forwarded between nodes. */
const PASSED = "x-elastic-passed";

/** The cluster's node addresses, resolved from the seed hosts. The first holds all documents. */
function* nodesOf(call: Call): Task<readonly string[]> {
  const all: string[] = [];
  for (const seed of call.variables.get("discovery.seed_hosts")?.match(/[a-z][\w.-]*/gi) ?? []) {
    const found = yield* resolve(call.process, seed, namesOf(call), 2 * SECOND);
    if (found.ok) all.push(...found.value.addresses.toSorted(compareText));
  }
  return [...new Set([...all, call.process.ip])];
}

function* handleRequest(asked: ProgramRequest, call: Call, indices: Indices): Task<ProgramResponse> {
  const { path, text, headers } = asked;
  const cluster = { cluster_name: call.variables.get("cluster.name") ?? "docker-cluster" };
  const version = { number: versionOf(call.context, "9.2.2") };
  if (path === "/")
    return json({ name: call.context.sandbox.name, ...cluster, version, tagline: "You Know, for Search" });
  const nodes = headers[PASSED] === undefined ? yield* nodesOf(call) : [call.process.ip];
  const status = nodes.length === 1 && !indices.isEmpty ? "yellow" : "green";
  if (path.startsWith("/_cluster/health"))
    return json({ ...cluster, status, timed_out: false, number_of_nodes: nodes.length });
  if (path === "/_cat/health")
    return columns(
      ["cluster", "status", "node.total"],
      [[cluster.cluster_name, status, String(nodes.length)]],
      asked.query,
    );
  if (nodes[0] === call.process.ip)
    return indices.handle(asked, headers[PASSED] !== undefined || nodes.length > 1);
  const passes = { url: `http://${nodes[0]}:9200${text}`, headers: { ...headers, [PASSED]: "true" } };
  return {
    status: 200,
    body: "",
    passes,
    otherwise: () => refusal(503, "master_not_discovered_exception", "no master"),
  };
}

/** Indents a JSON response for `?pretty`. */
const indented = (given: ProgramResponse): ProgramResponse =>
  given.headers === JSON_TYPE
    ? { ...given, body: `${JSON.stringify(jsonOrText(String(given.body)), null, 2)}\n` }
    : given;

const served: Executable = (call) => {
  const usual = Number.parseInt(versionOf(call.context, "9"), 10) >= 8;
  if (!call.context.isMain || (call.variables.get("xpack.security.enabled") ?? String(usual)) !== "false")
    return standIn(call);
  const indices = new Indices(call.files);
  return standIn(call, (asked) =>
    deferredResponse(function* () {
      const given = yield* handleRequest(asked, call, indices);
      return asked.path === "/" || asked.query["pretty"] !== undefined ? indented(given) : given;
    }),
  );
};

/** Version 7 requires discovery settings or single-node mode. */
const checked: Executable = function* (call) {
  const { variables, words, files, context } = call;
  const said = [...variables.keys(), ...words, files.read(CONFIG) ?? ""];
  if (!context.isMain || said.some((text) => SETTINGS.test(text))) return yield* served(call);
  yield 10 * SECOND;
  call.err(
    "ERROR: [1] bootstrap checks failed\n[1]: the default discovery settings are unsuitable for production use; at " +
      "least one of [discovery.seed_hosts, discovery.seed_providers, cluster.initial_master_nodes] must be " +
      "configured\n",
  );
  return 78;
};

const image = (tags: string): Entry => ({
  ...UNKNOWN,
  names:
    "elasticsearch docker.elastic.co/elasticsearch/elasticsearch docker.elastic.co/elasticsearch/elasticsearch-oss",
  tags,
  base: [debian],
  size: 450 * MIB,
  exposes: [9200, 9300],
  anything: served,
});

export const IMAGES: readonly Entry[] = [
  image("1-6 8-9"),
  { ...image("7.0-17"), anything: checked },
  KIBANA,
  ...SHIPPERS,
];
