/** Decides what the table of incidents says about a student, on the screen and in the CSV file. */
import type { IncidentItem } from "../../../../shared/contracts/assignment";
import { homeworkIncidentMessages } from "../../../i18n/homework-incidents";
import { homeworkLabMessages } from "../../../i18n/homework-labs";
import { checkFailureText, repairMessage } from "../../../i18n/incident-results";
import { learningMessages } from "../../../i18n/learning";
import { matchesFilter } from "../../../incidents/numbers";
import { hadOtherTest } from "../../../lessons/results/incident-versions";
import type { Catalog } from "../../../lessons/format/incident";
import { asText, type Cell } from "../../../lessons/results/csv";
import { hintCountOf, type IncidentRecord } from "../../../lessons/results/incident-record";
import { cleanName } from "../../../lessons/results/result-file";
import type { HandedInIncident } from "../../../lessons/results/result-incident";
import type { Submission } from "../../../lessons/results/students";
import { acceptedFiltersOf } from "../../../lessons/units/units";
import { forEachInSlices } from "../../core/scheduling/slices";
import { causeScoresOf, namedCausesOf, type CauseScores } from "./cause-scores";
import { savedText } from "./lab-table";
import { outcomeOf, type IncidentJob, type TestQueue } from "./test-queue";
import { workIncidentOf, type WorkIncident } from "./work-incident";

const MAX_NAMED_STUDENTS = 5;

/** An incident of a result file. It has no `work` if the file lacks its item. */
interface Entry extends WorkIncident {
  readonly item: IncidentItem;
  readonly work?: HandedInIncident;
  /** The catalog and the id of the fault that the student has worked on. */
  readonly faultId?: string | undefined;
  readonly excluded?: "mismatch" | "otherFault" | "repeated" | "sameRun" | "surplus" | undefined;
  /** An earlier number in the file with the same fault. */
  readonly sameAs?: number | undefined;
  /** Only an entry that counts, and has a run that fits, is checked. */
  readonly job?: IncidentJob | undefined;
}

interface StudentFile {
  readonly path: string;
  readonly saved: string;
  readonly entries: readonly Entry[];
}

export interface StudentIncidents {
  readonly name: string;
  /** The newest first. */
  readonly files: readonly StudentFile[];
}

type Catalogs = ReadonlyMap<string, Catalog>;

/** @param jobs those of the student's other files, so that the same run is checked once */
function* entriesOf(
  works: readonly HandedInIncident[],
  items: readonly IncidentItem[],
  catalogs: Catalogs,
  jobs: Map<string, IncidentJob>,
): Generator<Entry> {
  const numbers = new Set<string>();
  const counted: Entry[] = [];
  for (const item of items) {
    const catalog = catalogs.get(item.catalog);
    const ofItem = works.filter((work) => work.item === item.item);
    if (ofItem.length === 0) yield { item };
    let room = item.count;
    for (const work of ofItem) {
      const key = `${item.catalog}/${work.number}`;
      const found: WorkIncident = catalog ? workIncidentOf(catalog, item, work) : {};
      const incident = found.fits ? found.incident : undefined;
      const faultId = `${item.catalog}/${incident?.id ?? work.record?.fault}`;
      const matches =
        work.number === (item.number ?? work.number) &&
        (!incident || acceptedFiltersOf(item).some((filter) => matchesFilter(incident, filter)));
      // The same commands may repair many numbers of a fault. A student may be assigned two, but needs a run for each.
      const earlier = work.entriesHash ? counted.filter((one) => one.faultId === faultId) : [];
      const original = earlier.find((one) => one.work?.entriesHash === work.entriesHash);
      const excluded = (
        [
          numbers.has(key) && "repeated",
          !matches && "mismatch",
          found.faultState === "replaced" && "otherFault",
          original !== undefined && "sameRun",
          room === 0 && "surplus",
        ] as const
      ).find((reason) => reason !== false);
      const runKey = JSON.stringify([
        key,
        faultId,
        incident?.version,
        work.runHash,
        namedCausesOf(work.record),
      ]);
      const isChecked = !excluded && work.runHash !== undefined && incident !== undefined;
      const job = isChecked ? (jobs.get(runKey) ?? { work, incident }) : undefined;
      if (job) jobs.set(runKey, job);
      const sameAs = (original ?? earlier[0])?.work?.number;
      const entry = { ...found, item, work, faultId, excluded, job, sameAs };
      if (!excluded) {
        numbers.add(key);
        counted.push(entry);
        room--;
      }
      yield entry;
    }
  }
}

/** Builds each incident from the teacher's catalogs, in slices. */
export async function studentIncidentsOf(
  students: readonly (readonly Submission[])[],
  items: readonly IncidentItem[],
  catalogs: Catalogs,
): Promise<readonly StudentIncidents[]> {
  const all: StudentIncidents[] = [];
  function* steps(): Generator<number> {
    for (const submissions of students) {
      const jobs = new Map<string, IncidentJob>();
      const files: StudentFile[] = [];
      for (const { path, result } of submissions) {
        const entries: Entry[] = [];
        for (const entry of entriesOf(result.incidents ?? [], items, catalogs, jobs))
          yield entries.push(entry);
        files.push({ path, saved: result.saved, entries });
      }
      const name = submissions[0]?.result.name ?? "";
      all.push({ name, files: files.toSorted((a, b) => Date.parse(b.saved) - Date.parse(a.saved)) });
    }
  }
  await forEachInSlices(steps(), () => undefined);
  return all;
}

