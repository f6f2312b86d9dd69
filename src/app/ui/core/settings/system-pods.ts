/** The user's and the lesson's requests to see system pods. */
import { isInSystemNamespace } from "../../../../shared/kubernetes/system-namespace";
import { useBoard, type BoardState } from "../session/board";
import { currentScene } from "../scene/cluster-store";
import { useNavigation } from "../navigation/navigation";
import { useUi } from "./ui-store";

const isLessonSubject = ({ shown }: BoardState): boolean => shown?.picture === "system";

/** True if the View menu or the lesson step shows all system pods. */
export function useShowsSystemPods(): boolean {
  const inLesson = useBoard(isLessonSubject);
  return useUi((state) => state.systemPods) || inLesson;
}

/** True if all system pods are shown, or a system pod or workload is selected. */
export function narratesSystemPods(): boolean {
  const { systemPods } = useUi.getState();
  const { selected } = useNavigation.getState();
  const scene = currentScene();
  const view = selected && (scene?.pods[selected.id] ?? scene?.workloads[selected.id]);
  return systemPods || isLessonSubject(useBoard.getState()) || (view ? isInSystemNamespace(view) : false);
}
