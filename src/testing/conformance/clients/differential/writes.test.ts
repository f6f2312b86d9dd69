/**
 * Runs mutating commands in real and simulated kubectl, each against its own cluster with the same seed. Output and
 * resulting state must match after every command.
 */
// Sweeps: tools/kubectl, testing/conformance/clients
import { writeFileSync } from "node:fs";
import path from "node:path";
import { afterAll, beforeAll, describe, expect, it } from "vitest";
import { compareText } from "../../../../shared/text/compare";
import { soakUnless } from "../../../harness/soak";
import { HAVE_CLIENTS, type ClientResult } from "../programs";
import { openClientHarness, type ClientHarness } from "../client-harness";
import { normalizeOutput, maskVolatile } from "./normalize";
import { normalizeResult } from "./compare";
import { KNOWN_DIFFERENT_COMMANDS } from "./known-differences";
import { PageShell } from "./page-shell";
import { SCRIPT_FILES } from "./script-files";
import { FIXTURES } from "./fixtures";
import { SCRIPTS } from "./writes";

/** The longest scripts. They repeat the commands of others on more data. */
const SOAK_SCRIPTS = new Set(["apply with other writers", "Deployment pod templates"]);

/** Virtual seconds for controllers to settle after each command. */
const SETTLE = 5;
/** Commands that sleep on the client's clock. */
const WAITS = /^kubectl drain/;
/** Kinds whose objects are compared after each line. */
const KINDS =
  "deployments,statefulsets,daemonsets,services,configmaps,secrets,hpa,rolebindings,jobs,cronjobs,nodes";

/** This annotation is written during a rollout, so its value depends on how long pods take to terminate. */
const REVISION = "deployment.kubernetes.io/revision";

interface StateObject {
  readonly kind: string;
  readonly metadata: {
    readonly name: string;
    readonly labels?: object;
    readonly annotations?: object;
    readonly managedFields?: readonly {
      readonly manager: string;
      readonly operation: string;
      readonly subresource?: string;
    }[];
  };
  readonly spec?: object;
  readonly data?: object;
  readonly subjects?: unknown;
}

/** The user-managed parts of objects, without controller status. */
function stateOf(page: PageShell): unknown {
  const { stdout } = page.run(`kubectl get ${KINDS} -n default -o json --show-managed-fields`);
  const { items } = JSON.parse(stdout) as { readonly items: readonly StateObject[] };
  return items.map(({ kind, metadata, spec, data, subjects }) => {
    const { name, labels, managedFields = [] } = metadata;
    const annotations = { ...metadata.annotations, [REVISION]: undefined };
    const managers = managedFields
      .filter(({ subresource }) => subresource !== "status")
      .map(({ manager, operation }) => `${manager} ${operation}`)
      .sort(compareText);
    const state = { kind, name, labels, annotations, managers, spec, data, subjects };
    return JSON.parse(maskVolatile(JSON.stringify(state))) as unknown;
  });
}

describe.skipIf(!HAVE_CLIENTS)("simulated kubectl matches real kubectl for mutating commands", () => {
  let real: ClientHarness;
  let ours: ClientHarness;
  let page: PageShell;
  let beside: PageShell;
  beforeAll(async () => {
    const config = { workers: 3, workload: "none" } as const;
    real = await openClientHarness(config);
    ours = await openClientHarness(config);
    page = new PageShell(ours.cluster);
    beside = new PageShell(real.cluster);
    for (const [name, text] of Object.entries({ ...FIXTURES, ...SCRIPT_FILES })) {
      writeFileSync(path.join(real.home.folder, name), text);
      page.write(name, text);
    }
  });
  afterAll(async () => {
    await real.close();
    await ours.close();
  });

  const comparable = (line: string, { code, stdout, stderr }: ClientResult): ClientResult => ({
    code,
    stdout: normalizeOutput(line, stdout),
    stderr: normalizeOutput(line, stderr),
  });

  for (const { name, lines } of SCRIPTS)
    describe.each([name])("%s", soakUnless(!SOAK_SCRIPTS.has(name)), () => {
      it.each(lines.filter((line) => !KNOWN_DIFFERENT_COMMANDS.has(line)))("%s", async (line) => {
        const running = real.home.shell(line);
        const theirs = normalizeResult(
          await (WAITS.test(line) ? real.time.runWhile(running) : running),
          real.clock,
        );
        const mine = normalizeResult(page.run(line), undefined);
        expect(comparable(line, mine)).toEqual(comparable(line, theirs));
        for (const world of [real, ours]) world.time.advance(SETTLE);
        expect(stateOf(page)).toEqual(stateOf(beside));
      });
    });
});