/** Each student's newest file comes first, so that nobody waits for another's older ones. */
export function jobsOf(students: readonly StudentIncidents[]): readonly IncidentJob[] {
  const all = students.flatMap(({ files }) => files.map(({ entries }, age) => ({ entries, age })));
  const sorted = all.toSorted((a, b) => a.age - b.age);
  return [...new Set(sorted.flatMap(({ entries }) => entries.flatMap(({ job }) => job ?? [])))];
}

export interface Repair {
  readonly state:
    | "passed"
    | "passedEarlier"
    | "failed"
    | "unfinished"
    | "unverifiable"
    | "running"
    | "untested"
    | "open"
    | "excluded";
  readonly reason?: string | undefined;
}

interface Outcomes extends Pick<TestQueue, "outcomes"> {
  /** A student who continues their work sees this table too. */
  readonly hidesCauses?: boolean;
}

function checkedRepair(tests: Outcomes, job: IncidentJob, record: IncidentRecord): Repair {
  const claimsPassed = record.passed === true;
  const { state, check, error } = outcomeOf(tests, job) ?? {};
  if (typeof error === "string")
    return { state: "untested", reason: homeworkLabMessages().remarks.error(error) };
  if (!check) return { state: state === "running" ? "running" : "untested" };
  if (!check.failure) return { state: "passed" };
  const reason = (tests.hidesCauses ? repairMessage : checkFailureText)(job.incident, check.failure);
  if (state === "error") return { state: "untested", reason };
  if (check.failure.kind === "diverged") return { state: "unverifiable", reason };
  const isUnrepaired = check.failure.kind === "move" || check.failure.kind === "expectation";
  if (claimsPassed && isUnrepaired && hadOtherTest(job.incident, record))
    return { state: "passedEarlier", reason: `${homeworkIncidentMessages().reasons.otherTest} ${reason}` };
  if (check.isOtherBuild && claimsPassed)
    return { state: "unverifiable", reason: `${homeworkIncidentMessages().reasons.otherBuild} ${reason}` };
  return { state: isUnrepaired && !claimsPassed ? "unfinished" : "failed", reason };
}

function repairOf(tests: Outcomes, { work, incident, fits, faultState, excluded, job }: Entry): Repair {
  const { reasons } = homeworkIncidentMessages();
  if (!work || excluded) return { state: work ? "excluded" : "open" };
  if (work.isDamaged) return { state: "failed", reason: reasons.damaged };
  const { record } = work;
  if (!record) return { state: "open" };
  if (job) return checkedRepair(tests, job, record);
  if (!record.passed && !work.entriesHash) return { state: "unfinished", reason: reasons.noRun };
  if (faultState === "removed") return { state: "unverifiable", reason: reasons.removedFault };
  if (!incident) return { state: "untested" };
  if (!fits) return { state: "unverifiable", reason: reasons.otherVersion };
  // A browser drops old runs, so an incident that was solved before it was assigned may have none.
  return { state: "unverifiable", reason: reasons.noRun };
}

export interface IncidentRow extends Entry {
  readonly name: string;
  readonly file: StudentFile;
  /** The student's totals, which have no repair in common. Undefined until all their runs are checked. */
  readonly passed: number | undefined;
  readonly afterGivingUp: number | undefined;
  /** Its title; "" if it is unknown or hidden. */
  readonly fault: string;
  readonly repair: Repair;
  /** Undefined without a record. */
  readonly scores: CauseScores | undefined;
  readonly remarks: string;
}

const commandsKeyOf = ({ work, faultId }: Entry): string | undefined =>
  work?.entriesHash && `${faultId}/${work.linesHash ?? work.entriesHash}`;

/** One for each fault. */
export const causeCountOf = ({ incident, fits, work }: Entry): number =>
  incident && fits ? incident.parts.length : Math.max(1, work?.record?.causes?.length ?? 0);

function scoresOf(tests: Outcomes, entry: Entry): CauseScores | undefined {
  const { work, job } = entry;
  const scores = job && outcomeOf(tests, job)?.check?.scores;
  return work?.record && causeScoresOf(work.record, causeCountOf(entry), scores);
}

