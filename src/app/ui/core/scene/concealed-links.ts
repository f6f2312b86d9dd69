/** Keeps the causes of problems off the screen while the learner is to find them. */
import { isOfEtcdData } from "../../../../shared/contracts/etcd-data";
import type { CaptionView } from "../../../../scene/model/captions";
import type { Problem } from "../../../../scene/model/problems";
import { useBoard, type BoardState } from "../session/board";
import { useSlide, type Slide } from "../session/slide";

const isOpenInLesson = ({ hidesCause, board }: BoardState): boolean =>
  hidesCause || (board?.phase === "predict" && board.question !== null);

const isOpenOnSlide = ({ slide }: { readonly slide: Slide | null }): boolean =>
  slide?.question?.state === "asked";

/** True while an incident or a question is open. */
export function useConcealsLinks(): boolean {
  const isInLesson = useBoard(isOpenInLesson);
  return useSlide(isOpenOnSlide) || isInLesson;
}

/** True if the problem's own message gives the cause away. */
const isCause = ({ key, link }: Problem): boolean =>
  link !== undefined ||
  (isOfEtcdData({ key }) && key !== "etcd-split") ||
  key === "failing-call" ||
  key === "forbidden" ||
  key === "manifest-ignored";

function withoutLink(problem: Problem): Problem {
  const { severity, subject } = problem;
  if (!isCause(problem)) {
    const {
      diagnosis: _cause,
      check: _field,
      observedAt: _place,
      similar: _meant,
      follows: _root,
      ...symptom
    } = problem;
    if (symptom.key !== "pods") return symptom;
    const { isUnknown: _lostFromEtcd, ...values } = symptom.values;
    return { ...symptom, values };
  }
  if (problem.key === "create-failed") return { key: problem.key, values: problem.values, severity, subject };
  if (problem.key !== "pods") return { key: "undisclosed", values: {}, severity, subject };
  const { blocker: _hidden, ...values } = problem.values;
  return { key: problem.key, values, severity, subject };
}

/** Keeps the symptoms. A link that has none is listed without its reason, since the cluster is not healthy. */
export function concealed(problems: readonly Problem[]): readonly Problem[] {
  const all = problems.map(withoutLink);
  const symptoms = all.filter(({ key }) => key !== "undisclosed");
  return symptoms.length > 0 ? symptoms : all.slice(0, 1);
}

/** The caption as it may be shown now. */
export function disclosedCaption(caption: CaptionView): CaptionView {
  if (!isOpenInLesson(useBoard.getState()) && !isOpenOnSlide(useSlide.getState())) return caption;
  if (caption.obstacle) return { ...caption, obstacle: { cause: "undisclosed", name: "" } };
  switch (caption.key) {
    case "problem-remains": {
      const { rootCause, problem, ...rest } = caption.values;
      const kept = rootCause && !isCause(rootCause) && { rootCause: withoutLink(rootCause) };
      return { ...caption, values: { ...rest, ...kept, problem: withoutLink(problem) } };
    }
    case "deployments-done":
    case "workloads-settled": {
      const { remaining, ...values } = caption.values;
      return remaining && isCause(remaining) ? { ...caption, values } : caption;
    }
    case "recovered": {
      const { remaining } = caption.values;
      return remaining
        ? { ...caption, values: { ...caption.values, remaining: withoutLink(remaining) } }
        : caption;
    }
    case "claim-blocked":
    case "mount-failed": {
      const subject = { kind: "object", id: "" } as const;
      const problem: Problem = { key: "undisclosed", values: {}, severity: "warning", subject };
      return { ...caption, key: "problem-remains", values: { problem } };
    }
    default:
      return caption;
  }
}
