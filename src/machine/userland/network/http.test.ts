import { describe, expect, it } from "vitest";
import { makeAuthority } from "../../../shared/pki/authorities";
import type { ApiRequest } from "../../../shared/http/http";
import { SECOND } from "../../kernel/time";
import { idle, serving, createTestNetwork } from "../../kernel/test-network";
import type { DnsQuery } from "../../wire/dns";
import { fetchUrl, parseUrl, type HttpOptions, type HttpOutcome, type HttpRequest, type Url } from "./http";
import { curlFailure, wgetFailure } from "./http-errors";
import { candidates } from "./resolver";

describe("names and addresses", () => {
  const dns = { servers: [], searches: ["default.svc.cluster.local", "svc.cluster.local"], ndots: 5 };

  it.each([
    ["web", ["web.default.svc.cluster.local", "web.svc.cluster.local", "web"]],
    [
      "a.b.c.d.e.f",
      ["a.b.c.d.e.f", "a.b.c.d.e.f.default.svc.cluster.local", "a.b.c.d.e.f.svc.cluster.local"],
    ],
    ["web.default.svc.cluster.local.", ["web.default.svc.cluster.local"]],
  ])("expands %s to the search candidates %j", (name, expected) => {
    expect(candidates(name, dns)).toEqual(expected);
  });

  it.each([
    ["http://web:8080/x?y", { scheme: "http", host: "web", port: 8080, path: "/x?y" }],
    ["web", { scheme: "http", host: "web", port: 80, path: "/" }],
    ["https://u:p@web?a=b#c", { scheme: "https", host: "web", port: 443, path: "/?a=b" }],
    ["http://web:0/", undefined],
    ["http:///x", undefined],
    ["ftp://web", undefined],
    ["http://a b/", undefined],
  ])("%s", (text, expected) => {
    expect(parseUrl(text)).toEqual(expected);
  });
});

const AUTHORITY = makeAuthority("ours").certificate;

/** Sets up a client, plus HTTP, HTTPS, unresponsive and DNS servers on another host. */
function network() {
  const { kernel, a, b, c } = createTestNetwork();
  const echo = serving(80, (x) => x.respond({ status: 200, headers: {}, body: x.request }));
  b.start("plain", echo);
  b.start(
    "silent",
    serving(81, () => {}),
  );
  b.start("secure", function* secure(process) {
    const certificate = { issuer: AUTHORITY, names: ["secure.svc"] };
    process.listen(443, (x) => x.respond({ status: 403, headers: {}, body: "no\n" }), certificate);
    for (;;) yield 3600 * SECOND;
  });
  const known = new Set(["secure.svc", "other.svc", "web.svc"]);
  b.start(
    "dns",
    serving(53, (x) => {
      const found = known.has((x.request as DnsQuery).name);
      x.respond({ code: found ? "NOERROR" : "NXDOMAIN", addresses: found ? [b.ip] : [] });
    }),
  );
  const client = idle(a);
  const names = {
    hosts: () => "# ours\n127.0.0.1\tlocalhost\n10.0.0.2  box web # the other one\n",
    dns: { servers: [b.ip], searches: ["svc"], ndots: 5 },
  };
  const send = (url: string, request: Partial<HttpRequest> = {}, options: Partial<HttpOptions> = {}) => {
    const whole = { url: parseUrl(url) as Url, ...request };
    const thread = client.spawn("ask", fetchUrl(client, whole, { names, timeout: 4 * SECOND, ...options }));
    kernel.runUntil(kernel.now + 60 * SECOND);
    return thread.done.value as HttpOutcome;
  };
  return { a, b, c, send };
}

describe("requests", () => {
  const { a, b, c, send } = network();

  it("sends the method, headers and parsed JSON body", () => {
    const headers = { "content-type": "application/json" };
    const outcome = send("http://web/x?a=1&b", { method: "POST", headers, body: '{"n":1}' });
    expect(outcome.ok && (JSON.parse(outcome.body) as ApiRequest)).toEqual({
      method: "POST",
      path: "/x",
      query: { a: "1", b: "" },
      headers: { host: "web", ...headers },
      body: { n: 1 },
    });
  });

  it("resolves names from /etc/hosts, including localhost", () => {
    expect(send("http://box/")).toMatchObject({ ok: true, status: 200 });
    expect(send("http://localhost/")).toMatchObject({ failure: "refused", address: "127.0.0.1" });
    a.start(
      "here",
      serving(80, (x) => x.respond({ status: 200, headers: {}, body: "here" })),
    );
    expect(send("http://localhost/")).toMatchObject({ body: "here" });
    expect(send("http://127.0.0.1/")).toMatchObject({ body: "here" });
  });

  it("verifies the server certificate", () => {
    expect(send("https://secure/")).toMatchObject({ failure: "untrusted" });
    expect(send("https://secure.svc/")).toMatchObject({ failure: "untrusted" });
    const trust = `# more than one\n${makeAuthority("x").certificate}${AUTHORITY}`;
    expect(send("https://secure.svc/", {}, { trust })).toMatchObject({ status: 403, body: "no\n" });
    expect(send("https://other.svc/", {}, { trust })).toMatchObject({ failure: "misnamed" });
    expect(send("https://other.svc/", {}, { trust: "anybody" })).toMatchObject({ status: 403 });
    expect(send("https://web:80/")).toMatchObject({ failure: "no-tls" });
    expect(send("http://web:443/")).toMatchObject({ status: 400 });
  });

  it("reports a non-HTTP response as a connection reset", () => {
    expect(send("http://web:53/")).toMatchObject({ failure: "reset" });
  });

  it("reports connection failures with curl's and wget's messages", () => {
    const words = (url: string) => {
      const outcome = send(url);
      if (outcome.ok) return [];
      const { code, text } = curlFailure(outcome, parseUrl(url) as Url);
      return [code, text.split("\n")[0], wgetFailure(outcome, parseUrl(url) as Url)];
    };
    expect(words("http://nowhere")).toEqual([6, "Could not resolve host: nowhere", "bad address 'nowhere'"]);
    expect(words("http://web:82/")).toEqual([
      7,
      "Failed to connect to web port 82 after 1 ms: Could not connect to server",
      "can't connect to remote host (10.0.0.2): Connection refused",
    ]);
    expect(words("http://web:81/")).toEqual([
      28,
      "Operation timed out after 4000 milliseconds with 0 bytes received",
      "download timed out",
    ]);
    c.powerOff();
    expect(words(`http://${c.ip}/`)).toEqual([
      28,
      "Connection timed out after 4000 milliseconds",
      "download timed out",
    ]);
    b.processes.get("dns")?.kill();
    expect(send("http://nowhere")).toMatchObject({ failure: "no-dns" });
  });
});
