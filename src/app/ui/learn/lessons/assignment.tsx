/** A student's homework: the assigned lessons, and the form that saves the result file. */
import { useEffect, useRef, useState, type FormEvent, type ReactNode } from "react";
import { RESULT_ENDING } from "../../../../shared/contracts/result-kind";
import { learningMessages } from "../../../i18n/learning";
import {
  cleanName,
  MAX_NAME_LENGTH,
  resultLessonsOf,
  writeResult,
} from "../../../lessons/results/result-file";
import { Button } from "../../core/components/button";
import { download, fileName } from "../../core/components/download";
import { Field, Input } from "../../core/components/field";
import { intoView } from "../../core/hooks/into-view";
import { ALL_LESSONS, HOMEWORK, lessonsOf } from "./catalog";
import { continuationOf } from "./continuation";
import { LessonEntry } from "./lesson-card";
import { ContinueButton } from "./lesson-list";
import { assignmentFromUrl } from "./lesson-url";
import { lessonMessages } from "./messages";
import { selectCourse } from "./player-state";
import { useProgress } from "./progress";

function ResultForm({ ids }: { readonly ids: readonly string[] }): ReactNode {
  const words = learningMessages().assignment;
  const { done, records } = useProgress();
  const [typed, setTyped] = useState("");
  const [status, setStatus] = useState<{ readonly file: string } | "no-name">();
  const message = useRef<HTMLParagraphElement>(null);
  useEffect(() => status && intoView(message.current), [status]);
  const isComplete = ids.every((id) => done.includes(id));
  const save = (event: FormEvent): void => {
    event.preventDefault();
    const name = cleanName(typed);
    if (name === "") return setStatus("no-name");
    const file = fileName(name, RESULT_ENDING);
    const text = writeResult({
      name,
      saved: new Date().toISOString(),
      lessons: resultLessonsOf(ids, done, records),
    });
    download(file, new Blob([text], { type: "application/json" }));
    setStatus({ file });
  };
  return (
    <form className="grid gap-2.5" onSubmit={save}>
      <Field label={words.name} layout="stacked" error={status === "no-name" ? words.noName : undefined}>
        <Input
          className="h-9! font-sans text-[16px]!"
          autoComplete="name"
          maxLength={MAX_NAME_LENGTH}
          value={typed}
          onChange={({ target }) => {
            setTyped(target.value);
            setStatus(undefined);
          }}
        />
      </Field>
      <div className="lesson-actions">
        <Button
          type="submit"
          tone={isComplete ? "primary" : "normal"}
          onClick={(event) => event.detail > 1 && event.preventDefault()}
        >
          {words.save}
        </Button>
      </div>
      <p role="status" className="scroll-mb-2 wrap-anywhere" ref={message}>
        {typeof status === "object"
          ? words.saved(status.file)
          : !isComplete && <small>{words.unfinished}</small>}
      </p>
      <small>{learningMessages().progress.stored}</small>
      <small>{words.contents}</small>
    </form>
  );
}

export function Assignment(): ReactNode {
  const { assignment: words, lessonsDone } = learningMessages();
  const progress = useProgress();
  const { done, place } = progress;
  const link = assignmentFromUrl();
  // A link without lessons must not show an earlier assignment as its own.
  const lessons = link?.ids.length === 0 ? [] : lessonsOf(HOMEWORK);
  const unknown = link?.unknown ?? [];
  const ids = lessons.map(({ id }) => id);
  const next = continuationOf({ ...progress, course: HOMEWORK });
  const isBegun = next?.course === HOMEWORK && next.id === place?.id;
  return (
    <section className="grid gap-3" data-assignment>
      {(unknown.length > 0 || ids.length === 0) && (
        <p role="alert" className="lesson-hint wrap-anywhere">
          {unknown.length > 0 ? words.unknown(unknown.join(", ")) : words.none}
        </p>
      )}
      {ids.length > 0 && (
        <>
          <p>{words.intro}</p>
          {next && isBegun && <ContinueButton next={next} />}
          <h3>{lessonsDone(ids.filter((id) => done.includes(id)).length, ids.length)}</h3>
          <ol className="grid gap-2" data-lessons>
            {lessons.map((entry) => (
              <LessonEntry key={entry.id} entry={entry} course={HOMEWORK} />
            ))}
          </ol>
          <ResultForm ids={ids} />
        </>
      )}
      <div className="lesson-actions">
        <Button tone="plain" onClick={() => selectCourse(ALL_LESSONS)}>
          {lessonMessages().all}
        </Button>
      </div>
    </section>
  );
}
