/** Shows the opened result files as tables, and names those that do not count. */
import { useDeferredValue, useMemo, useRef, type ReactNode } from "react";
import { MAX_RESULT_FILES } from "../../../../shared/contracts/result-kind";
import { learningMessages } from "../../../i18n/learning";
import { toCsv } from "../../../lessons/results/csv";
import { assignmentKeyOf, assignmentsIn, reportOf, type FileProblem } from "../../../lessons/results/report";
import { Button } from "../../core/components/button";
import { download, fileName } from "../../core/components/download";
import { Field, Select } from "../../core/components/field";
import { Table } from "../../core/components/table";
import { findLesson } from "../../learn/lessons/catalog";
import { addFiles, removeFiles, tickLessons, useHomework } from "./homework-store";
import { problemText, questionTable, studentTable, titlesOf, type ResultTable } from "./tables";

const isKnown = (id: string): boolean => findLesson(id) !== undefined;

interface SectionProps {
  readonly of: "students" | "questions";
  readonly table: ResultTable;
}

function TableSection({ of, table: { screen, file } }: SectionProps): ReactNode {
  const words = learningMessages().homework;
  const title = of === "students" ? words.byStudent : words.byQuestion;
  const [head = [], ...rows] = screen;
  const save = (): void =>
    download(
      fileName(words.csvNames[of], "csv"),
      new Blob([toCsv(file, words.csvSeparator)], { type: "text/csv" }),
    );
  if (rows.length === 0) return null;
  const cells =
    of === "students"
      ? "[&_td]:whitespace-nowrap"
      : "[&_td:nth-child(3)]:min-w-56 [&_td:nth-child(5)]:whitespace-nowrap";
  return (
    <section data-results={of}>
      <div className="flex items-center justify-between gap-2">
        <h3 className="text-[16px] font-semibold">{title}</h3>
        <Button aria-description={title} onClick={save}>
          {words.csv}
        </Button>
      </div>
      <Table label={title} head={head} rows={rows} className={`max-h-[50vh] ${cells}`} />
    </section>
  );
}

const Problems = ({ problems }: { readonly problems: readonly FileProblem[] }): ReactNode => (
  <section role="alert" className="rounded-lg border border-bad px-3 py-2" data-result-problems>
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
  const { assignments, results, problems, lessons } = useMemo(() => {
    // Without ticked lessons, the assignment is that of most files.
    const all = [ticked, ...assignmentsIn(files, isKnown)].filter((ids) => ids.length > 0);
    const [chosen = []] = all;
    return {
      assignments: all.filter((ids, i) => i === 0 || assignmentKeyOf(ids) !== assignmentKeyOf(chosen)),
      lessons: chosen.flatMap((id) => findLesson(id) ?? []),
      ...reportOf(files, chosen, isKnown),
    };
  }, [files, ticked]);
  if (files.length === 0) return null;
  return (
    <>
      {assignments.length > 0 && (
        <Field label={words.which} layout="stacked">
          <Select
            className="w-full font-sans"
            value={assignments[0]?.join(",")}
            onChange={({ target }) => tickLessons(target.value.split(","))}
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
      {results.length > 0 && <TableSection of="students" table={studentTable(results, lessons)} />}
      {results.length > 0 && <TableSection of="questions" table={questionTable(results, lessons)} />}
    </>
  );
}

export function ResultsView(): ReactNode {
  const words = learningMessages().homework;
  const { files, reading, hasRefused } = useHomework();
  const picker = useRef<HTMLInputElement>(null);
  return (
    <>
      <div className="flex flex-wrap items-center gap-2">
        <p className="flex-[1_1_16em]">{reading > 0 ? words.reading : words.drop}</p>
        <Button onClick={() => picker.current?.click()}>{words.pick}</Button>
        <Button aria-disabled={files.length === 0} onClick={removeFiles}>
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
      <p className="text-mut">{words.selfReported}</p>
      {hasRefused && (
        <p role="alert" className="text-bad">
          {words.tooMany(MAX_RESULT_FILES)}
        </p>
      )}
      <Report />
    </>
  );
}
