/** Lessons in the learning panel: their list, a lesson's step, or the end of a course. */
import { clsx } from "clsx";
import { useEffect, type ReactNode } from "react";
import { unitOfCourse } from "../../../lessons/units/units";
import { FloatingCard } from "../../core/components/card";
import { closeLayer, useIsOpen } from "../../core/navigation/navigation";
import { useUi } from "../../core/settings/ui-store";
import { textsOfUnit } from "../units/unit-texts";
import { Panel, type HeadAction } from "../panel/panel";
import { toCourse, toHomework } from "../panel/way-back";
import { watchLessonSources } from "./lesson-sources";
import { AuthorTools, LessonErrors, PlayableErrors } from "./author";
import { Pointers } from "./evidence/pointers";
import { EndTitle, Incident } from "../incidents/written/written-incident";
import { LessonList } from "./lesson-list";
import { LessonStep, StepProgress } from "./lesson-step";
import { showLessonList } from "./player";
import { usePlayer, type PlayerState } from "./player-state";
import { usePreparedLesson } from "./use-prepared-lesson";
import { Recap } from "./recap";
import { StorageWarning } from "./storage-warning";
import { courseTitle, HOMEWORK, positionInCourse } from "./lesson-registry";
import "./publish-board";
import { lessonMessages } from "./messages";

function nameOf(course: string): string {
  const unit = unitOfCourse(course);
  return unit ? textsOfUnit(unit).title : courseTitle(course);
}

/** Such as "Architecture · lesson 1 of 10". */
function placeOf({ course, playing, recap }: PlayerState): string {
  if (playing === null) return recap === null ? "" : nameOf(recap);
  const { inCourse, untranslated } = lessonMessages();
  const place = positionInCourse(playing.id, course);
  const parts = [place && inCourse(nameOf(place.course), place.at, place.all), playing.lang && untranslated];
  return parts.filter(Boolean).join(" · ");
}

/** Leads to the list that has the lesson. */
function backOf({ course, playing, recap }: PlayerState): HeadAction | undefined {
  if (playing === null && recap === null) return undefined;
  if (unitOfCourse(course)) return toCourse();
  return course === HOMEWORK ? toHomework() : { label: lessonMessages().back, onClick: showLessonList };
}

/** Explains why the stage is disabled. The delay keeps a short setup from flashing. */
const PreparingCard = (): ReactNode => (
  <FloatingCard
    as="p"
    className={clsx(
      "pointer-events-none fixed top-1/4 left-1/2 z-note hidden w-max -translate-x-1/2 px-4.5 py-2.5",
      "transition-opacity delay-200 duration-0 in-data-preparing:block min-[900px]:left-[62%] starting:opacity-0",
    )}
    aria-hidden
  >
    {lessonMessages().preparing}
  </FloatingCard>
);

export function LessonPanel(): ReactNode {
  useEffect(watchLessonSources, []);
  const state = usePlayer();
  usePreparedLesson();
  const { playing, recap } = state;
  const isHomework = state.course === HOMEWORK;
  const isPreparing = playing !== null && !state.ready;
  const present = useUi((ui) => ui.present);
  // The author tools would reveal an incident's cause.
  const stageHidden = useIsOpen("terminal");
  const isDebrief = playing?.lesson.kind === "incident" && state.phase === "why" && state.ready;
  const listTitle = recap === null ? lessonMessages().title : lessonMessages().recap.title;
  return (
    <Panel
      page={`${playing?.id} ${state.questionId} ${recap}`}
      place={placeOf(state)}
      back={backOf(state)}
      close={{ label: lessonMessages().close, onClick: () => closeLayer("lesson") }}
      title={isDebrief ? <EndTitle state={state} /> : (playing?.lesson.title ?? listTitle)}
      titleLang={isDebrief ? undefined : playing?.lang}
      progress={<StepProgress state={state} />}
      phase={state.phase}
      isPreparing={isPreparing}
      data-lesson={playing?.id ?? ""}
      data-ready={state.ready}
    >
      {!present && <StorageWarning isHomework={isHomework} />}
      {isPreparing && <PreparingCard />}
      {playing ? (
        <>
          {state.faulty && <LessonErrors faulty={state.faulty} />}
          {!state.faulty && playing.errors && <PlayableErrors errors={playing.errors} />}
          {playing.lesson.kind === "incident" ? (
            <Incident key={state.questionId} state={state} />
          ) : (
            <LessonStep state={state} />
          )}
          <Pointers state={state} />
          {playing.source !== undefined && !stageHidden && <AuthorTools state={state} shelved={playing} />}
        </>
      ) : (
        <>
          {state.faulty && <LessonErrors faulty={state.faulty} />}
          {recap === null ? <LessonList /> : <Recap course={recap} />}
        </>
      )}
    </Panel>
  );
}
