/** Says what a result will hold: each lab's score for its current files, and the finished lessons and incidents. */
import { useEffect, useState, type ReactNode } from "react";
import { lessonIdsIn } from "../../../../shared/contracts/assignment";
import { homeworkIncidentMessages } from "../../../i18n/homework-incidents";
import { learningMessages } from "../../../i18n/learning";
import { passedCount, resultLabOf, type LabRecord, type LabWork } from "../../../lessons/results/lab-record";
import { labRecordOf } from "../../core/labs/lab-progress";
import { labTitle } from "../../core/labs/lab-title";
import { useProgress } from "../../core/progress/progress-store";
import { useIncidentCounts } from "../units/assigned-incidents";
import { worksOf } from "./save-result";

function scoreText(work: LabWork, record: LabRecord | undefined): string {
  const { assignment: words, tasksPassed } = learningMessages();
  if (work.files.length === 0) return words.noFiles;
  const { tasks } = resultLabOf(work, record);
  if (tasks.length === 0) return record?.tasks.length ? words.outdated : words.untested;
  const all = work.lab.tasks.length;
  const score = tasksPassed(passedCount(tasks), all);
  return tasks.length < all ? `${score}, ${words.partlyTested(all - tasks.length)}` : score;
}

interface Props {
  readonly items: readonly string[];
  /** The lab on the page. */
  readonly open?: LabWork;
}

export function ResultSummary({ items, open }: Props): ReactNode {
  const words = learningMessages();
  const [works, setWorks] = useState<readonly LabWork[]>(open ? [open] : []);
  // Saving reports a lab that cannot be loaded.
  useEffect(() => void worksOf(items, open).then(setWorks, () => undefined), [items, open]);
  const progress = useProgress();
  const lessons = lessonIdsIn(items);
  const doneCount = useProgress(({ done }) => lessons.filter((id) => done.includes(id)).length);
  const incidents = useIncidentCounts(items);
  return (
    <ul
      className="grid gap-2 rounded-md border border-line px-3 py-2 wrap-anywhere"
      aria-label={words.assignment.handedIn}
      data-result-summary
    >
      {works.map((work) => (
        <li key={work.id}>
          <b className="block font-semibold">{labTitle(work.id, work.lab.title)}</b>
          {scoreText(work, labRecordOf(work.id, progress))}
        </li>
      ))}
      {lessons.length > 0 && <li>{words.lessonsDone(doneCount, lessons.length)}</li>}
      {incidents.all > 0 && <li>{homeworkIncidentMessages().done(incidents.repaired, incidents.all)}</li>}
    </ul>
  );
}
