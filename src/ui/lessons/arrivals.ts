/** Opens lessons from the URL, from dropped files and from saved progress. */
import { attempt } from "../actions/requests";
import { setAddress } from "../store/address";
import { hasLesson, toast, useUi } from "../store/ui-store";
import { askedLesson, homeOf, noteInAddress } from "./address";
import { readCarried } from "./links";
import { changeLesson, openLesson, rememberWay, reopenLesson } from "./player";
import { usePlayer } from "./player-state";
import { noteDone, notePlace, useProgress, type Place } from "./progress";
import { allLessons, readOwn, type Shelved } from "./shelf";
import { words } from "./words";

const open = (shelved: Shelved, step?: number): void =>
  attempt(shelved.lesson.title, openLesson(shelved, step));

/** Plays a lesson file or reports its errors. Reloading the current file keeps the position. */
export function bring(name: string, source: string, step = 0): void {
  const found = readOwn(name, source);
  if (!("lesson" in found)) {
    usePlayer.setState({ faulty: { name, faults: found } });
    return;
  }
  const { playing } = usePlayer.getState();
  const isSame = playing?.source !== undefined && playing.id === found.id;
  if (isSame) attempt(found.lesson.title, changeLesson(found));
  else open(found, step);
}

/** Resumes a lesson at its saved position. */
export function resume({ id, step, source }: Place): void {
  const shelved = allLessons().find((one) => one.id === id);
  if (source !== undefined) bring(id, source, step);
  else if (shelved !== undefined) open(shelved, step);
}

/** Imports the lesson or progress in the URL fragment, and clears the fragment. */
async function takeHash(): Promise<void> {
  const { hash } = location;
  setAddress(location.pathname + location.search);
  const { lesson, done, at } = await readCarried(hash);
  if (done.length > 0) {
    noteDone(...done);
    toast("info", words().brought(done.length), "");
  }
  const shelved = allLessons().find(({ id }) => id === at?.id);
  // Do not overwrite a position saved on this device.
  if (at && shelved && useProgress.getState().place === null)
    notePlace({ ...at, title: shelved.lesson.title });
  if (lesson !== undefined) bring(lesson.name, lesson.source);
}

/** @returns a function that unsubscribes */
export function takeArrivals(): () => void {
  const look = (): void => {
    if (hasLesson(location.hash)) attempt(words().badLink, takeHash());
  };
  const file = (): void => {
    const { lesson } = useUi.getState();
    if (lesson === null) return;
    useUi.setState({ lesson: null });
    bring(lesson.name, lesson.content);
  };
  const asked = askedLesson();
  const shelved = allLessons().find(({ id }) => id === asked?.id);
  const forget = noteInAddress();
  if (asked && shelved && usePlayer.getState().playing === null) {
    usePlayer.setState({ course: asked.course || homeOf(shelved) });
    attempt(shelved.lesson.title, reopenLesson(shelved, asked.step));
  }
  const stopNoting = rememberWay();
  look();
  file();
  window.addEventListener("hashchange", look);
  const stop = useUi.subscribe(file);
  return () => {
    window.removeEventListener("hashchange", look);
    forget();
    stopNoting();
    stop();
  };
}
