/** Lets a teacher tick lessons and labs, and offers the file and the link that assign them. */
import { useMemo, useState, type ReactNode } from "react";
import { homeworkLabMessages } from "../../../i18n/homework-labs";
import { labMessages } from "../../../i18n/labs";
import { learningMessages } from "../../../i18n/learning";
import { slideMessages } from "../../../i18n/slide";
import { LABS } from "../../../lessons/labs/labs";
import { itemOfLab, labIdsIn } from "../../../../shared/contracts/assignment";
import { HostedPageField } from "../../core/components/hosted-page-field";
import { hostedPage, hostedPageEntered, needsHostedPage } from "../../core/settings/hosted-page";
import { useLanguage } from "../../core/actions/language";
import { Button } from "../../core/components/button";
import { fileName } from "../../core/components/download";
import { Checkbox, Field } from "../../core/components/field";
import { labTitle } from "../../core/labs/lab-title";
import { useLabs } from "../../core/labs/use-labs";
import {
  ALL_LESSONS,
  courseTitle,
  findLesson,
  lessonsOf,
  partsOf,
  partTitle,
  type CatalogLesson,
} from "../../learn/lessons/catalog";
import { CourseSelect } from "../../learn/lessons/course-select";
import { isAssignable } from "../../learn/lessons/lesson-url";
import { lessonMessages } from "../../learn/lessons/messages";
import { assignQuery, homeworkContent } from "./homework-content";
import { assignableLabs, tickItems, useHomework } from "./homework-store";
import { OwnLabs, SolutionBoxes } from "./own-labs";
import { StudentFile, type FileSaving } from "./student-file";
import { StudentLink } from "./student-link";
import { titlesOf } from "./tables";

interface ItemProps {
  readonly item: string;
  readonly title: string;
  readonly minutes: number | undefined;
}

function ItemBox({ item, title, minutes }: ItemProps): ReactNode {
  const ticked = useHomework((state) => state.ticked);
  return (
    <Field
      layout="checkbox"
      label={minutes === undefined ? title : `${title} · ${lessonMessages().minutes(minutes)}`}
    >
      <Checkbox
        data-assign={item}
        checked={ticked.includes(item)}
        onChange={({ target }) =>
          tickItems(target.checked ? [...ticked, item] : ticked.filter((one) => one !== item))
        }
      />
    </Field>
  );
}

const GROUP = "grid gap-x-6 pb-2 sm:grid-cols-2";

export interface AssignProps extends FileSaving {
  /** The open lesson. One of the teacher's own gets a file. */
  readonly playing: CatalogLesson | null;
}

export function AssignForm({ playing, saveFile }: AssignProps): ReactNode {
  const words = learningMessages().homework;
  const language = useLanguage((state) => state.language);
  const allTicked = useHomework((state) => state.ticked);
  const chosenLabs = useHomework((state) => state.chosenLabs);
  const ownLabs = useMemo(() => assignableLabs(chosenLabs), [chosenLabs]);
  const hasOwnLab = ownLabs.length > 0;
  const tickedOwn = ownLabs.filter(({ key }) => allTicked.includes(itemOfLab(key)));
  const ticked = allTicked.filter(
    (item) => isAssignable(item) || tickedOwn.some(({ key }) => itemOfLab(key) === item),
  );
  // Choosing the assignment of some results can tick a lab whose file is not here.
  const leftOut = allTicked.filter((item) => !ticked.includes(item));
  const [withSolutions, setWithSolutions] = useState<readonly string[]>([]);
  const [course, setCourse] = useState(ALL_LESSONS);
  const labs = useLabs(LABS.map(({ id }) => id));
  const tickedLabs = labIdsIn(ticked);
  const minutes = [
    ...ticked.map((id) => findLesson(id)?.lesson.minutes ?? 0),
    ...tickedLabs.map((id) => labs.get(id)?.lab.minutes ?? 0),
    ...tickedOwn.map(({ lab }) => lab.minutes ?? 0),
  ].reduce((sum, one) => sum + one, 0);
  const chosen = words.chosen(ticked.length - tickedLabs.length, tickedLabs.length, minutes);
  const hasSolutions = tickedOwn.some(({ key }) => withSolutions.includes(key));
  const source = playing?.source;
  const address = language === "en" ? "" : `?lang=${language}`;
  return (
    <>
      <p className="text-mut">{words.assignHint}</p>
      <div className="min-h-28 flex-1! overflow-auto rounded-lg border border-line px-3 py-1">
        <fieldset className={GROUP}>
          <legend className="py-1 font-semibold">{labMessages().labs}</legend>
          {LABS.map(({ id }) => (
            <div key={id}>
              <ItemBox item={itemOfLab(id)} title={labTitle(id)} minutes={labs.get(id)?.lab.minutes} />
              <p className="pb-2 pl-7 text-[13px] text-mut">{labs.get(id)?.lab.subject}</p>
            </div>
          ))}
          {ownLabs.map(({ key, lab }) => (
            <ItemBox key={key} item={itemOfLab(key)} title={lab.title} minutes={lab.minutes} />
          ))}
          <p className="col-span-full text-mut">{homeworkLabMessages().ownHint}</p>
        </fieldset>
        <div className="flex flex-wrap items-center gap-2 border-t border-line py-1.5">
          <CourseSelect course={course} onChange={setCourse} />
          <Button onClick={() => tickItems([...allTicked, ...lessonsOf(course).map(({ id }) => id)])}>
            {words.selectAll}
          </Button>
          <Button onClick={() => tickItems([])}>{words.selectNone}</Button>
        </div>
        {partsOf(course).map(({ name, of }) => (
          <fieldset key={name} className={GROUP}>
            <legend className="py-1 font-semibold">{partTitle(course, name) || courseTitle(course)}</legend>
            {of.map(({ id, lesson }) => (
              <ItemBox key={id} item={id} title={lesson.title} minutes={lesson.minutes} />
            ))}
          </fieldset>
        ))}
      </div>
      <p role="status" className="line-clamp-2">
        <b>{ticked.length > 0 ? `${chosen}: ` : words.noneChosen}</b>
        {titlesOf(ticked)}
      </p>
      {leftOut.length > 0 && (
        <p role="alert" className="text-gold wrap-anywhere">
          {homeworkLabMessages().leftOut(titlesOf(leftOut))}
        </p>
      )}
      <SolutionBoxes labs={ownLabs} withSolutions={withSolutions} onChange={setWithSolutions} />
      {ticked.length > 0 && (
        <>
          <StudentFile
            label={words.saveFile}
            hint={hasSolutions ? homeworkLabMessages().withSolutions : words.fileHint}
            save={() =>
              saveFile(
                homeworkContent(ticked, ownLabs, withSolutions, language),
                slideMessages().homework.fileName,
              )
            }
          />
          {tickedOwn.length === 0 && (
            <StudentLink label={words.link} ending={assignQuery(ticked, language)} />
          )}
        </>
      )}
      {playing && source !== undefined && (
        <StudentFile
          label={homeworkLabMessages().saveOwn(playing.lesson.title)}
          hint={words.ownLessonHint}
          save={() =>
            saveFile(
              { address, files: { [fileName(playing.lesson.title, "md")]: source } },
              fileName(playing.lesson.title, "html"),
            )
          }
        />
      )}
      <OwnLabs labs={ownLabs} withSolutions={withSolutions} address={address} saveFile={saveFile} />
      {(ticked.length > 0 || hasOwnLab) && needsHostedPage() && (
        <HostedPageField label={words.host} initial={hostedPage()} onEnter={hostedPageEntered} />
      )}
    </>
  );
}
