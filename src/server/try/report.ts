/** What came of a trial, for people and for machines. */
import { escapedMarkup } from "../../shared/markup";
import { twinWords } from "../../ui/i18n/twin";
import { printable } from "../printable";
import type { Trouble } from "./arrival";
import type { SecretsUsed } from "./secrets/choose";

export interface Report {
  readonly holds: boolean;
  readonly atLeast: number;
  /** What manifests name and do not bring. */
  readonly madeUp: readonly string[];
  /** What has or leads to pods that an operator makes for a custom object: nobody runs it here. */
  readonly untried: readonly { readonly id: string; readonly order: string }[];
  /** Workloads that keep no pod here. */
  readonly idle: readonly string[];
  /** What failed the twin's self-check, and why. */
  readonly twinFaults: readonly string[];
  /** Of these, the workloads that were to be judged: with any, there is no verdict. */
  readonly unjudged: readonly string[];
  /** Workloads of a twin that had no working copy in its dump either. */
  readonly down: readonly string[];
  /** None of the manifests has a pod here: that it holds says little. */
  readonly isEmpty: boolean;
  /** With which values of their secrets the manifests were tried. */
  readonly secrets: SecretsUsed;
  /** What never works; then no futures were lived. */
  readonly troubles: readonly Trouble[];
  /** Opens in the page, where something never works. */
  readonly session?: string;
  /** The worst first. */
  readonly futures: readonly {
    readonly what: string;
    readonly holds: boolean;
    readonly sentences: readonly string[];
    readonly least: Readonly<Record<string, number>>;
    readonly session?: string;
  }[];
}

const titleOf = (id: string): string => {
  const [kind = "", namespace = "", name = ""] = id.split("/");
  return `${kind} ${namespace === "default" ? name : `${namespace}/${name}`}`;
};

export function tableOf(report: Report): string {
  const { madeUp, untried, idle, troubles, session, futures, twinFaults, down } = report;
  const lines: string[] = [];
  if (twinFaults.length > 0)
    lines.push(`${twinWords().faultTitle}:`, ...twinFaults.map((text) => `  ${text}`), "");
  if (madeUp.length > 0)
    lines.push(`Made up, as the files name it and do not bring it: ${madeUp.join(", ")}`, "");
  for (const { id, order } of untried)
    lines.push(
      `Not tried: ${titleOf(id)}. The operator of ${order} would make its pods, and does not run here.`,
    );
  for (const id of idle) lines.push(`Not tried: ${titleOf(id)}. It has no pod here.`);
  for (const id of down) lines.push(`Not tried: ${titleOf(id)}. It had no working copy to begin with.`);
  if (untried.length + idle.length + down.length > 0) lines.push("");
  lines.push(...troubles.map((trouble) => `FAILS  ${troubleText(trouble)}`));
  if (session !== undefined) lines.push(`       See it: ${session}`);
  const width = Math.max(0, ...futures.map(({ what }) => what.length));
  for (const { what, holds, sentences, session: file } of futures) {
    lines.push(`${holds ? "holds" : "FAILS"}  ${what.padEnd(width)}  ${sentences.join(" ")}`);
    if (file !== undefined) lines.push(`${" ".repeat(width + 9)}See it: ${file}`);
  }
  return [...lines, "", ...aboutFiles(report), verdictText(report)].map(printable).join("\n");
}

const ABOUT_FILES: Readonly<Record<SecretsUsed, readonly string[]>> = {
  none: [
    "Each file holds the cluster and your manifests as they are. No Secret or password was found to replace.",
  ],
  replaced: [
    "Each file holds the cluster and your manifests.",
    "Values of Secrets, and of variables that look like secrets, are replaced.",
    "Numbers, booleans, names of objects and all else stay as they are.",
  ],
  real: [
    "Judged with the real values of your Secrets, as the manifests behave differently with others.",
    "So no file is written.",
  ],
};

const hasFiles = ({ session, futures }: Report): boolean =>
  session !== undefined || futures.some((future) => future.session !== undefined);

/** What the files hold that were written, or why there are none. */
export const aboutFiles = (report: Report): readonly string[] =>
  hasFiles(report) || report.secrets === "real" ? ABOUT_FILES[report.secrets] : [];

const troubleText = ({ id, reasons }: Trouble): string => `${titleOf(id)} never works. ${reasons.join(" ")}`;

function verdictText(report: Report): string {
  const { holds, isEmpty, idle, untried, atLeast, troubles, futures: lived } = report;
  if (troubles.length > 0) return "It does not hold: not everything works, even when nothing happens.";
  if (report.unjudged.length > 0)
    return "No verdict: pods that ran in your cluster did not start in its twin.";
  const all = lived.length;
  const fail = lived.filter((future) => !future.holds).length;
  const hint = hasFiles(report) ? " Drop a file on the page to see why." : "";
  if (!holds) return `It does not hold in ${fail} of ${all} futures.${hint}`;
  if (isEmpty) return "Nothing fails, but that says little: nothing in these files has a pod here.";
  const copies = atLeast === 1 ? "a copy that works" : `${atLeast} copies that work`;
  const futures = all === 1 ? "the one future" : `each of ${all} futures`;
  const tried =
    idle.length + untried.length + report.down.length + report.twinFaults.length > 0 ? " that was tried" : "";
  return `It holds: in ${futures}, every workload${tried} has ${copies} all the time.`;
}

export function junitOf({ troubles, futures, twinFaults, unjudged }: Report): string {
  const broken = [...(unjudged.length > 0 ? twinFaults : []), ...troubles.map(troubleText)];
  const cases = [
    { name: "everything works", failure: broken.map(printable).join("\n") },
    ...futures.map(({ what, holds, sentences }) => ({
      name: printable(what),
      failure: holds ? "" : printable(sentences.join(" ")),
    })),
  ];
  const failures = cases.filter(({ failure }) => failure !== "").length;
  return [
    '<?xml version="1.0" encoding="UTF-8"?>',
    `<testsuite name="kubarium try" tests="${cases.length}" failures="${failures}">`,
    ...cases.map(({ name, failure }) => {
      const inside = failure === "" ? "" : `<failure message="${escapedMarkup(failure)}"/>`;
      return `  <testcase classname="kubarium try" name="${escapedMarkup(name)}">${inside}</testcase>`;
    }),
    "</testsuite>",
    "",
  ].join("\n");
}
