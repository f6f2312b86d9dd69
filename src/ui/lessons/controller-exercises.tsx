/** Links from the lessons to the exercises of the controller editor. */
import { Check } from "lucide-react";
import type { ReactNode } from "react";
import { editorMessages } from "../../i18n/controller-editor";
import { writeController } from "../actions/write-controller";
import { useController } from "../store/controller";
import { EXERCISE_CHOICES } from "../store/navigation/layers";

/** The course that the exercises continue. */
export const CONTROLLER_COURSE = "Extend Kubernetes";

export function ControllerExercises(): ReactNode {
  const messages = editorMessages();
  const passed = useController((state) => state.passed);
  return (
    <ol className="lesson-list" data-exercises>
      {EXERCISE_CHOICES.map((id) => (
        <li key={id}>
          <button type="button" onClick={() => writeController(id)}>
            <strong>{messages.exercises[id].title}</strong>
            <span className="lesson-cures">{messages.exercises[id].brief}</span>
            {passed.includes(id) && (
              <span className="lesson-done">
                <Check size={13} aria-hidden /> {messages.passed}
              </span>
            )}
          </button>
        </li>
      ))}
    </ol>
  );
}
