/** Shows the course, a unit's review or homework. Each covers the app, and starts no cluster. */
import { clsx } from "clsx";
import { Dialog } from "radix-ui";
import { useEffect, useLayoutEffect, useState, type ReactNode } from "react";
import { UNITS } from "../../../lessons/units/units";
import { Loading } from "../../core/components/loading";
import { useRestoreFocus } from "../../core/hooks/focus";
import type { LayerOf } from "../../core/navigation/layers";
import { progressLoaded, useProgress } from "../../core/progress/progress-store";
import { trackWork } from "../../core/scheduling/pending-work";
import { forEachInSlices } from "../../core/scheduling/slices";
import { useUi } from "../../core/settings/ui-store";
import { CoursePage } from "../../learn/course/course-page";
import { Review } from "../../learn/course/review";
import { HomeworkPage } from "../../learn/homework/homework-page";
import { closeForDrop, storeLinkedAssignment } from "../../learn/lessons/assignment-link";
import { findLesson, HOMEWORK } from "../../learn/lessons/lesson-registry";
import { closeCourse } from "../../learn/units/page-frame";

function pageOf(page: string | undefined): ReactNode {
  if (page === HOMEWORK) return <HomeworkPage />;
  const unit = UNITS.find(({ id }) => id === page);
  return unit ? <Review key={unit.id} unit={unit} /> : <CoursePage />;
}

async function parseBegunLessons(): Promise<void> {
  await progressLoaded;
  await forEachInSlices(Object.keys(useProgress.getState().records), (id) => findLesson(id)?.lesson.steps);
}

/** The pages count the questions of each begun lesson. Parsing them all at once would block the page. */
function useLoadedLessons(): boolean {
  const [isLoaded, setLoaded] = useState(false);
  useEffect(() => void trackWork(parseBegunLessons().finally(() => setLoaded(true))), []);
  return isLoaded;
}

export function Course({ page }: LayerOf<"course">): ReactNode {
  const isLoaded = useLoadedLessons();
  const isPresenting = useUi(({ present }) => present);
  useRestoreFocus();
  useLayoutEffect(storeLinkedAssignment, []);
  useEffect(() => {
    // The page would cover what a dropped file opens.
    addEventListener("drop", closeForDrop);
    return () => removeEventListener("drop", closeForDrop);
  }, []);
  if (!isLoaded) return <Loading floating />;
  return (
    <Dialog.Root open onOpenChange={closeCourse}>
      <Dialog.Portal>
        <Dialog.Content
          className={clsx(
            "fixed inset-0 z-dialog bg-bg text-md outline-none",
            isPresenting && "lg:has-data-review:[zoom:1.3]",
          )}
          aria-describedby={undefined}
          data-course
        >
          {pageOf(page)}
        </Dialog.Content>
      </Dialog.Portal>
    </Dialog.Root>
  );
}
