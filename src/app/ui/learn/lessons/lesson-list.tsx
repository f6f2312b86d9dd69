/** The lessons to choose from, by topic. */
import { Link } from "lucide-react";
import { Fragment, useState, type ReactNode } from "react";
import { attempt } from "../../core/actions/requests";
import { Button } from "../../core/components/button";
import { SearchInput } from "../../core/components/field";
import { learningMessages } from "../../../i18n/learning";
import { searchMessages } from "../../../i18n/search";
import { ResultList, useContentSearch } from "../search/content-results";
import { text } from "../../../i18n/text";
import { publicLink } from "../../core/settings/hosted-page";
import { useProgress } from "../../core/progress/progress-store";
import { PanelFoot } from "../panel/panel";
import { MainButton, Notice } from "../panel/parts";
import { resume } from "./lesson-sources";
import { TemplateButton } from "./author";
import { progressLink } from "./links";
import { PrintPlanButton } from "./plan";
import { selectCourse, usePlayer } from "./player-state";
import { ALL_LESSONS, courseTitle, findLesson, partsOf, partTitle } from "./lesson-registry";
import { continuationOf, type Continuation } from "./continuation";
import { CourseSelect } from "./course-select";
import { ControllerExercises, leadsToExercises } from "./controller-exercises";
import { LessonEntry } from "./lesson-card";
import { useClipboardLink } from "./use-clipboard-link";
import { lessonMessages } from "./messages";

function ContinueButton({ next }: { readonly next: Continuation }): ReactNode {
  return (
    <PanelFoot>
      <MainButton onClick={() => resume(next)}>
        {text.story.continueWith(next.title)}
        {next.step > 0 && `, ${lessonMessages().atStep(next.step + 1)}`}
      </MainButton>
    </PanelFoot>
  );
}

/** Exports progress as a link, since no server stores it, and offers the template for custom lessons. */
function ListFooter(): ReactNode {
  const { done: all, place } = useProgress();
  // Custom lessons do not exist on the other device.
  const done = all.filter(findLesson);
  const [status, setStatus] = useState("");
  const [copyLink, linkField] = useClipboardLink();
  const { take, taken, takeNeedsHost, own } = lessonMessages();
  const copy = async (): Promise<void> => {
    const link = publicLink(progressLink(done, place));
    if (link === undefined) return setStatus(takeNeedsHost);
    setStatus((await copyLink(link)) ? taken : "");
  };
  return (
    <Notice className="text-smaller buttons:h-auto buttons:min-h-7 buttons:whitespace-normal">
      {(done.length > 0 || place !== null) && (
        <>
          <Button onClick={() => attempt(take, copy())}>
            <Link size={14} aria-hidden /> {take}
          </Button>
          {linkField}
          <small role="status">{status}</small>
        </>
      )}
      <p>{own}</p>
      <TemplateButton />
    </Notice>
  );
}

function CourseLessons({ course }: { readonly course: string }): ReactNode {
  const done = useProgress((state) => state.done);
  return partsOf(course).map(({ name, of }) => {
    const listedUnder = course === ALL_LESSONS ? name : course;
    const finished = of.filter(({ id }) => done.includes(id)).length;
    return (
      <Fragment key={name}>
        <div>
          <h3>{partTitle(course, name) || courseTitle(course)}</h3>
          <small>{learningMessages().lessonsDone(finished, of.length)}</small>
        </div>
        <ol className="grid gap-2" data-lessons>
          {of.map((entry) => (
            <LessonEntry key={entry.id} entry={entry} course={listedUnder} />
          ))}
        </ol>
        {leadsToExercises(listedUnder) && <ControllerExercises />}
      </Fragment>
    );
  });
}

export function LessonList(): ReactNode {
  const course = usePlayer((state) => state.course);
  const next = continuationOf(useProgress());
  const { intro, search, noMatch } = lessonMessages();
  const [query, setQuery] = useState("");
  const [wasFocused, setFocused] = useState(false);
  const isSearching = query.trim() !== "";
  // A question can be answered by any course.
  const { results, status } = useContentSearch(query, wasFocused || isSearching);
  return (
    <>
      {next ? <ContinueButton next={next} /> : <p>{intro}</p>}
      <CourseSelect course={course} onChange={selectCourse} />
      {course !== ALL_LESSONS && <PrintPlanButton course={course} name={courseTitle(course)} />}
      <SearchInput
        label={search}
        value={query}
        onFocus={() => setFocused(true)}
        onChange={(event) => setQuery(event.target.value)}
      />
      <p
        role="status"
        className={isSearching && (status || results.length === 0) ? "wrap-anywhere" : "sr-only"}
      >
        {isSearching && (status || (results.length === 0 ? noMatch : searchMessages().found(results.length)))}
      </p>
      {isSearching ? <ResultList results={results} /> : <CourseLessons course={course} />}
      <ListFooter />
    </>
  );
}
