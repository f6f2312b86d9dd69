/** Shows the opened result files as tables, and names those that do not count. */
import { useDeferredValue, useMemo, useRef, type ReactNode } from "react";
import { MAX_RESULT_FILES } from "../../../../shared/contracts/result-kind";
import { learningMessages } from "../../../i18n/learning";
import { incidentCountIn, incidentsOf, labIdOf, labIdsIn } from "../../../../shared/contracts/assignment";
import { assignmentKeyOf, assignmentsIn, reportOf, type FileProblem } from "../../../lessons/results/report";
import { asHandedIn } from "../../../lessons/units/units";
import { Button } from "../../core/components/button";
import { Field, Select } from "../../core/components/field";
import { Table } from "../../core/components/table";
import { findLesson } from "../../learn/lessons/lesson-registry";
import { isAssignable } from "../../learn/lessons/lesson-url";
import { VerdictDialog } from "./verdict-dialog";
import { addFiles, removeFiles, tickItems, useHomework } from "./homework-store";
import { IncidentResults, useCheckedIncidents } from "./incident-results";
import { LabResults, TestProgress, useTestedLabs } from "./lab-results";
import { Overview } from "./overview";
import { TableHeading } from "./table-heading";
import { problemText, questionTable, studentTable, titlesOf, type ResultTable } from "./tables";

/** Any lab or catalog is, since the teacher may yet open a copy of it. */
const isKnown = (id: string): boolean =>
  isAssignable(id) || labIdOf(id) !== undefined || Boolean(incidentsOf(id)?.catalog);

interface SectionProps {
  readonly of: "students" | "questions";
  readonly table: ResultTable;
}

function TableSection({ of, table: { screen, file } }: SectionProps): ReactNode {
  const words = learningMessages().homework;
  const title = of === "students" ? words.byStudent : words.byQuestion;
  const [head = [], ...rows] = screen;
  if (rows.length === 0) return null;
  const cells =
    of === "students"
      ? "[&_td]:whitespace-nowrap"
      : "[&_td:nth-child(3)]:min-w-56 [&_td:nth-child(5)]:whitespace-nowrap";
  return (
    <section data-results={of}>
      <TableHeading title={title} name={words.csvNames[of]} csvRows={() => Promise.resolve(file)} />
      <Table label={title} head={head} rows={rows} className={`max-h-[50vh] ${cells}`} />
    </section>
  );
}

const Problems = ({ problems }: { readonly problems: readonly FileProblem[] }): ReactNode => (
  <section role="alert" className="rounded-md border border-bad px-3 py-2">
    <h3 className="font-semibold">
      {learningMessages().homework.problemsTitle(new Set(problems.map(({ path }) => path)).size)}
    </h3>
    <ul className="max-h-36 overflow-auto wrap-anywhere" tabIndex={0}>
      {problems.map((problem, i) => (
        <li key={i} data-reason={problem.key}>
          <b className="font-medium">{problem.path}:</b> {problemText(problem)}
        </li>
      ))}
    </ul>
  </section>
);

function Report(): ReactNode {
  const words = learningMessages().homework;
  const ticked = useHomework((state) => state.ticked);
  const files = useDeferredValue(
    useHomework((state) => state.files),
    [],
  );
  const { assignments, results, students, problems, lessons, labs, items } = useMemo(() => {
    // Without ticked lessons, the assignment is that of most files.
    const handedIn = assignmentsIn(files, isKnown);
    const all = [asHandedIn(ticked, handedIn.flat()), ...handedIn].filter((ids) => ids.length > 0);
    const [chosen = []] = all;
    return {
      assignments: all.filter((ids, i) => i === 0 || assignmentKeyOf(ids) !== assignmentKeyOf(chosen)),
      lessons: chosen.flatMap((id) => findLesson(id) ?? []),
      labs: labIdsIn(chosen),
      items: chosen,
      ...reportOf(files, chosen, isKnown),
    };
  }, [files, ticked]);
  // An own lab or catalog is named by the teacher's copy of it.
  useHomework((state) => state.chosenLabs);
  useHomework((state) => state.chosenCatalogs);
  const testedLabs = useTestedLabs(labs, students);
  const incidents = useCheckedIncidents(items, students);
  if (files.length === 0) return null;
  const hasLessons = results.length > 0 && lessons.length > 0;
  return (
    <>
      {assignments.length > 0 && (
        <Field label={words.which} layout="stacked">
          <Select
            className="w-full font-sans"
            value={assignments[0]?.join(",")}
            onChange={({ target }) => tickItems(target.value.split(","))}
          >
            {assignments.map((ids) => (
              <option key={ids.join(",")} value={ids.join(",")}>
                {titlesOf(ids)}
              </option>
            ))}
          </Select>
        </Field>
      )}
      <p role="status" className="font-semibold">
        {words.counted(results.length, files.length)}
      </p>
      {problems.length > 0 && <Problems problems={problems} />}
      <TestProgress />
      {students.length > 0 && (
        <>
          <Overview
            results={results}
            students={students}
            lessons={lessons}
            labs={testedLabs}
            incidents={incidents.built}
            incidentCount={incidentCountIn(items)}
          />
          <LabResults labs={testedLabs} />
          <IncidentResults items={items} {...incidents} />
        </>
      )}
      {hasLessons && <p className="text-mut">{words.selfReported}</p>}
      {hasLessons && <TableSection of="students" table={studentTable(results, lessons)} />}
      {hasLessons && <TableSection of="questions" table={questionTable(results, lessons)} />}
    </>
  );
}

function OpenedVerdictDialog(): ReactNode {
  const verdict = useHomework((state) => state.verdict);
  return verdict && <VerdictDialog {...verdict} />;
}

export function ResultsView(): ReactNode {
  const words = learningMessages().homework;
  const hasFiles = useHomework(
    ({ files, chosenLabs, chosenCatalogs }) => files.length + chosenLabs.size + chosenCatalogs.size > 0,
  );
  const reading = useHomework((state) => state.reading);
  const hasRefused = useHomework((state) => state.hasRefused);
  const picker = useRef<HTMLInputElement>(null);
  return (
    <>
      <div className="flex flex-wrap items-center gap-2">
        <p className="flex-[1_1_16em]">{reading > 0 ? words.reading : words.drop}</p>
        <Button onClick={() => picker.current?.click()}>{words.pick}</Button>
        <Button aria-disabled={!hasFiles} onClick={removeFiles}>
          {words.removeAll}
        </Button>
        <input
          ref={picker}
          type="file"
          multiple
          hidden
          onChange={({ target }) => {
            void addFiles(Array.from(target.files ?? [], (file) => ({ path: file.name, file })));
            // Allows picking the same files again.
            target.value = "";
          }}
        />
      </div>
      <p className="text-mut">{words.staysHere}</p>
      {hasRefused && (
        <p role="alert" className="text-bad">
          {words.tooMany(MAX_RESULT_FILES)}
        </p>
      )}
      <Report />
      <OpenedVerdictDialog />
    </>
  );
}
