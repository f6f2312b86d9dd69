/** One lab's table by student and task. Each cell follows the tests by itself, so a verdict redraws only one row. */
import { Check, CircleHelp, X } from "lucide-react";
import { useEffect, useRef, type ReactNode } from "react";
import { useShallow } from "zustand/react/shallow";
import { homeworkLabMessages } from "../../../i18n/homework-labs";
import { taskMessage } from "../../../i18n/lab-results";
import { learningMessages } from "../../../i18n/learning";
import type { Lab } from "../../../lessons/format/lab";
import type { LabRow } from "../../../lessons/results/lab-rows";
import { Table } from "../../core/components/table";
import { forEachInSlices } from "../../core/scheduling/slices";
import { cellIdOf, focusCell, openVerdict, useHomework } from "./homework-store";
import { csvHeadOf, csvRowOf, remarksOf, rowStateOf } from "./lab-table";
import { useTestQueue } from "./test-queue";
import { TableHeading } from "./table-heading";

interface RowProps {
  readonly lab: Lab;
  readonly row: LabRow;
}

function Total({ lab, row }: RowProps): ReactNode {
  const passed = useTestQueue((tests) => rowStateOf(tests, lab, row).passed);
  return (
    <span className="whitespace-nowrap">
      {passed === undefined ? "–" : learningMessages().countOf(passed, lab.tasks.length)}
    </span>
  );
}

function Remarks({ lab, row }: RowProps): ReactNode {
  const remarks = useTestQueue((tests) => remarksOf(lab, row, rowStateOf(tests, lab, row)));
  const color = useTestQueue((tests) =>
    rowStateOf(tests, lab, row).error === undefined ? "text-mut" : "text-bad",
  );
  return remarks && <p className={`min-w-48 text-sm wrap-anywhere ${color}`}>{remarks}</p>;
}

function Verdict({ lab, row, index }: RowProps & { readonly index: number }): ReactNode {
  const words = homeworkLabMessages();
  const { attempt, state, result, claim } = useTestQueue(
    useShallow((tests) => {
      const { attempt, cells } = rowStateOf(tests, lab, row);
      return { attempt, ...cells[index] };
    }),
  );
  const id = cellIdOf(lab, row.name, lab.tasks[index]?.id ?? "");
  const needsFocus = useHomework(({ cellToFocus }) => cellToFocus === id);
  const button = useRef<HTMLButtonElement>(null);
  // After a visit to the stage, the table is drawn anew, and returns to this cell.
  useEffect(() => {
    if (!needsFocus) return undefined;
    const timer = setTimeout(() => {
      button.current?.focus();
      focusCell(null);
    });
    return () => clearTimeout(timer);
  }, [needsFocus]);
  if (!attempt || !state) return "–";
  const Icon = result?.passed ? Check : result?.untested ? CircleHelp : X;
  return (
    <div data-verdict={state === "open" ? "untested" : state} data-claim={claim}>
      {result ? (
        <button
          ref={button}
          type="button"
          className={[
            "inline-flex cursor-pointer items-center gap-1 text-left underline",
            result.passed ? "text-good" : result.untested ? "text-gold" : "text-bad",
          ].join(" ")}
          aria-haspopup="dialog"
          aria-label={`${words.states[state]}: ${row.name}, ${lab.tasks[index]?.title}`}
          title={result.passed ? words.readFiles : taskMessage(lab, result)}
          onClick={() => openVerdict({ name: row.name, lab, attempt, result })}
        >
          <Icon size={13} className="flex-none" aria-hidden /> {words.states[state]}
        </button>
      ) : (
        <span className="text-mut">{words.states[state]}</span>
      )}
      {claim && <small className="block font-semibold text-gold">{words.claim[claim]}</small>}
    </div>
  );
}

interface SectionProps {
  readonly title: string;
  readonly lab: Lab;
  readonly rows: readonly LabRow[];
  /** Shown above the table. */
  readonly children: ReactNode;
}

export function LabSection({ title, lab, rows, children }: SectionProps): ReactNode {
  const { columns } = homeworkLabMessages();
  const head = [learningMessages().homework.columns.name, columns.passed];
  const csvRows = async (): Promise<readonly ReturnType<typeof csvHeadOf>[]> => {
    const [tests, all] = [useTestQueue.getState(), [csvHeadOf(lab)]];
    await forEachInSlices(rows, (row) => all.push(csvRowOf(tests, lab, row)));
    return all;
  };
  return (
    <section data-results="lab">
      <TableHeading title={title} name={title} csvRows={csvRows} />
      {children}
      <Table
        label={title}
        head={[...head, ...lab.tasks.map((task) => task.title), columns.remarks]}
        rows={rows.map((row) => [
          row.name,
          <Total key="total" lab={lab} row={row} />,
          ...lab.tasks.map((task, index) => <Verdict key={task.id} lab={lab} row={row} index={index} />),
          <Remarks key="remarks" lab={lab} row={row} />,
        ])}
        className="max-h-[50vh]"
      />
    </section>
  );
}
