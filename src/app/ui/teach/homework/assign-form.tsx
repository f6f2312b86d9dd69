/** Lets a teacher tick lessons, and shows the link that assigns them. */
import { useState, type ReactNode } from "react";
import { learningMessages } from "../../../i18n/learning";
import { text } from "../../../i18n/text";
import { HostedPageField } from "../../core/components/hosted-page-field";
import {
  hostedPage,
  hostedPageEntered,
  needsHostedPage,
  thisPage,
  useHostedAddress,
} from "../../core/settings/hosted-page";
import { useLanguage } from "../../core/actions/language";
import { Button } from "../../core/components/button";
import { copyText } from "../../core/components/copy-text";
import { Checkbox, Field, Input } from "../../core/components/field";
import {
  ALL_LESSONS,
  courseTitle,
  findLesson,
  lessonsOf,
  partsOf,
  partTitle,
} from "../../learn/lessons/catalog";
import { CourseSelect } from "../../learn/lessons/course-select";
import { lessonMessages } from "../../learn/lessons/messages";
import { isLoopbackUrl } from "../../core/navigation/address";
import { tickLessons, useHomework } from "./homework-store";
import { titlesOf } from "./tables";

function AssignmentLink({ ids }: { readonly ids: readonly string[] }): ReactNode {
  const words = learningMessages().homework;
  const language = useLanguage((state) => state.language);
  // The rest of the page's address may contain a session or a key.
  const query = `?assign=${ids.join(",")}${language === "en" ? "" : `&lang=${language}`}`;
  const hosted = useHostedAddress();
  const link = ((needsHostedPage() && hosted) || thisPage()) + query;
  const [outcome, setOutcome] = useState<readonly [link: string, message: string]>();
  const toClipboard = (): void =>
    void copyText(link).then(
      () => setOutcome([link, words.copied]),
      () => setOutcome([link, lessonMessages().clipboardDenied]),
    );
  return (
    <>
      {needsHostedPage() && <HostedPageField initial={hostedPage()} onEnter={hostedPageEntered} />}
      <div className="flex flex-wrap items-end gap-2">
        <Field label={words.link} layout="stacked" className="flex-[1_1_16em]">
          <Input readOnly value={link} onFocus={({ target }) => target.select()} data-assignment-link />
        </Field>
        <Button tone="primary" onClick={toClipboard}>
          {words.clipboard}
        </Button>
      </div>
      <p role="status" className="text-mut">
        {outcome?.[0] === link && outcome[1]} {isLoopbackUrl(link) && text.keep.onlyHere}
      </p>
    </>
  );
}

export function AssignForm(): ReactNode {
  const words = learningMessages().homework;
  const ticked = useHomework((state) => state.ticked);
  const [course, setCourse] = useState(ALL_LESSONS);
  const minutes = ticked.reduce((sum, id) => sum + (findLesson(id)?.lesson.minutes ?? 0), 0);
  return (
    <>
      <p className="text-mut">{words.assignHint}</p>
      <div className="flex flex-wrap items-center gap-2">
        <CourseSelect course={course} onChange={setCourse} />
        <Button onClick={() => tickLessons([...ticked, ...lessonsOf(course).map(({ id }) => id)])}>
          {words.selectAll}
        </Button>
        <Button onClick={() => tickLessons([])}>{words.selectNone}</Button>
      </div>
      <div className="min-h-28 flex-1! overflow-auto rounded-lg border border-line px-3 py-1">
        {partsOf(course).map(({ name, of }) => (
          <fieldset key={name} className="grid gap-x-6 pb-2 sm:grid-cols-2">
            <legend className="py-1 font-semibold">{partTitle(course, name) || courseTitle(course)}</legend>
            {of.map(({ id, lesson }) => (
              <Field
                key={id}
                layout="checkbox"
                label={`${lesson.title} · ${lessonMessages().minutes(lesson.minutes)}`}
              >
                <Checkbox
                  data-assign={id}
                  checked={ticked.includes(id)}
                  onChange={({ target }) =>
                    tickLessons(target.checked ? [...ticked, id] : ticked.filter((one) => one !== id))
                  }
                />
              </Field>
            ))}
          </fieldset>
        ))}
      </div>
      <p role="status" className="line-clamp-2">
        <b>{ticked.length === 0 ? words.noneChosen : `${words.chosen(ticked.length, minutes)}: `}</b>
        {titlesOf(ticked)}
      </p>
      {ticked.length > 0 && <AssignmentLink ids={ticked} />}
    </>
  );
}
