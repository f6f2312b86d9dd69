/** A table of inputs, for labels, taints, ports and other lists. */
import { ChevronRight, Plus } from "lucide-react";
import { useRef, useState, type ReactNode } from "react";
import { flushSync } from "react-dom";
import { formMessages } from "../../../../i18n/forms";
import { Button, CloseButton } from "../../../core/components/button";
import { Input, Select, TextArea } from "../../../core/components/field";
import type { Column, Control, Rows } from "./fields";
import { isNumeric } from "./validation";

interface CellProps {
  readonly column: Column;
  readonly label: string;
  readonly value: string;
  readonly onChange: (value: string) => void;
}

function Cell({ column, label, value, onChange }: CellProps): ReactNode {
  const props = {
    "aria-label": label,
    "data-column": column.id,
    value,
    onChange: (event: { readonly target: { readonly value: string } }) => onChange(event.target.value),
  };
  if (column.options)
    return (
      <Select {...props} className="min-w-0">
        {column.options.map((option) => (
          <option key={option} value={option}>
            {option || formMessages().any}
          </option>
        ))}
      </Select>
    );
  // A single-line input would drop the line breaks.
  if (column.isMultiline || value.includes("\n"))
    return (
      <TextArea
        {...props}
        className="min-w-0"
        rows={Math.min(6, value.split("\n").length)}
        spellCheck={false}
      />
    );
  return <Input {...props} spellCheck={false} autoCapitalize="off" />;
}

interface RowsControlProps {
  readonly label: string;
  readonly control: Extract<Control, { type: "rows" }>;
  readonly rows: Rows;
  readonly onChange: (rows: Rows) => void;
}

const widthOf = ({ format, options }: Column): string =>
  `minmax(0, ${isNumeric(format) ? 2 : options ? 5 : 3}fr)`;

export function RowsControl({ label, control, rows, onChange }: RowsControlProps): ReactNode {
  const { columns, newRow, max = Infinity, isBuiltIn } = control;
  const words = formMessages();
  const table = useRef<HTMLDivElement>(null);
  // Only the first keys count, so that a row does not disappear while its key is typed.
  const [builtInKeys] = useState(() => rows.map(([key = ""]) => key).filter((key) => isBuiltIn?.(key)));
  const [isExpanded, setExpanded] = useState(false);
  const builtIn = rows.filter(
    (row, at) => builtInKeys.includes(row[0] ?? "") && rows.findIndex(([key]) => key === row[0]) === at,
  );
  const shown = [...rows.entries()].filter(([, row]) => isExpanded || !builtIn.includes(row));
  /** Moves the focus, since the pressed button may be gone afterwards. */
  const changeRows = (next: Rows, focused: string): void => {
    flushSync(() => onChange(next));
    [...(table.current?.querySelectorAll<HTMLElement>(focused) ?? [])].at(-1)?.focus();
  };
  return (
    <div
      ref={table}
      className="grid items-start gap-1"
      style={{ gridTemplateColumns: `${columns.map(widthOf).join(" ")} auto` }}
    >
      {builtInKeys.length > 0 && (
        <Button
          tone="plain"
          className="col-span-full justify-self-start px-0"
          aria-expanded={isExpanded}
          onClick={() => setExpanded(!isExpanded)}
        >
          <ChevronRight size={13} className={isExpanded ? "rotate-90" : undefined} aria-hidden />
          {words.builtInLabels(builtIn.length)}
        </Button>
      )}
      {shown.length > 0 &&
        columns.map(({ id }) => (
          <span key={id} aria-hidden className="truncate text-xs text-mut">
            {words.columns[id]}
          </span>
        ))}
      {shown.map(([at, row]) => (
        <div key={at} className="col-span-full grid grid-cols-subgrid items-start">
          {columns.map((column, i) => (
            <Cell
              key={column.id}
              column={column}
              label={`${label} ${at + 1}: ${words.columns[column.id]}`}
              value={row[i] ?? ""}
              onChange={(cell) => onChange(rows.with(at, row.with(i, cell)))}
            />
          ))}
          <CloseButton
            label={words.removeRow(label, at + 1)}
            onClick={() => changeRows(rows.toSpliced(at, 1), "[data-add-row]")}
          />
        </div>
      ))}
      {rows.length < max && (
        <Button
          className="col-span-full justify-self-start"
          aria-label={`${words.addRow}: ${label}`}
          data-add-row
          onClick={() => changeRows([...rows, newRow], `[data-column=${columns[0]?.id}]`)}
        >
          <Plus size={13} aria-hidden /> {words.addRow}
        </Button>
      )}
    </div>
  );
}
