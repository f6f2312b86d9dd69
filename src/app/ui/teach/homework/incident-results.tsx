/** The incidents of an assignment: starts their checks, and shows a row for each student and incident. */
import { useDeferredValue, useEffect, useMemo, useState, type ReactNode } from "react";
import { catalogKeysIn, incidentCountIn, incidentItemsIn } from "../../../../shared/contracts/assignment";
import { homeworkIncidentMessages } from "../../../i18n/homework-incidents";
import { homeworkLabMessages } from "../../../i18n/homework-labs";
import { incidentMessages } from "../../../i18n/incidents";
import { learningMessages } from "../../../i18n/learning";
import { hintCountOf } from "../../../lessons/results/incident-record";
import type { Report } from "../../../lessons/results/report";
import { attempt } from "../../core/actions/requests";
import { Button } from "../../core/components/button";
import { Table } from "../../core/components/table";
import { trackWork } from "../../core/scheduling/pending-work";
import { useCatalog } from "../../learn/incidents/use-catalog";
import { CatalogChoice } from "./catalog-choice";
import { useHomework } from "./homework-store";
import {
  causeCountOf,
  causeText,
  incidentCsvOf,
  incidentRowsOf,
  jobsOf,
  scoreText,
  studentIncidentsOf,
  type IncidentRow,
  type Repair,
  type StudentIncidents,
} from "./incident-table";
import { TableHeading } from "./table-heading";
import { byName, titlesOf } from "./tables";
import { queueChecks, useTestQueue } from "./test-queue";

const COLORS: Partial<Record<Repair["state"], string>> = {
  passed: "text-good",
  failed: "text-bad",
  passedEarlier: "text-gold",
  unverifiable: "text-gold",
};

const NOTE = "block text-sm text-mut wrap-anywhere";

const repairCell = ({ state, reason }: Repair): ReactNode => (
  <div data-verdict={state === "open" || state === "excluded" ? "untested" : state}>
    <span className={`whitespace-nowrap ${COLORS[state] ?? "text-mut"}`}>
      {homeworkIncidentMessages().states[state]}
    </span>
    {reason && <small className={`min-w-36 ${NOTE}`}>{reason}</small>}
  </div>
);

const answerCell = (row: IncidentRow, part: "object" | "field"): ReactNode => (
  <>
    {scoreText(row, part) || "–"}
    <small className={`min-w-24 ${NOTE}`} translate="no">
      {causeText(row, part)}
    </small>
  </>
);

function IncidentSection({
  students,
  count,
}: {
  readonly students: readonly StudentIncidents[];
  readonly count: number;
}): ReactNode {
  const { columns, trust, showCauses, causesHidden } = homeworkIncidentMessages();
  const { title } = incidentMessages();
  const { countOf, homework } = learningMessages();
  // Deferred, so that React draws the table in slices.
  const outcomes = useDeferredValue(useTestQueue((tests) => tests.outcomes));
  const canContinue = useHomework(({ single }) => single !== null);
  const [showsCauses, setShowsCauses] = useState(false);
  const hidesCauses = canContinue && !showsCauses;
  const rows = useMemo(
    () => incidentRowsOf({ outcomes, hidesCauses }, students),
    [outcomes, hidesCauses, students],
  );
  const head = [
    homework.columns.name,
    columns.passed,
    columns.afterGivingUp,
    columns.incident,
    columns.repair,
    columns.object,
    columns.field,
    columns.named,
  ];
  return (
    <section data-results="incidents">
      <TableHeading title={title} name={title} csvRows={() => Promise.resolve(incidentCsvOf(rows, count))} />
      {canContinue && (
        <p className="flex flex-wrap items-center gap-2 text-mut">
          <Button aria-pressed={showsCauses} onClick={() => setShowsCauses(!showsCauses)}>
            {showCauses}
          </Button>
          {hidesCauses && causesHidden}
        </p>
      )}
      <Table
        label={title}
        head={[...head, columns.hints, homeworkLabMessages().columns.remarks]}
        rows={rows.map((row, i) => [
          row.name,
          row.file !== rows[i - 1]?.file && (row.passed === undefined ? "–" : countOf(row.passed, count)),
          row.file !== rows[i - 1]?.file && (row.afterGivingUp ?? "–"),
          <>
            {row.work?.number ?? titlesOf([row.item.item])}
            <small className={`min-w-24 ${NOTE}`}>{row.fault}</small>
          </>,
          repairCell(row.repair),
          answerCell(row, "object"),
          answerCell(row, "field"),
          row.scores ? countOf(row.scores.named, causeCountOf(row)) : "–",
          row.work?.record ? hintCountOf(row.work.record) : "–",
          row.remarks && (
            <p key="remarks" className={`min-w-40 ${NOTE}`}>
              {row.remarks}
            </p>
          ),
        ])}
        className="max-h-[50vh]"
      />
      <p className="pt-3 text-mut">{trust}</p>
    </section>
  );
}

interface CheckedIncidents {
  readonly built: readonly StudentIncidents[];
  /** The built-in catalog could not be loaded. */
  readonly hasFailed: boolean;
}

/** Builds each student's incidents, and starts their checks. */
export function useCheckedIncidents(
  items: readonly string[],
  students: Report["students"],
): CheckedIncidents {
  const needsBuiltIn = catalogKeysIn(items).includes("");
  const builtIn = useCatalog(needsBuiltIn ? "" : undefined);
  const chosenCatalogs = useHomework((state) => state.chosenCatalogs);
  const [built, setBuilt] = useState<readonly StudentIncidents[]>([]);
  const isLoading = needsBuiltIn && builtIn === undefined;
  useEffect(() => {
    // The dialog loads the catalog again each time that it opens, which must not interrupt the checks.
    if (isLoading) return undefined;
    let isCurrent = true;
    const loaded = [...chosenCatalogs.values(), ...(builtIn ? [builtIn] : [])];
    const catalogs = new Map(loaded.map(({ key, catalog }) => [key, catalog]));
    const build = async (): Promise<void> => {
      const all = (await studentIncidentsOf(students, incidentItemsIn(items), catalogs)).toSorted(byName());
      if (!isCurrent) return;
      setBuilt(all);
      queueChecks(jobsOf(all));
    };
    attempt(incidentMessages().title, trackWork(build()));
    return () => void (isCurrent = false);
  }, [items, students, builtIn, chosenCatalogs, isLoading]);
  return { built, hasFailed: builtIn === null };
}

export function IncidentResults({
  items,
  built,
  hasFailed,
}: CheckedIncidents & { readonly items: readonly string[] }): ReactNode {
  const keys = catalogKeysIn(items);
  if (keys.length === 0) return null;
  return (
    <>
      {hasFailed && <p role="alert">{homeworkIncidentMessages().notLoaded}</p>}
      {keys.filter(Boolean).map((key) => (
        <CatalogChoice key={key} id={key} />
      ))}
      {built.length > 0 && <IncidentSection students={built} count={incidentCountIn(items)} />}
    </>
  );
}
