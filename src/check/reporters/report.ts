/** What came of a trial, for people and for machines. */
import type { Assumption } from "../assumptions";
import { groupBy } from "../../shared/group-by";
import { escapedMarkup } from "../../shared/markup";
import { plural } from "../../ui/i18n/en/plural";
import { twinWords } from "../../ui/i18n/twin";
import { printable } from "../../server/printable";
import type { StartupFailure } from "../evaluation/readiness";
import { fails, type Violation, type WorkloadFinding } from "../evaluation/findings";
import type { SecretsUsed } from "../secrets/choose";
import { SETTINGS_FILE } from "../input/settings";

export interface Report {
  readonly holds: boolean;
  readonly assumptions: readonly Assumption[];
  /** Scenarios that were selected and could not be run. They are not in `futures`. */
  readonly notTried: readonly { readonly what: string; readonly reason: string }[];
  /** For workloads that have no number of their own. */
  readonly atLeast: number;
  /** The numbers of those that have another one. */
  readonly atLeastOf: Readonly<Record<string, number>>;
  /** Names under `at-least` in the settings that fit no workload. */
  readonly unknownNames: readonly string[];
  /** Each once, the worst first; accepted ones, too. */
  readonly findings: readonly WorkloadFinding[];
  /** `unmatched`: what it has, and was not found. */
  readonly baseline?: {
    readonly file: string;
    readonly isWritten: boolean;
    readonly unmatched: readonly Violation[];
  };
  /** What manifests name and do not bring. */
  readonly madeUp: readonly string[];
  /** What has or leads to pods that an operator makes for a custom object: nobody runs it here. */
  readonly untried: readonly { readonly id: string; readonly order: string }[];
  /** What leads to pods by a label that their program would set: it is not tried. */
  readonly unlabelled: readonly string[];
  /** How else the trial was fitted to the manifests, in sentences. */
  readonly remarks: readonly string[];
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
  /** What never works. */
  readonly troubles: readonly StartupFailure[];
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

/** What was made up, and what was not tried. */
export function setupLines(report: Report): readonly string[] {
  const { madeUp, remarks, untried, unlabelled, idle, twinFaults, down } = report;
  const lines: string[] = [];
  if (report.isEmpty) lines.push("Nothing can be tried: nothing in these files has a pod here.", "");
  if (twinFaults.length > 0)
    lines.push(`${twinWords().faultTitle}:`, ...twinFaults.map((text) => `  ${text}`), "");
  if (madeUp.length > 0)
    lines.push(`Made up, as the files name it and do not bring it: ${madeUp.join(", ")}`, "");
  if (remarks.length > 0) lines.push(...remarks, "");
  for (const id of unlabelled)
    lines.push(`Not tried: ${titleOf(id)}. It needs a label that the program may put on its own pods.`);
  for (const { id, order } of untried)
    lines.push(
      `Not tried: ${titleOf(id)}. The operator of ${order} would make its pods, and does not run here.`,
    );
  for (const id of idle) lines.push(`Not tried: ${titleOf(id)}. It has no pod here.`);
  for (const id of down) lines.push(`Not tried: ${titleOf(id)}. It had no working copy to begin with.`);
  if (unlabelled.length + untried.length + idle.length + down.length > 0) lines.push("");
  if (report.unknownNames.length > 0)
    lines.push(`${SETTINGS_FILE} names what is no workload here: ${report.unknownNames.join(", ")}`, "");
  return lines;
}

/** With its namespace, even the default one. */
export const fullTitleOf = (id: string): string => id.replace("/", " ");

export function findingLine({ futures, sentences, status }: WorkloadFinding): string {
  const [worst, ...others] = futures;
  return [
    worst === undefined ? "It never works." : `${worst}:`,
    ...sentences,
    ...(others.length > 0 ? [`Also: ${others.join("; ")}.`] : []),
    ...(status === "worse" ? ["This is worse than in the baseline."] : []),
  ].join(" ");
}

interface FailingWorkload {
  readonly title: string;
  /** File and line; "" where it has no manifest. */
  readonly place: string;
  readonly lines: readonly string[];
  readonly fixes: readonly string[];
  readonly sessions: readonly string[];
}

/** The one with the worst finding first. */
export const failingWorkloads = ({ findings }: Report): readonly FailingWorkload[] =>
  [...groupBy(findings.filter(fails), ({ workload }) => workload)].map(([id, own]) => ({
    title: fullTitleOf(id),
    place: [own[0]?.file, own[0]?.line].filter((part) => part !== undefined).join(":"),
    lines: own.map(findingLine),
    fixes: [...new Set(own.map(({ fix }) => fix))],
    sessions: [...new Set(own.flatMap(({ session }) => session ?? []))],
  }));

/** A line for each workload, with its worst finding. */
export function acceptedLines({ findings, baseline }: Report): readonly string[] {
  const accepted = groupBy(
    findings.filter((one) => !fails(one)),
    ({ status, workload }) => `${status}  ${fullTitleOf(workload)}`,
  );
  const lines = [...accepted].flatMap(([title, [worst, ...others]]) => {
    const more = others.length === 0 ? "" : ` (${plural(others.length, "more finding", "more findings")})`;
    return worst === undefined ? [] : `${title}  ${findingLine(worst)}${more}`;
  });
  if (baseline?.isWritten)
    lines.push(`Wrote ${baseline.file}. With --baseline, only what is new or worse fails.`);
  const unmatched =
    baseline?.unmatched.map(
      ({ workload, future, kind }) => `${fullTitleOf(workload)} (${future}, ${kind})`,
    ) ?? [];
  if (unmatched.length > 0) lines.push(`In the baseline, but not found in this run: ${unmatched.join(", ")}`);
  return lines;
}

/** Futures that no finding tells of. */
function otherFutures({ futures, findings }: Report): readonly string[] {
  const told = new Set(findings.flatMap((finding) => finding.futures));
  const others = futures.filter(({ what }) => !told.has(what));
  const width = Math.max(0, ...others.map(({ what }) => what.length));
  return others.map(
    ({ what, holds, sentences }) =>
      `${holds ? "holds" : "FAILS"}  ${what.padEnd(width)}  ${sentences.join(" ")}`,
  );
}

export function tableOf(report: Report): string {
  const failing = failingWorkloads(report).map(({ title, place, lines, fixes, sessions }) => [
    `FAILS  ${title}  ${place}`.trimEnd(),
    ...[
      ...lines,
      ...fixes.map((fix) => `Usual fix: ${fix}`),
      ...(sessions.length > 0 ? [`See it: ${sessions.join(", ")}`] : []),
    ].map((line) => `       ${line}`),
  ]);
  const blocks = [...failing, acceptedLines(report), otherFutures(report)].filter(
    (lines) => lines.length > 0,
  );
  return [
    ...setupLines(report),
    ...blocks.flatMap((lines) => [...lines, ""]),
    ...aboutFiles(report),
    verdictText(report),
  ]
    .map(printable)
    .join("\n");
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

const neverWorking = ({ findings }: Report): readonly WorkloadFinding[] =>
  findings.filter((one) => one.kind === "never-works" && fails(one));

/** It has none of the users' text. */
export function verdictText(report: Report): string {
  const { holds, isEmpty, idle, untried, atLeast, findings, futures: lived } = report;
  if (neverWorking(report).length > 0)
    return "It does not hold: not everything works, even when nothing happens.";
  if (report.unjudged.length > 0)
    return "No verdict: pods that ran in your cluster did not start in its twin.";
  const all = lived.length;
  const fail = lived.filter((future) => !future.holds).length;
  const hint = hasFiles(report) ? " Drop a file on the page to see why." : "";
  if (!holds) return `It does not hold in ${fail} of ${all} futures.${hint}`;
  const known = findings.filter(({ status }) => status === "known").length;
  if (known > 0) return `It holds, but for ${plural(known, "finding", "findings")} in the baseline.`;
  if (isEmpty) return "Nothing fails, but that says little: no future was lived.";
  const usual = atLeast === 1 ? "a copy that works" : `${atLeast} copies that work`;
  const copies = Object.keys(report.atLeastOf).length > 0 ? "as many copies as it needs" : usual;
  const futures = all === 1 ? "the one future" : `each of ${all} futures`;
  const tried =
    idle.length + untried.length + report.down.length + report.twinFaults.length > 0 ? " that was tried" : "";
  return `It holds: in ${futures}, every workload${tried} has ${copies} all the time.`;
}

export function junitOf(report: Report): string {
  const { futures, twinFaults, unjudged } = report;
  const broken = [
    ...(unjudged.length > 0 ? twinFaults : []),
    ...neverWorking(report).map(
      ({ workload, sentences }) => `${titleOf(workload)} never works. ${sentences.join(" ")}`,
    ),
  ];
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
