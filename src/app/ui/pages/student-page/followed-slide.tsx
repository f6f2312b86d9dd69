/** The teacher's slide on a following device, where the student can vote, or leave to experiment. */
import type { ReactNode } from "react";
import { lazyComponent } from "../../core/components/lazy-component";
import { SlideFilesButton } from "../../core/slide-files/slide-files-button";
import { area } from "../../core/lazy-parts/lazy-parts";
import { dockTabOf } from "../../core/navigation/layers";
import { useNavigation } from "../../core/navigation/navigation";
import { useSlide } from "../../core/session/slide";
import { ClassBar, ClassWarning } from "../../teach/classroom/class-bar";
import { useLockstep } from "../../teach/classroom/lockstep";
import { chooseAnswer, useStudent } from "../../teach/classroom/student";
import { TryButton } from "../../teach/classroom/try-button";
import { PictureProgress } from "../../teach/classroom/waiting";
import { SlideScreen } from "../../views/current-view/current-view";
import { HomeworkFileButton } from "../app-frame/homework-file-button";
import { Toasts } from "../app-frame/toasts";
import { UnresponsiveNote } from "../app-frame/unresponsive-note";
import { PlainFileButton } from "./plain-file-button";

const Gap = lazyComponent(() => import("../../panels/gap-chart/gap").then((m) => m.Gap));

const openFiles = async (): Promise<void> => (await import("./followed-files")).openFollowedFiles();

export function FollowedSlide(): ReactNode {
  const { board, answer, tally } = useStudent();
  const isReplaying = useLockstep((state) => state.isReplaying);
  const showsGap = useNavigation((state) => dockTabOf(state) === "gap");
  // The files name the slide's later changes, which may answer its question.
  const isQuestionPending = useSlide(({ slide }) => slide?.isQuestionPending === true);
  const id = board?.question?.id;
  const votes = tally && tally.question === id ? tally.counts : null;
  return (
    <div className="flex h-full flex-col">
      <ClassBar
        buttons={
          <>
            <PlainFileButton />
            {!isReplaying && !isQuestionPending && <SlideFilesButton open={openFiles} />}
            <TryButton isWaiting={isReplaying} />
          </>
        }
      />
      <main className="flex min-h-0 flex-1 flex-col">
        <ClassWarning />
        {area(
          <SlideScreen
            canScroll
            isLoading={isReplaying}
            progress={<PictureProgress />}
            votes={votes}
            chosen={answer && answer.question === id ? answer.choice : null}
            onChoose={id === undefined || votes ? undefined : (choice) => chooseAnswer(id, choice)}
          />,
        )}
        {showsGap && !isReplaying && <div className="relative flex h-1/3 flex-col">{area(<Gap />)}</div>}
        <div className="flex flex-none justify-center border-t border-line bg-bg2 p-2 empty:hidden">
          <HomeworkFileButton />
        </div>
        <UnresponsiveNote />
        <Toasts />
      </main>
    </div>
  );
}
