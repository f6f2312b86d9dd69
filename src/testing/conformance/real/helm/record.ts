/** Runs generated charts in the real Helm, to record its outputs or to compare them at once. */
import "../../../../engine/lazy/whole";
import { existsSync, mkdirSync, rmSync, writeFileSync } from "node:fs";
import path from "node:path";
import { shellWord } from "../../../../shared/text/shell-word";
import { ClientHome, type ClientResult } from "../../clients/programs";
import { generateCase } from "./generate";
import { outputOf, commandOf, RECORD_PATH, simulatedHelm, type Output } from "./simulate";

const RECORDED_CASES = 150;
const COMPARED_CASES = 300;
const CLIENTS = path.resolve(".cache/clients/1.36");
const REPORTS = "reports/real/helm";

function writeFiles(folder: string, files: Readonly<Record<string, string>>): void {
  for (const [name, text] of Object.entries(files)) {
    mkdirSync(path.dirname(path.join(folder, name)), { recursive: true });
    writeFileSync(path.join(folder, name), text);
  }
}

async function* realResults(first: number, count: number): AsyncGenerator<[seed: number, ClientResult]> {
  if (!existsSync(path.join(CLIENTS, "helm"))) throw new Error("Helm is missing: run npm run setup");
  const home = new ClientHome("/dev/null");
  try {
    for (let seed = first; seed < first + count; seed++) {
      const chart = generateCase(seed);
      writeFiles(path.join(home.folder, String(seed)), chart.files);
      const result = await home.shell(`cd ${seed} && ${shellWord(CLIENTS)}/${commandOf(chart)}`);
      yield [seed, { ...result, stderr: result.stderr.replaceAll(home.folder, "/root") }];
    }
  } finally {
    home.remove();
  }
}

export async function recordHelm(): Promise<void> {
  const outputs: Record<number, Output> = {};
  for await (const [seed, result] of realResults(1, RECORDED_CASES)) outputs[seed] = outputOf(result);
  writeFileSync(RECORD_PATH, `${JSON.stringify(outputs, undefined, 2)}\n`);
}

/** Warnings come before the error. */
const errorOf = ({ stderr }: ClientResult): string => stderr.slice(Math.max(stderr.search(/^Error: /m), 0));

function verdictOf(real: ClientResult, simulated: ClientResult): string {
  if ((real.code === 0) !== (simulated.code === 0)) return "fails-in-one";
  if (real.code === 0) return real.stdout === simulated.stdout ? "same-output" : "other-output";
  return errorOf(real) === errorOf(simulated) ? "same-error" : "other-words";
}

/** Keeps each case that differs, with both results. @throws if an output differs */
export async function compareHelm(first: number): Promise<void> {
  const simulate = simulatedHelm();
  const counts: Record<string, number> = {};
  let differences = 0;
  rmSync(REPORTS, { recursive: true, force: true });
  for await (const [seed, real] of realResults(first, COMPARED_CASES)) {
    const simulated = simulate(seed);
    const verdict = verdictOf(real, simulated);
    counts[verdict] = (counts[verdict] ?? 0) + 1;
    if (outputOf(real) !== outputOf(simulated)) differences++;
    if (verdict.startsWith("same")) continue;
    const chart = generateCase(seed);
    writeFiles(path.join(REPORTS, verdict, String(seed), "chart"), chart.files);
    writeFiles(path.join(REPORTS, verdict, String(seed)), {
      command: `${commandOf(chart)}\n`,
      real: outputOf(real) ?? errorOf(real),
      simulated: outputOf(simulated) ?? errorOf(simulated),
    });
  }
  console.log(counts);
  if (differences > 0) throw new Error(`${differences} of ${COMPARED_CASES} outputs differ: see ${REPORTS}`);
}
