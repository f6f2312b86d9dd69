import { JSON_TYPE } from "../kit/responses";
import { parseGoDuration } from "../kit/api";
import { debian, behaviorWith, type Entry } from "../kit/entry";
import { flagOf } from "../kit/flags";
import {
  behave,
  MIB,
  type ProgramResponse,
  type ProgramRequest,
  type Call,
  type Executable,
} from "../kit/runtime";
import { standIn } from "../kit/stand-in";
import { gatewayMaker } from "./controller";
import { envoy } from "./envoy";
import { yages } from "./grpc";
import { ENVOY } from "./implementations";
import { configOf, envoyByFile } from "./static-config";

/** The backend from the Gateway API examples. Echoes the request and the pod's identity. */
const echoBasic: Executable = function* (call: Call) {
  const { variables } = call;
  const handleRequest = ({ path, method, headers, query }: ProgramRequest): ProgramResponse => {
    const { host = "", ...others } = headers;
    const listed = Object.entries(others).map(([name, value]) => [
      name.replaceAll(/(^|-)([a-z])/g, (_, dash: string, letter: string) => dash + letter.toUpperCase()),
      [value],
    ]);
    const facts = {
      path,
      host,
      method,
      proto: "HTTP/1.1",
      headers: Object.fromEntries(listed) as Record<string, string[]>,
      namespace: variables.get("NAMESPACE") ?? "",
      ingress: "",
      service: variables.get("SERVICE_NAME") ?? "",
      pod: variables.get("POD_NAME") ?? "",
    };
    // Clients can request response headers and a delay.
    const wished = [...(headers["x-echo-set-header"] ?? "").matchAll(/([\w-]+):\s*([^,]*)/g)];
    const added = Object.fromEntries(wished.map(([, name = "", value = ""]) => [name.toLowerCase(), value]));
    const wait = Math.max(0, parseGoDuration(query["delay"] ?? "") ?? 0);
    return { status: 200, headers: { ...JSON_TYPE, ...added }, body: JSON.stringify(facts, null, 1), wait };
  };
  const serving = { ports: [3000], latency: [300, 2000], cpuPerRequest: 300, handleRequest } as const;
  return yield* behave(behaviorWith({ serving, memoryBytes: 10 * MIB }), call);
};

/** Runs Envoy for a Gateway or from a configuration file. Other uses get a stand-in. */
const proxy: Executable = (call) => {
  if (flagOf(call.words, "xds-server") !== undefined) return envoy(call);
  return call.files.isFile(configOf(call)) ? envoyByFile(call) : standIn(call);
};

export const IMAGES: readonly Entry[] = [
  {
    names: "envoyproxy/gateway",
    callsApi: true,
    tags: "1.0-6",
    base: [],
    size: 42 * MIB,
    tools: "none",
    entrypoint: ["/usr/local/bin/envoy-gateway"],
    cmd: ["server"],
    user: "65532",
    programs: { "envoy-gateway": gatewayMaker(ENVOY) },
  },
  {
    names: "envoyproxy/envoy",
    tags: "*",
    base: [],
    size: 55 * MIB,
    tools: "debian",
    entrypoint: ["envoy"],
    user: "65532",
    programs: { envoy: proxy },
  },
  {
    names:
      "gcr.io/k8s-staging-gateway-api/echo-basic registry.k8s.io/gateway-api/echo-basic " +
      "gcr.io/k8s-staging-ingressconformance/echoserver",
    tags: "*",
    base: [debian],
    size: 8 * MIB,
    tools: "none",
    entrypoint: ["/echo-basic"],
    programs: { "echo-basic": echoBasic },
  },
  {
    names: "ghcr.io/projectcontour/yages quay.io/mhausenblas/yages",
    tags: "*",
    base: [],
    size: 6 * MIB,
    tools: "none",
    entrypoint: ["/yages"],
    programs: { yages },
  },
];
