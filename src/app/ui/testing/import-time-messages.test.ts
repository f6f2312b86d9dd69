import { expect, it, vi } from "vitest";

const early = vi.hoisted((): { read: string[] } => ({ read: [] }));

vi.mock("../../i18n/en/text", () => ({
  text: new Proxy(
    {},
    {
      get: (_, name) => {
        early.read.push(String(name));
        return {};
      },
    },
  ),
}));

it("reads no messages at import time, before translations have loaded", async () => {
  vi.stubGlobal("self", globalThis);
  // Workers are not part of the page, and the address is corrected at import, which needs a window.
  const modules = import.meta.glob([
    "../**/*.{ts,tsx}",
    "!../**/*.test.ts",
    "!../../i18n/**",
    "!../pages/startup/service-worker.ts",
    "!../pages/startup/correct-address.ts",
    "!../**/*.worker.ts",
  ]);
  const found: string[] = [];
  for (const [path, load] of Object.entries(modules)) {
    early.read = [];
    await load();
    if (early.read.length > 0) found.push(`${path}: text.${early.read.join(", text.")}`);
  }
  expect(found).toEqual([]);
});
