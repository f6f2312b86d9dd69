import type { ReactNode } from "react";
import { learningMessages } from "../../../i18n/learning";
import { toCsv, type Cell } from "../../../lessons/results/csv";
import { attempt } from "../../core/actions/requests";
import { Button } from "../../core/components/button";
import { download, fileName } from "../../core/components/download";

interface Props {
  readonly title: string;
  /** Of the CSV file. */
  readonly name: string;
  readonly label?: string;
  readonly csvRows: () => Promise<readonly (readonly Cell[])[]>;
}

/** A table's title, and the button that saves it. */
export function TableHeading({ title, name, label, csvRows }: Props): ReactNode {
  const words = learningMessages().homework;
  const save = async (): Promise<void> =>
    download(
      fileName(name, "csv"),
      new Blob([toCsv(await csvRows(), words.csvSeparator)], { type: "text/csv" }),
    );
  return (
    <div className="flex items-center justify-between gap-2">
      <h3 className="min-w-0 text-lg font-semibold wrap-anywhere">{title}</h3>
      <Button className="flex-none" aria-description={title} onClick={() => attempt(words.csv, save())}>
        {label ?? words.csv}
      </Button>
    </div>
  );
}
