/** Links from the lessons to the exercises of the controller editor. */
import type { ReactNode } from "react";
import { editorMessages } from "../../../i18n/controller-editor";
import { writeController } from "../../core/actions/write-controller";
import { useController } from "../../core/navigation/controller";
import { EXERCISE_CHOICES } from "../../core/navigation/layers";
import { lessonsOf } from "./lesson-registry";
import { LessonCard } from "./lesson-card";

/** True if the course ends with the lesson on custom resources, which the exercises continue. */
export const leadsToExercises = (course: string): boolean =>
  lessonsOf(course).at(-1)?.id === "60-a-kind-of-your-own";

export function ControllerExercises(): ReactNode {
  const messages = editorMessages();
  const passed = useController((state) => state.passed);
  return (
    <ol className="grid gap-2">
      {EXERCISE_CHOICES.map((id) => (
        <LessonCard
          key={id}
          description={messages.exercises[id].brief}
          done={passed.includes(id) && messages.passed}
          onOpen={() => writeController(id)}
        >
          <strong>{messages.exercises[id].title}</strong>
        </LessonCard>
      ))}
    </ol>
  );
}
