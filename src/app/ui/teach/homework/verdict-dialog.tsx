/** One student's tested task: the files and, if it has failed, its message and the way to its run on the stage. */
import { useEffect, useRef, useState, type ReactNode } from "react";
import type { ManifestFile } from "../../../../shared/contracts/manifests";
import { shorten } from "../../../../shared/text/shorten";
import { homeworkLabMessages } from "../../../i18n/homework-labs";
import { taskMessage } from "../../../i18n/lab-results";
import { labMessages } from "../../../i18n/labs";
import { noteTexts } from "../../../i18n/submission-problems";
import { placeOfFailure } from "../../../labs/results";
import { attempt as attemptTo } from "../../core/actions/requests";
import { Button, ButtonRow } from "../../core/components/button";
import { ModalDialog } from "../../core/components/dialog";
import { Field, Select } from "../../core/components/field";
import { isWatchable, sessionOfRun, watchRun } from "../../core/labs/watched-run";
import { closeLayer, openLayer } from "../../core/navigation/navigation";
import { cellIdOf, closeVerdict, focusCell, type OpenedVerdict } from "./homework-store";
import { savedText } from "./lab-table";

/** Laying out more at once would block the page. */
const PAGE_LINES = 400;
const PAGE_CHARS = 20_000;

function FileText({ text: content }: Pick<ManifestFile, "text">): ReactNode {
  const [pages, setPages] = useState(1);
  const lines = content.slice(0, pages * PAGE_CHARS).split("\n", pages * PAGE_LINES);
  const shown = lines.join("\n");
  return (
    <div
      className="min-h-28 flex-1! overflow-auto rounded-md border border-line px-3 py-2"
      role="region"
      aria-label={homeworkLabMessages().fileText}
      tabIndex={0}
    >
      <div className="mono flex gap-3 text-sm" translate="no">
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

export function VerdictDialog({ name, lab, attempt, result }: OpenedVerdict): ReactNode {
  const words = homeworkLabMessages();
  const [files, setFiles] = useState<readonly ManifestFile[]>();
  const [isOpening, setOpening] = useState(false);
  useEffect(() => attemptTo(attempt.path, attempt.work.readFiles().then(setFiles)), [attempt]);
  const repetition = useRef<AbortController>(undefined);
  useEffect(() => () => repetition.current?.abort(), []);
  const run = result.runs.find(({ failure }) => failure);
  const place = placeOfFailure(run?.failure);
  const cell = cellIdOf(lab, name, result.id);
  const close = (): void => {
    closeVerdict();
    focusCell(cell);
  };
  const watch = async (): Promise<void> => {
    if (!run || !files || isOpening) return;
    setOpening(true);
    const { signal } = (repetition.current = new AbortController());
    const session = await sessionOfRun(lab, files, run, signal)
      .catch((error: unknown) => {
        if (!signal.aborted) throw error;
      })
      .finally(() => setOpening(false));
    if (session === undefined) return;
    // The stage shows its own progress from here on, which the dialogs would cover.
    closeVerdict();
    closeLayer("homework");
    const onReturn = (): void => {
      focusCell(cell);
      openLayer({ name: "homework" });
    };
    const options = { owner: name, backLabel: words.back, onReturn };
    await watchRun(lab, files, { ...run, session }, options).catch((error: unknown) => {
      onReturn();
      throw error;
    });
  };
  return (
    <ModalDialog
      title={`${name}: ${lab.tasks.find(({ id }) => id === result.id)?.title}`}
      onClose={close}
      className="top-[6%] flex h-[88%] w-[900px] flex-col gap-3 p-6 wrap-anywhere *:flex-none phone:p-4"
      data-failure={result.id}
    >
      <p className="text-mut">{words.source(attempt.path, savedText(attempt))}</p>
      {result.passed ? (
        <p className="text-good">{words.hasPassed}</p>
      ) : (
        <p className={`rounded-md border px-3 py-2 ${result.untested ? "border-gold" : "border-bad"}`}>
          {taskMessage(lab, result)}
        </p>
      )}
      <p className="text-mut empty:hidden">{noteTexts([result]).join(" ")}</p>
      {files && <StudentFiles files={files} first={place?.file ?? ""} />}
      <ButtonRow>
        <Button onClick={close}>{words.back}</Button>
        {run && isWatchable(run) && (
          <Button
            tone="primary"
            aria-disabled={isOpening}
            onClick={() => attemptTo(labMessages().watch, watch())}
          >
            {isOpening ? words.repeating : labMessages().watch}
          </Button>
        )}
      </ButtonRow>
    </ModalDialog>
  );
}
