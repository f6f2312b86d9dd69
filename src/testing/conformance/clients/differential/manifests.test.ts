/** Simulated and real kubectl report the same errors for common manifest mistakes. */
import { writeFileSync } from "node:fs";
import path from "node:path";
import { afterAll, beforeAll, describe, expect, it } from "vitest";
import { HAVE_CLIENTS } from "../programs";
import { openClientHarness, type ClientHarness } from "../client-harness";
import { maskVolatile } from "./normalize";
import { normalizeResult } from "./compare";
import { HEADER_MISTAKES, MANIFESTS } from "./manifests";
import { PageShell } from "./page-shell";

describe.skipIf(!HAVE_CLIENTS)("manifests with common mistakes", () => {
  let real: ClientHarness;
  let ours: ClientHarness;
  let page: PageShell;
  beforeAll(async () => {
    real = await openClientHarness({ workers: 1, workload: "none" });
    ours = await openClientHarness({ workers: 1, workload: "none" });
    page = new PageShell(ours.cluster);
  });
  afterAll(async () => {
    await real.close();
    await ours.close();
  });

  const lines = [
    ...Object.keys(MANIFESTS).map((name) => ["create", name]),
    ...Object.keys(HEADER_MISTAKES).map((name) => ["apply", name]),
  ] as const;
  it.each(lines)("kubectl %s matches real kubectl for the manifest %s", async (verb, name) => {
    const file = `${name}.yaml`;
    const text = MANIFESTS[name] ?? "";
    writeFileSync(path.join(real.home.folder, file), text);
    page.write(file, text);
    const line = `kubectl ${verb} -f ${file}`;
    const theirs = normalizeResult(await real.home.shell(line), real.clock);
    const mine = normalizeResult(page.run(line), undefined);
    expect(maskVolatile(JSON.stringify(mine))).toBe(maskVolatile(JSON.stringify(theirs)));
  });
});
