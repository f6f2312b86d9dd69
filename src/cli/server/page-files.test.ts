import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import path from "node:path";
import { expect, it, onTestFinished } from "vitest";
import { pageFiles } from "./page-files";

const HTML = "<head></head>ü";

it.each([
  ["/", '<head><meta name="server" content="1"></head>ü'],
  ["/kubarium.html", HTML],
  ["/kubarium", HTML],
  ["/kubarium%2Ehtml", "not found\n"],
])("marks the page with its server, but never kubarium.html: %s", async (pathname, html) => {
  const dir = mkdtempSync(path.join(tmpdir(), "kubarium-page-"));
  onTestFinished(() => rmSync(dir, { recursive: true }));
  for (const name of ["index.html", "kubarium.html"]) writeFileSync(path.join(dir, name), HTML);
  const response = await pageFiles(dir, "server")(new Request(`http://127.0.0.1${pathname}`), pathname);
  expect(await response.text()).toBe(html);
  expect(response.headers.get("content-security-policy")).toBe("frame-ancestors 'none'");
});
