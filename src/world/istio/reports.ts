/** A proxy's access log lines and Prometheus counters. */
import { formatMicroTime, type ApiRequest } from "../kit/api";
import { MS, type Micros } from "../kit/kernel";
import { ipOf, type ProxyConfig, type Peer } from "./proxy-config";
import type { UpstreamResult } from "./upstream";

/** A request that is over. */
export interface Done extends UpstreamResult {
  readonly request: ApiRequest;
  readonly from: Micros;
  readonly took: Micros;
  /** The client address, original destination (`ip:port`) and route. */
  readonly ip: string;
  readonly meant: string;
  readonly route: string;
}

/** Istio's own format. Connections have no ports at their near ends here. */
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

/** The labels under which a request that a proxy has sent out is counted. */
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
