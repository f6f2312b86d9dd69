import type { DnsAnswer } from "../../../machine/wire/dns";
import { COREDNS_BUILD, COREDNS_VERSION } from "./version";

const SERVER = 'server="dns://:53"';

/** Renders CoreDNS's Prometheus metrics (`plugin/metrics`). */
export function metricsText(countsByCode: ReadonlyMap<DnsAnswer["code"], number>): string {
  const type = (name: string, kind: string, help: string): string[] => [
    `# HELP coredns_${name} ${help}`,
    `# TYPE coredns_${name} ${kind}`,
  ];
  const { go, revision } = COREDNS_BUILD;
  const all = [...countsByCode.values()].reduce((sum, count) => sum + count, 0);
  const responses = [...countsByCode].map(
    ([code, count]) => `coredns_dns_responses_total{rcode="${code}",${SERVER},view="",zone="."} ${count}`,
  );
  return [
    ...type("build_info", "gauge", "A metric with a constant '1' value labeled by version."),
    `coredns_build_info{goversion="${go}",revision="${revision}",version="${COREDNS_VERSION}"} 1`,
    ...type("dns_requests_total", "counter", "Counter of DNS requests made per zone, protocol and family."),
    `coredns_dns_requests_total{family="1",proto="udp",${SERVER},type="A",view="",zone="."} ${all}`,
    ...type("dns_responses_total", "counter", "Counter of response status codes."),
    ...responses,
    "",
  ].join("\n");
}
