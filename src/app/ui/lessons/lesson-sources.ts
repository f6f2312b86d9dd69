/** Opens lessons from the URL, from dropped files and from saved progress. */
import { attempt } from "../actions/requests";
import { hasLesson, setAddress } from "../store/address";
import { setPendingLesson, toast, useUi } from "../store/ui-store";
import { setLessonFromFile } from "../store/code-consent";
import { lessonFromUrl, defaultCourseOf, syncLessonToUrl } from "./lesson-url";
import { parseLessonLink } from "./links";
import { changeLesson, openLesson, startSavingResumeState, reopenLesson } from "./player";
import { rejectLessonFile, selectCourse, usePlayer } from "./player-state";
import { markLessonsDone, saveLessonPosition, useProgress, type LessonPosition } from "./progress";
import { allLessons, parseCustomLesson, type CatalogLesson } from "./catalog";
import { lessonMessages } from "./messages";

usePlayer.subscribe(({ playing }, before) => {
  if (playing?.source !== before.playing?.source) setLessonFromFile(playing?.source !== undefined);
});

const open = (entry: CatalogLesson, step?: number): void =>
  attempt(entry.lesson.title, openLesson(entry, step));

/** Plays a lesson file or reports its errors. Reloading the current file keeps the position. */
export function openLessonFile(name: string, source: string, step = 0): void {
  const found = parseCustomLesson(name, source);
  if (!("lesson" in found)) {
    rejectLessonFile(name, found);
    return;
  }
  const { playing } = usePlayer.getState();
  const isSame = playing?.source !== undefined && playing.id === found.id;
  if (isSame) attempt(found.lesson.title, changeLesson(found));
  else open(found, step);
}

/** Resumes a lesson at its saved position. */
export function resume({ id, step, source }: LessonPosition): void {
  const entry = allLessons().find((one) => one.id === id);
  if (source !== undefined) openLessonFile(id, source, step);
  else if (entry !== undefined) open(entry, step);
}

/** Imports the lesson or progress in the URL fragment, and clears the fragment. */
async function consumeHash(): Promise<void> {
  const { hash } = location;
  setAddress(location.pathname + location.search);
  const { lesson, done, at } = await parseLessonLink(hash);
  if (done.length > 0) {
    markLessonsDone(...done);
    toast("info", lessonMessages().brought(done.length), "");
  }
  const entry = allLessons().find(({ id }) => id === at?.id);
  // Do not overwrite a position saved on this device.
  if (at && entry && useProgress.getState().place === null)
    saveLessonPosition({ ...at, title: entry.lesson.title });
  if (lesson !== undefined) openLessonFile(lesson.name, lesson.source);
}

/** @returns a function that unsubscribes */
export function watchLessonSources(): () => void {
  const onHash = (): void => {
    if (hasLesson(location.hash)) attempt(lessonMessages().badLink, consumeHash());
  };
  const file = (): void => {
    const { lesson } = useUi.getState();
    if (lesson === null) return;
    setPendingLesson(null);
    openLessonFile(lesson.name, lesson.content);
  };
  const requested = lessonFromUrl();
  const entry = allLessons().find(({ id }) => id === requested?.id);
  const stopUrlSync = syncLessonToUrl();
  if (requested && entry && usePlayer.getState().playing === null) {
    selectCourse(requested.course || defaultCourseOf(entry));
    attempt(entry.lesson.title, reopenLesson(entry, requested.step));
  }
  const stopSaving = startSavingResumeState();
  onHash();
  file();
  window.addEventListener("hashchange", onHash);
  const stop = useUi.subscribe(file);
  return () => {
    window.removeEventListener("hashchange", onHash);
    stopUrlSync();
    stopSaving();
    stop();
  };
}
