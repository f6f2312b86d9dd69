import texts from "virtual:sites";
import { describe, expect, it } from "vitest";
import { world } from "../machine/world";
import { outsideAddress } from "../machine/sites/sites";

const { visit } = world.sites.get();
const DEPLOYMENT = "examples/application/deployment.yaml";

describe("visit", () => {
  it.each([
    ["kubernetes.io", `/${DEPLOYMENT}`],
    ["raw.githubusercontent.com", `/kubernetes/website/main/content/en/${DEPLOYMENT}`],
    ["raw.githubusercontent.com", `/kubernetes/website/refs/heads/release-1.30/content/en/${DEPLOYMENT}`],
    ["github.com", `/kubernetes/website/raw/main/content/en/${DEPLOYMENT}`],
  ])("serves the same file at each of its URLs: %s%s", (host, path) => {
    expect(outsideAddress(host)).toMatch(/^198\.51\.100\.\d+$/);
    expect(visit(host, path)).toMatchObject({ status: 200, body: texts[`kubernetes.io/${DEPLOYMENT}`] });
  });

  it("redirects k8s.io to kubernetes.io", () => {
    const headers = { location: `https://kubernetes.io/${DEPLOYMENT}` };
    expect(visit("k8s.io", `/${DEPLOYMENT}`)).toMatchObject({ status: 302, headers });
  });

  it("serves dynamic responses from echo sites", () => {
    expect(visit("httpbin.org", "/status/418").status).toBe(418);
    expect(JSON.parse(visit("httpbin.org", "/get?a=1&b").body)).toMatchObject({ args: { a: "1", b: "" } });
    expect(visit("httpbin.org", "/nothing").status).toBe(404);
    expect(visit("ifconfig.me", "/").body).toMatch(/^[\d.]+\n$/);
    expect(outsideAddress("httpbin.org")).toMatch(/^198\.51\.100\.\d+$/);
  });

  it("lists directories, and returns 404 for unknown paths", () => {
    expect(visit("kubernetes.io", "/examples/").body).toContain(`https://kubernetes.io/${DEPLOYMENT}\n`);
    expect(visit("kubernetes.io", "/examples/no.yaml").status).toBe(404);
    expect(visit("kubernetes.io", "/constructor").status).toBe(404);
    expect(outsideAddress("nosuch.example")).toBeUndefined();
  });
});
