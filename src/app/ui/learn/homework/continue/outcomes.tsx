/** Says what **Continue this work** has restored, and what it has kept. */
import type { ReactNode } from "react";
import { editorMessages } from "../../../../i18n/controller-editor";
import { incidentMessages } from "../../../../i18n/incidents";
import { learningMessages } from "../../../../i18n/learning";
import type { SavedFolder } from "../../../../lessons/results/saved-course";
import type { HandedInLab } from "../../../../lessons/results/students";
import { Button } from "../../../core/components/button";
import { labTitle } from "../../../core/labs/lab-title";
import type { RestoredFolder } from "../../../core/labs/restore-folder";
import { findLesson } from "../../lessons/lesson-registry";
import type { RestoredWork } from "./restore-work";

const MAX_NAMES = 8;

const listOf = (names: readonly string[]): string =>
  [...names.slice(0, MAX_NAMES), ...(names.length > MAX_NAMES ? ["…"] : [])].join(", ");

/** "" if nothing has changed. */
function filesText(outcome: RestoredFolder | Error): string {
  const words = learningMessages().continued;
  if (outcome instanceof Error) return words.failed(outcome.message);
  const { restored, kept, backup, savedFolder } = outcome;
  return [
    restored.length > 0 && words.restoredFiles(listOf(restored)),
    kept.length > 0 && words.keptFiles(listOf(kept)),
    savedFolder !== undefined && words.savedFolder(savedFolder),
    backup !== undefined && words.backup(backup),
  ]
    .filter(Boolean)
    .join(" ");
}

const Line = ({ title, children }: { readonly title: string; readonly children: ReactNode }): ReactNode => (
  <li>
    <b className="font-semibold">{title}:</b> {children}
  </li>
);

interface FilesProps {
  readonly title: string;
  readonly outcome: RestoredFolder | Error;
  readonly note?: string | false;
  /** A saved course lists only the folders with news. */
  readonly isCourse: boolean;
  readonly onReplace: () => void;
}

function FilesLine({ title, outcome, note, isCourse, onReplace }: FilesProps): ReactNode {
  const words = learningMessages().continued;
  const text = filesText(outcome);
  if (text === "" && isCourse) return null;
  return (
    <Line title={title}>
      {text || words.outcomes.unchanged} {note}
      {"kept" in outcome && outcome.kept.length > 0 && (
        <div className="mt-1 flex flex-wrap items-center gap-x-2">
          <Button aria-description={title} onClick={onReplace}>
            {isCourse ? words.replaceWithSaved : words.replace}
          </Button>
          <span className="text-mut">{words.replaceHint}</span>
        </div>
      )}
    </Line>
  );
}

interface Props {
  readonly work: RestoredWork;
  readonly onReplaceLab: (lab: HandedInLab) => void;
  readonly onReplaceFolder: (folder: SavedFolder) => void;
}

export function Outcomes({ work, onReplaceLab, onReplaceFolder }: Props): ReactNode {
  const { continued: words, course: courseWords, progress } = learningMessages();
  const { lessons, labs, incidents, assignment, course } = work;
  return (
    <ul className="grid gap-1">
      {course && (
        <Line title={progress.title}>
          {words.outcomes.restored} {course.skipped > 0 && courseWords.skipped(course.skipped)}
        </Line>
      )}
      {lessons.map(({ id, outcome }) => (
        <Line key={id} title={findLesson(id)?.lesson.title ?? id}>
          {words.outcomes[outcome]} {!findLesson(id) && words.unknown}
        </Line>
      ))}
      {labs.map(({ lab, outcome }) => (
        <FilesLine
          key={lab.id}
          title={labTitle(lab.id, lab.title)}
          outcome={outcome}
          note={"isKnown" in outcome && !outcome.isKnown && words.unknown}
          isCourse={course !== undefined}
          onReplace={() => onReplaceLab(lab)}
        />
      ))}
      {course?.folders.map(({ folder, outcome }, i) => (
        <FilesLine
          key={i}
          title={courseWords.folder(folder.name)}
          outcome={outcome}
          isCourse
          onReplace={() => onReplaceFolder(folder)}
        />
      ))}
      {course?.controllers.map(({ id, outcome }) => (
        <Line key={id} title={id === "samples" ? courseWords.samples : editorMessages().exercises[id].title}>
          {courseWords.controller[outcome]}
        </Line>
      ))}
      {incidents.map(({ number, outcome }, i) => (
        <Line key={i} title={incidentMessages().named(number)}>
          {words.outcomes[outcome]}
        </Line>
      ))}
      {assignment === "replaced" && <li>{words.otherHomework}</li>}
    </ul>
  );
}
