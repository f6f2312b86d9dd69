import { expect, it } from "vitest";
import { contentSecurityPolicy } from "./html.mjs";

it("allows only the page's own inline scripts", () => {
  // Chromium reports this hash when it blocks the script.
  const html = `<script>alert('Hello, world.');</script><script type="module" src="./a.js"></script>`;
  expect(contentSecurityPolicy(html)).toContain(
    "script-src 'self' 'sha256-qznLcsROx4GACP2dm0UCKCzCG+HiZ1guq6ZZDob/Tng='; ",
  );
});

it("hashes a script with CRLF as browsers do", () => {
  expect(contentSecurityPolicy("<script>a;\r\nb;</script>")).toBe(
    contentSecurityPolicy("<script>a;\nb;</script>"),
  );
});