function remarksOf(
  { work, faultState, excluded, sameAs }: Entry,
  { state }: Repair,
  scores: CauseScores | undefined,
  others: readonly string[],
): readonly string[] {
  const { reasons, remarks } = homeworkIncidentMessages();
  const record = work?.record;
  const names = [
    ...others.slice(0, MAX_NAMED_STUDENTS),
    ...(others.length > MAX_NAMED_STUDENTS ? ["…"] : []),
  ];
  return [
    !work && reasons.missing,
    excluded === "sameRun" ? sameAs && remarks.sameRun(sameAs) : excluded && reasons[excluded],
    !excluded && sameAs && remarks.sameIncident(sameAs),
    !excluded && faultState === "renumbered" && remarks.renumbered,
    record?.gaveUp && (state === "passed" ? remarks.passedAfterSolution : remarks.gaveUp),
    state === "failed" && record?.passed && remarks.claimsPassed,
    state === "passed" && !record?.passed && remarks.claimsFailed,
    record?.answer?.score.field && !scores?.first?.field && remarks.claimsRight,
    others.length > 0 && remarks.sameCommands(names.join("; ")),
  ].filter((remark) => typeof remark === "string");
}

/** Ranks a student's files by passed repairs, those after giving up, those of an earlier test, begun ones, and age. */
export function incidentRowsOf(
  tests: Outcomes,
  students: readonly StudentIncidents[],
): readonly IncidentRow[] {
  const keys = students.flatMap((student) =>
    [
      ...new Set(student.files.flatMap(({ entries }) => entries.flatMap((one) => commandsKeyOf(one) ?? []))),
    ].map((key) => ({ key, student })),
  );
  const byCommands = Map.groupBy(keys, ({ key }) => key);
  return students.flatMap((student) => {
    const { name, files } = student;
    const judged = files.map((file) => {
      const rows = file.entries.map((entry) => ({ entry, repair: repairOf(tests, entry) }));
      const countOf = (...states: readonly Repair["state"][]): number =>
        rows.filter(({ repair }) => states.includes(repair.state)).length;
      const begun = rows.length - countOf("open", "excluded");
      const afterGivingUp = rows.filter(
        ({ entry, repair }) => repair.state === "passed" && entry.work?.record?.gaveUp,
      ).length;
      const passed = countOf("passed") - afterGivingUp;
      const earlier = countOf("passedEarlier");
      return { file, rows, begun, earlier, passed, afterGivingUp, pending: countOf("running", "untested") };
    });
    const [best] = judged.toSorted(
      (a, b) =>
        b.passed - a.passed ||
        b.afterGivingUp - a.afterGivingUp ||
        b.earlier - a.earlier ||
        b.begun - a.begun,
    );
    if (!best) return [];
    const { file } = best;
    const totals = judged.some(({ pending }) => pending > 0) ? undefined : best;
    return best.rows.map(({ entry, repair }, i) => {
      const same = byCommands.get(commandsKeyOf(entry) ?? "")?.slice(0, MAX_NAMED_STUDENTS + 2) ?? [];
      const others = same.filter((one) => one.student !== student).map((one) => one.student.name);
      const counted =
        i === 0 && files.length > 1 ? [homeworkLabMessages().remarks.counted(file.path, files.length)] : [];
      const fault = tests.hidesCauses && repair.state !== "passed" ? "" : (entry.incident?.title ?? "");
      const scores = scoresOf(tests, entry);
      return {
        ...entry,
        scores,
        name,
        file,
        fault,
        passed: totals?.passed,
        afterGivingUp: totals?.afterGivingUp,
        repair,
        remarks: [...remarksOf(entry, repair, scores, others), ...counted].join(" "),
      };
    });
  });
}

/** The verdict on a part of the first answer; "" without an answer. */
export function scoreText({ scores }: IncidentRow, part: "object" | "field"): string {
  const score = scores?.first;
  return score ? homeworkIncidentMessages()[score[part] ? "right" : "wrong"] : "";
}

/** Omits the empty namespace of an id such as `Node//worker-2`. */
export function causeText({ work }: Entry, part: "object" | "field"): string {
  const text = cleanName(work?.record?.answer?.[part] ?? "");
  return part === "object" ? text.replace("//", "/") : text;
}

/**
 * A new column goes last, since teachers' spreadsheets refer to columns by position.
 * @param count the number of assigned incidents
 */
export function incidentCsvOf(rows: readonly IncidentRow[], count: number): readonly (readonly Cell[])[] {
  const { columns, states } = homeworkIncidentMessages();
  const { name, saved } = learningMessages().homework.columns;
  const { remarks, file } = homeworkLabMessages().columns;
  return [
    [
      name,
      columns.passed,
      columns.set,
      columns.incident,
      columns.fault,
      columns.repair,
      columns.reason,
      columns.object,
      columns.field,
      columns.cause,
      columns.hints,
      remarks,
      saved,
      file,
      columns.afterGivingUp,
      columns.named,
      columns.causes,
    ],
    ...rows.map((row) => [
      asText(row.name),
      row.passed ?? states.untested,
      count,
      row.work?.number ?? "",
      asText(row.fault),
      states[row.repair.state],
      asText(row.repair.reason ?? ""),
      scoreText(row, "object"),
      scoreText(row, "field"),
      asText(`${causeText(row, "object")} ${causeText(row, "field")}`.trim()),
      row.work?.record ? hintCountOf(row.work.record) : "",
      asText(row.remarks),
      savedText(row.file),
      asText(row.file.path),
      row.afterGivingUp ?? states.untested,
      row.scores?.named ?? "",
      row.work ? causeCountOf(row) : "",
    ]),
  ];
}
