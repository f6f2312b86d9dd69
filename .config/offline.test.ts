import { existsSync, mkdtempSync, readFileSync, realpathSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import path from "node:path";
import { build } from "vite";
import { expect, it, onTestFinished } from "vitest";
import { offline } from "./offline.mjs";

it("reports the cause of a failed build, and leaves the earlier service worker as it is", async () => {
  // Vite needs the real path, and the temporary folder is behind a link on macOS.
  const root = realpathSync.native(mkdtempSync(path.join(tmpdir(), "kubarium-offline-")));
  onTestFinished(() => rmSync(root, { recursive: true }));
  const inRoot = (name: string): string => path.join(root, name);
  writeFileSync(inRoot("index.html"), '<script type="module" src="./page.js"></script>');
  writeFileSync(inRoot("worker.js"), "console.log(BUILD);");
  const buildPage = (code: string): Promise<unknown> => {
    writeFileSync(inRoot("page.js"), code);
    return build({
      root,
      configFile: false,
      logLevel: "silent",
      plugins: [offline()],
      build: {
        rolldownOptions: {
          input: { index: inRoot("index.html"), "service-worker": inRoot("worker.js") },
          output: { entryFileNames: ({ name }) => (name === "index" ? "assets/[name].js" : "[name].js") },
        },
      },
    });
  };
  const workerCode = (): string => readFileSync(inRoot("dist/service-worker.js"), "utf8");

  await expect(buildPage('import "./missing.js";')).rejects.toThrow("missing.js");
  await buildPage("console.log(1);");
  const built = workerCode();
  expect(built).toMatch(/^const BUILD=.*"assets\/index\.js"/);
  expect(existsSync(inRoot("dist/assets/index.js.br"))).toBe(true);
  await expect(buildPage('import "./missing.js";')).rejects.toThrow("missing.js");
  expect(workerCode()).toBe(built);
});
