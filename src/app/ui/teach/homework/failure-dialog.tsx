/** One student's failed task: its message and the files, and the way to its run on the stage. */
import { useEffect, useState, type ReactNode } from "react";
import type { ManifestFile } from "../../../../shared/contracts/manifests";
import { shorten } from "../../../../shared/text/shorten";
import { homeworkLabMessages } from "../../../i18n/homework-labs";
import { taskMessage } from "../../../i18n/lab-results";
import { labMessages } from "../../../i18n/labs";
import { dayOf } from "../../../i18n/learning";
import { text } from "../../../i18n/text";
import { placeOfProblem } from "../../../labs/results";
import { attempt as attemptTo } from "../../core/actions/requests";
import { Button, ButtonRow } from "../../core/components/button";
import { ModalDialog } from "../../core/components/dialog";
import { Field, Select } from "../../core/components/field";
import { isWatchable, watchRun } from "../../core/labs/watched-run";
import { closeLayer, openLayer } from "../../core/navigation/navigation";
import { closeFailure, type OpenedFailure } from "./homework-store";

/** Laying out more at once would block the page. */
const PAGE_LINES = 400;
const PAGE_CHARS = 20_000;

function FileText({ text: content }: Pick<ManifestFile, "text">): ReactNode {
  const [pages, setPages] = useState(1);
  const lines = content.slice(0, pages * PAGE_CHARS).split("\n", pages * PAGE_LINES);
  const shown = lines.join("\n");
  return (
    <div
      className="min-h-28 flex-1! overflow-auto rounded-lg border border-line px-3 py-2"
      role="region"
      aria-label={homeworkLabMessages().fileText}
      tabIndex={0}
    >
      <div className="mono flex gap-3 text-[13px]" translate="no">
        <pre className="text-right text-mut select-none" translate="no" aria-hidden>
          {lines.map((_, i) => i + 1).join("\n")}
        </pre>
        <pre translate="no" data-student-file>
          {shown}
        </pre>
      </div>
      {shown.length < content.length && (
        <Button onClick={() => setPages(pages + 1)}>{homeworkLabMessages().more}</Button>
      )}
    </div>
  );
}

function StudentFiles({
  files,
  first,
}: {
  readonly files: readonly ManifestFile[];
  readonly first: string;
}): ReactNode {
  const words = homeworkLabMessages();
  const [chosen, setChosen] = useState(first);
  const file = files.find(({ name }) => name === chosen) ?? files[0];
  if (!file) return <p>{words.noFiles}</p>;
  return (
    <>
      <Field label={words.files(files.length)} layout="stacked">
        <Select className="w-full" value={file.name} onChange={({ target }) => setChosen(target.value)}>
          {files.map(({ name }) => (
            <option key={name} value={name}>
              {shorten(name, 100)}
            </option>
          ))}
        </Select>
      </Field>
      <FileText key={file.name} text={file.text} />
    </>
  );
}

export function FailureDialog({ name, lab, attempt, result }: OpenedFailure): ReactNode {
  const words = homeworkLabMessages();
  const [files, setFiles] = useState<readonly ManifestFile[]>();
  const [isOpening, setOpening] = useState(false);
  useEffect(() => attemptTo(attempt.path, attempt.work.readFiles().then(setFiles)), [attempt]);
  const run = result.runs.find(({ failure }) => failure);
  const place = run?.failure?.kind === "submission" ? placeOfProblem(run.failure.problem) : undefined;
  const watch = async (): Promise<void> => {
    if (!run || !files || isOpening) return;
    setOpening(true);
    const options = { owner: name, backLabel: words.back, onReturn: () => openLayer({ name: "homework" }) };
    await watchRun(lab, files, run, options).finally(() => setOpening(false));
    closeFailure();
    closeLayer("homework");
  };
  return (
    <ModalDialog
      title={`${name}: ${lab.tasks.find(({ id }) => id === result.id)?.title}`}
      onClose={closeFailure}
      className="top-[6%] flex h-[88%] w-[900px] flex-col gap-3 p-6 wrap-anywhere *:flex-none phone:p-4"
      data-failure={result.id}
    >
      <p className="text-mut">{words.source(attempt.path, dayOf(attempt.saved))}</p>
      <p className="rounded-lg border border-bad px-3 py-2">{taskMessage(lab, result)}</p>
      {files && <StudentFiles files={files} first={place?.file ?? ""} />}
      <ButtonRow>
        <Button onClick={closeFailure}>{words.back}</Button>
        {run && isWatchable(run) && (
          <Button
            tone="primary"
            aria-disabled={isOpening}
            onClick={() => attemptTo(labMessages().watch, watch())}
          >
            {isOpening ? text.loading : labMessages().watch}
          </Button>
        )}
      </ButtonRow>
    </ModalDialog>
  );
}
