/** The lessons to choose from, by course. */
import { Link } from "lucide-react";
import { Fragment, useState, type ReactNode } from "react";
import { attempt } from "../actions/requests";
import { Button } from "../components/button";
import { SearchInput } from "../components/field";
import { searchMessages } from "../../i18n/search";
import { ResultList, useContentSearch } from "../search/content-results";
import { text } from "../../i18n/text";
import { isLoopbackUrl } from "../store/address";
import { resume } from "./lesson-sources";
import { TemplateButton } from "./author";
import { progressLink } from "./links";
import { PrintPlanButton } from "./plan";
import { selectCourse, usePlayer } from "./player-state";
import { useProgress } from "./progress";
import { ALL_LESSONS, courseTitle, findLesson, lessonsOf, partsOf, partTitle } from "./catalog";
import { CourseSelect } from "./course-select";
import { CONTROLLER_COURSE, ControllerExercises } from "./controller-exercises";
import { LessonEntry } from "./lesson-card";
import { useClipboardLink } from "./use-clipboard-link";
import { lessonMessages } from "./messages";

export function ResumeButton(): ReactNode {
  const place = useProgress((state) => state.place);
  if (place === null) return null;
  // The stored title may be outdated, or in another language.
  const builtIn = place.source === undefined ? findLesson(place.id) : undefined;
  const { goOn, atStep } = lessonMessages();
  return (
    <div className="lesson-actions">
      <Button tone="primary" onClick={() => resume(place)}>
        {goOn}: {builtIn?.lesson.title ?? place.title}
        {place.step > 0 && `, ${atStep(place.step + 1)}`}
      </Button>
    </div>
  );
}

/** Exports progress as a link, since no server stores it, and offers the template for custom lessons. */
function ListFooter(): ReactNode {
  const { done: all, place } = useProgress();
  // Custom lessons do not exist on the other device.
  const done = all.filter(findLesson);
  const [status, setStatus] = useState("");
  const [copyLink, linkField] = useClipboardLink();
  const { take, taken, own } = lessonMessages();
  const copy = async (): Promise<void> => {
    const link = progressLink(done, place);
    const isCopied = await copyLink(link);
    setStatus(isLoopbackUrl(link) ? text.keep.onlyHere : isCopied ? taken : "");
  };
  return (
    <footer className="lesson-along">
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
    </footer>
  );
}

function CourseLessons({ course }: { readonly course: string }): ReactNode {
  return partsOf(course).map(({ name, of }) => {
    const above = course === ALL_LESSONS ? lessonsOf(name).length - of.length : 0;
    return (
      <Fragment key={name}>
        {name !== "" && <h3>{partTitle(course, name)}</h3>}
        {above > 0 && <small>{lessonMessages().alsoAbove(above)}</small>}
        <ol className="grid gap-2" data-lessons>
          {of.map((entry) => (
            <LessonEntry key={entry.id} entry={entry} course={course === ALL_LESSONS ? name : course} />
          ))}
        </ol>
        {[name, course].includes(CONTROLLER_COURSE) && <ControllerExercises />}
      </Fragment>
    );
  });
}

export function LessonList(): ReactNode {
  const course = usePlayer((state) => state.course);
  const { intro, search, noMatch } = lessonMessages();
  const [query, setQuery] = useState("");
  const [wasFocused, setFocused] = useState(false);
  const isSearching = query.trim() !== "";
  // A question can be answered by any course.
  const { results, status } = useContentSearch(query, wasFocused || isSearching);
  return (
    <>
      <p>{intro}</p>
      <ResumeButton />
      <CourseSelect course={course} onChange={selectCourse} />
      {course !== ALL_LESSONS && <PrintPlanButton course={course} name={courseTitle(course)} />}
      <SearchInput
        label={search}
        value={query}
        onFocus={() => setFocused(true)}
        onChange={(event) => setQuery(event.target.value)}
      />
      <p role="status" className={isSearching && results.length === 0 ? "" : "sr-only"}>
        {isSearching && (status || (results.length === 0 ? noMatch : searchMessages().found(results.length)))}
      </p>
      {isSearching ? <ResultList results={results} /> : <CourseLessons course={course} />}
      <ListFooter />
    </>
  );
}
