/** A student's homework: the assigned lessons, and the form that saves the result file. */
import type { ReactNode } from "react";
import { learningMessages } from "../../../i18n/learning";
import { Button } from "../../core/components/button";
import { ALL_LESSONS, HOMEWORK, lessonsOf } from "./catalog";
import { continuationOf } from "./continuation";
import { LessonEntry } from "./lesson-card";
import { ContinueButton } from "./lesson-list";
import { assignmentFromUrl } from "./lesson-url";
import { lessonMessages } from "./messages";
import { selectCourse } from "./player-state";
import { useProgress } from "./progress";
import { ResultForm } from "./result-form";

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
          <ResultForm items={ids} />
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
