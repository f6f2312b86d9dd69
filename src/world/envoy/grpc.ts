/** Converts GRPCRoutes to HTTPRoutes, since gRPC calls are requests for `/service/method`. */
import type { GrpcMatch, GrpcRoute, HttpRoute, RouteMatch } from "../kit/api";
import { behaviorWith } from "../kit/entry";
import { behave, MIB, type ProgramResponse, type ProgramRequest, type Executable } from "../kit/runtime";
import { at, readJson, textIn } from "../kit/shared";

function pathOf({ type, service, method }: NonNullable<GrpcMatch["method"]> = {}): NonNullable<
  RouteMatch["path"]
> {
  if (type === "RegularExpression" || (service === undefined && method !== undefined))
    return { type: "RegularExpression", value: `/(?:${service ?? "[^/]+"})/(?:${method ?? "[^/]+"})` };
  return method === undefined
    ? { value: `/${service ?? ""}` }
    : { type: "Exact", value: `/${service}/${method}` };
}

/** Preserves `kind`, which listeners and ReferenceGrants match on. */
export const asHttpRoute = (route: GrpcRoute): HttpRoute => ({
  ...route,
  kind: "GRPCRoute",
  spec: {
    ...route.spec,
    rules: (route.spec.rules ?? [{}]).map(({ matches = [], ...rule }) => ({
      ...rule,
      matches: matches.map(({ method, headers = [] }) => ({ path: pathOf(method), headers })),
    })),
  },
});

function echo({ path, request }: ProgramRequest): ProgramResponse {
  const body = at(request, "body");
  const text = textIn(typeof body === "string" ? readJson(body) : body, "text");
  const answers = new Map<string, unknown>([
    ["/yages.Echo/Ping", { text: "pong" }],
    ["/yages.Echo/Reverse", { text: Array.from(text).toReversed().join("") }],
    [
      "/grpc.reflection.v1alpha.ServerReflection/ServerReflectionInfo",
      ["grpc.reflection.v1alpha.ServerReflection", "yages.Echo"],
    ],
  ]);
  const headers = { "content-type": "application/grpc" };
  return answers.has(path)
    ? { status: 200, headers, body: JSON.stringify(answers.get(path)) }
    : { status: 404, body: "" };
}

/** The gRPC echo server used in routing guides. */
export const yages: Executable = (call) => {
  const serving = { ports: [9000], latency: [300, 2000], cpuPerRequest: 300, handleRequest: echo } as const;
  return behave(behaviorWith({ serving, memoryBytes: 8 * MIB }), call);
};
