/** Simulated and real Helm give the same verdict on charts: the same output, errors and exit code. */
import { mkdirSync, writeFileSync } from "node:fs";
import path from "node:path";
import { afterAll, beforeAll, describe, expect, it } from "vitest";
import { soakUnless } from "../../../../harness/soak";
import { openClientHarness, type ClientHarness } from "../../client-harness";
import { HAVE_CLIENTS, type ClientResult } from "../../programs";
import { CHART, CHARTS, LINT_LINES, type Files } from "./charts";
import { callsByType, callsOnText, EXPRESSIONS, SYNTAX, VALUES, VARYING, wrongCounts } from "./calls";
import { PageShell } from "../page-shell";

/** A prime, so that each part has calls with every type. */
const PARTS = 29;

describe.skipIf(!HAVE_CLIENTS)("Helm", () => {
  let world: ClientHarness;
  let page: PageShell;
  let charts = 0;
  const put = (folder: string, files: Files): void => {
    for (const [name, text] of Object.entries(files)) {
      if (text === undefined) continue;
      const file = path.join(world.home.folder, folder, name);
      mkdirSync(path.dirname(file), { recursive: true });
      writeFileSync(file, text);
      page.write(`${folder}/${name}`, text);
    }
  };
  beforeAll(async () => {
    world = await openClientHarness({ workers: 1, workload: "none" });
    page = new PageShell(world.cluster);
    put("calls", { "values.yaml": VALUES });
    for (const [name, files] of Object.entries(CHARTS)) put(name, { ...CHART, ...files });
  });
  afterAll(() => world.close());

  async function run(line: string): Promise<readonly [ours: ClientResult, theirs: ClientResult]> {
    const theirs = await world.home.shell(line);
    const atHome = (text: string): string => text.replaceAll(world.home.folder, "/root");
    const { stdout, stderr, code } = page.run(line);
    return [
      { stdout, stderr, code },
      { stdout: atHome(theirs.stdout), stderr: atHome(theirs.stderr), code: theirs.code },
    ];
  }

  /**
   * A failure ends a rendering, so each expression gets a chart, and one `helm lint` renders them all. Its warning
   * about an indented document shows the result.
   */
  async function differencesIn(expressions: readonly string[]): Promise<readonly object[]> {
    const folders = expressions.map((expression) => {
      const folder = `calls/${++charts}`;
      const result = VARYING.test(expression) ? "" : "{{ toJson $r }} {{ kindOf $r }}";
      put(folder, {
        "Chart.yaml": CHART["Chart.yaml"],
        "templates/a.yaml": `{{ $r := ${expression} }} # ${result}`,
      });
      return folder;
    });
    const [ours = [], theirs = []] = (
      await run(`helm lint --quiet -f calls/values.yaml --set int64=4 ${folders.join(" ")}`)
    ).map(({ stdout }) => stdout.split(/^==> Linting .*\n/m).slice(1));
    expect(theirs).toHaveLength(expressions.length);
    const compared = expressions.map((expression, i) => ({ expression, ours: ours[i], theirs: theirs[i] }));
    return compared.filter((one) => one.ours !== one.theirs);
  }

  it("evaluates expressions like real Helm", async () => {
    expect(await differencesIn(EXPRESSIONS)).toEqual([]);
  });

  it("reads constants and reports syntax errors like real Helm", async () => {
    expect(await differencesIn(SYNTAX)).toEqual([]);
  });

  it("counts bytes and changes case like real Helm", async () => {
    expect(await differencesIn(callsOnText())).toEqual([]);
  });

  it("knows the number of arguments of each function", async () => {
    expect(await differencesIn(wrongCounts())).toEqual([]);
  });

  for (let part = 0; part < PARTS; part++)
    it(`gives each parameter a value of each type, part ${part}`, soakUnless(part === 0), async () => {
      expect(await differencesIn(callsByType().filter((_, at) => at % PARTS === part))).toEqual([]);
    });

  it.each([...Object.keys(CHARTS).flatMap((name) => [`lint ${name}`, `template ${name}`]), ...LINT_LINES])(
    "matches real Helm: %s",
    async (line) => {
      const [ours, theirs] = await run(`helm ${line}`);
      expect(ours).toEqual(theirs);
    },
  );
});
