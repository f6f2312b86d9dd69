import { shellWord } from "../../../../shared/text/shell-word";
import { ClusterHarness } from "../../../harness/cluster-harness";
import { PageShell } from "../../clients/differential/page-shell";
import type { ClientResult } from "../../clients/programs";
import { generateCase, type ChartCase } from "./generate";

export const RECORD_PATH = "src/testing/conformance/real/helm/testdata/outputs.json";

/** The output of `helm template`, or null if it fails. */
export type Output = string | null;

export const outputOf = ({ code, stdout }: ClientResult): Output => (code === 0 ? stdout : null);

export const commandOf = ({ flags }: ChartCase): string =>
  ["helm template demo .", ...flags.map((flag) => shellWord(flag))].join(" ");

/** Boots a cluster. @returns a function that runs the case of a seed in its terminal */
export function simulatedHelm(): (seed: number) => ClientResult {
  const page = new PageShell(new ClusterHarness({ masters: 1, workers: 1, workload: "none" }).cluster);
  return (seed) => {
    const chart = generateCase(seed);
    for (const [name, text] of Object.entries(chart.files)) page.write(`${seed}/${name}`, text);
    const result = page.run(`cd /root/${seed} && ${commandOf(chart)}`);
    page.run(`cd && rm -r ${seed}`);
    return result;
  };
}
