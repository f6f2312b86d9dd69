import { expect, it } from "vitest";
import { shellWord } from "../../../../shared/text/shell-word";
import { addressesOf } from "./start-page";
import { addressOf, curlCommandOf, pageOf, typedAddress, visitOfForm } from "./visit";

it.each([
  ["localhost:8080", "http://localhost:8080/"],
  [" https://shop.example/a b#top ", "https://shop.example/a%20b"],
  ["file:///etc/passwd", undefined],
  ["two words", undefined],
])("resolves the typed address %s to %s", (typed, url) => expect(typedAddress(typed)).toBe(url));

it("resolves relative links, and rejects non-HTTP schemes", () => {
  expect(addressOf("../b?c", "http://a:81/x/y/z")).toBe("http://a:81/x/b?c");
  expect(addressOf("javascript:alert(1)", "http://a/")).toBeUndefined();
});

it("shell-quotes page and user input", () => {
  const visit = visitOfForm("http://a/$(reboot)'", "POST", new URLSearchParams({ "@x": "; b" }));
  const line = curlCommandOf(visit, { login: "u:`p`" });
  expect(line).toContain(`curl ${shellWord("http://a/$(reboot)'")} `);
  expect(line).toMatch(/ -d %40x=%3B\+b .* -u 'u:`p`'$/);
});

it("parses HTML, plain text, an oversized page and a failure", () => {
  const read = (out: string, code = 0) => pageOf({ url: "http://a/" }, code, out, "curl: (7) Refused\n");
  expect(read("<p>\n\n404 http://a/b text/html; charset=utf-8")).toEqual({
    kind: "html",
    url: "http://a/b",
    status: 404,
    body: "<p>\n",
    isCut: false,
  });
  expect(read("<p>\n200 http://a/ text/plain").kind).toBe("text");
  const fields = read(`${"<input>".repeat(5000)}\n200 http://a/ text/html`);
  expect(fields).toMatchObject({ body: "<input>".repeat(60), isCut: true });
  expect(read("\n000 https://a/ ", 60)).toMatchObject({ kind: "untrusted", url: "https://a/" });
  expect(read("\n000 http://b/ ", 6)).toMatchObject({ kind: "failed", unknownHost: "b" });
  expect(read("", 7)).toEqual({ kind: "failed", url: "http://a/", why: "Refused" });
});

it.each([
  ["ClusterIP", [], "80/TCP", "", []],
  ["NodePort", [], "80:30080/TCP,53:30053/UDP", "", ["http://10.0.0.2:30080/"]],
  ["LoadBalancer", ["pending"], "443:30443/TCP", "", ["https://10.0.0.2:30443/"]],
  [
    "LoadBalancer",
    ["203.0.113.1"],
    "15021:1/TCP,80:2/TCP",
    "app=web",
    ["http://203.0.113.1/", "http://203.0.113.1:15021/"],
  ],
  ["Ingress", ["203.0.113.1"], "80", "shop.example,*", ["http://shop.example/", "http://203.0.113.1/"]],
])("lists the external URLs of %s %j", (type, external, ports, selector, urls) => {
  const view = { id: "", namespace: "", name: "", clusterIP: "", readyEndpoints: 0 };
  expect(addressesOf({ ...view, type, external, ports, selector }, "10.0.0.2")).toEqual(urls);
});
