/** A proxy's access log lines and Prometheus counters. */
import { formatMicroTime, type ApiRequest } from "../kit/api";
import { MS, type Micros } from "../kit/kernel";
import { ipOf, type ProxyConfig, type Peer } from "./proxy-config";
import type { UpstreamResult } from "./upstream";

/** A completed request. */
export interface Done extends UpstreamResult {
  readonly request: ApiRequest;
  readonly from: Micros;
  readonly took: Micros;
  /** The client address, original destination (`ip:port`) and route. */
  readonly ip: string;
  readonly meant: string;
  readonly route: string;
}

/** Formats a line in Istio's default access log format. Source ports are not simulated. */
export function lineOf({
  request,
  response,
  why,
  from,
  took,
  address,
  cluster,
  passed,
  ip,
  meant,
  route,
}: Done): string {
  const said = (name: string): string => `"${request.headers[name] ?? "-"}"`;
  const bytes = (body: unknown): number =>
    (typeof body === "string" ? body : (JSON.stringify(body) ?? "")).length;
  const ms = Math.round(took / MS);
  return [
    `[${formatMicroTime(from).replace(/\d{3}Z$/, "Z")}] "${request.method} ${request.path} HTTP/1.1"`,
    `${response.status} ${why} - "-" ${bytes(request.body)} ${bytes(response.body)} ${ms} ${passed ? ms : "-"}`,
    ...["x-forwarded-for", "user-agent", "x-request-id", "host"].map(said),
    `"${address ?? "-"}" ${cluster?.name ?? "-"} - ${meant} ${ip} - ${route}`,
  ].join(" ");
}

/** The metric labels of an outbound request. */
export function seriesOf({ address = "", cluster, response }: Done, { self, peers }: ProxyConfig): string {
  const of = (side: string, peer: Peer | undefined): readonly (readonly [string, string | undefined])[] => [
    [`${side}_workload`, peer?.workload],
    [`${side}_workload_namespace`, peer?.namespace],
    [`${side}_app`, peer?.labels["app"]],
    [`${side}_version`, peer?.labels["version"]],
  ];
  const labels = [
    ["reporter", "source"],
    ...of("source", self),
    ...of("destination", peers[ipOf(address)]),
    ["destination_service", cluster?.name?.split("|")[3]],
    ["response_code", String(response.status)],
  ];
  const pairs = labels.map(([name, value = "unknown"]) => `${name}=${JSON.stringify(value)}`);
  return `istio_requests_total{${pairs.join(",")}}`;
}
