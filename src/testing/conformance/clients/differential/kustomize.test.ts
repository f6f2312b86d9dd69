/** Simulated and real `kubectl kustomize` produce the same objects and errors. */
import { mkdirSync, writeFileSync } from "node:fs";
import path from "node:path";
import { afterAll, beforeAll, describe, expect, it } from "vitest";
import { HAVE_CLIENTS } from "../programs";
import { openClientHarness, type ClientHarness } from "../client-harness";
import { BASE, KUSTOMIZATIONS } from "./kustomizations";
import { PageShell } from "./page-shell";

describe.skipIf(!HAVE_CLIENTS)("a kustomization", () => {
  let world: ClientHarness;
  let page: PageShell;
  const put = (name: string, text: string): void => {
    const file = path.join(world.home.folder, name);
    mkdirSync(path.dirname(file), { recursive: true });
    writeFileSync(file, text);
    page.write(name, text);
  };
  beforeAll(async () => {
    world = await openClientHarness({ workers: 1, workload: "none" });
    page = new PageShell(world.cluster);
    for (const [name, text] of Object.entries(BASE)) put(name, text);
  });
  afterAll(() => world.close());

  it.each(["base", ...Object.keys(KUSTOMIZATIONS)])(
    "matches the output of real kubectl: %s",
    async (name) => {
      const fixture = KUSTOMIZATIONS[name] ?? {};
      const files = typeof fixture === "string" ? { "kustomization.yaml": fixture } : fixture;
      for (const [file, text] of Object.entries(files)) put(`${name}/${file}`, text);
      const line = `kubectl kustomize ${name}`;
      const theirs = await world.home.shell(line);
      const { stdout, stderr, code } = page.run(line);
      expect(stdout).toBe(theirs.stdout);
      expect(stderr).toBe(theirs.stderr.replaceAll(world.home.folder, "/root"));
      expect(code).toBe(theirs.code);
    },
  );
});
