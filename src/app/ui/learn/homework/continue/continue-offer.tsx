/** Offers **Continue this work** for a result file or a saved course. */
import { useRef, useState, type ReactNode } from "react";
import { dayOf, learningMessages } from "../../../../i18n/learning";
import { idsOf } from "../../../../lessons/results/report";
import type { SavedFolder } from "../../../../lessons/results/saved-course";
import type { HandedInLab, HandedInResult } from "../../../../lessons/results/students";
import { attempt } from "../../../core/actions/requests";
import { Button } from "../../../core/components/button";
import { openLab } from "../../../core/labs/open-lab";
import { setQueryParam } from "../../../core/navigation/address";
import { openHomework } from "../../../core/navigation/lesson-request";
import { closeLayer } from "../../../core/navigation/navigation";
import { trackWork } from "../../../core/scheduling/pending-work";
import { useProgress } from "../../../core/progress/progress-store";
import { assignmentFromUrl } from "../../lessons/lesson-url";
import { StorageWarning } from "../../lessons/storage-warning";
import { restoreOwnFolder } from "../../saved-course/restore-course";
import { showUnits } from "../../units/page-frame";
import { Outcomes } from "./outcomes";
import { restoreHandedIn, restoreWork, type RestoredWork } from "./restore-work";

interface Props {
  readonly result: HandedInResult;
  /** Called when the student goes on to their work. */
  readonly onLeave?: () => void;
}

export function ContinueOffer({ result, onLeave }: Props): ReactNode {
  const words = learningMessages().continued;
  const [work, setWork] = useState<RestoredWork>();
  const [isBusy, setBusy] = useState(false);
  const main = useRef<HTMLButtonElement>(null);
  const loneLab = !result.course && idsOf(result).length === 1 ? result.labs?.[0] : undefined;
  const run = (action: () => Promise<void>): void => {
    if (isBusy) return;
    setBusy(true);
    attempt(words.action, trackWork(action().finally(() => setBusy(false))));
  };
  const restore = async (): Promise<void> => {
    const restored = await restoreWork(result);
    // A reload would otherwise bring back the address's homework.
    if (restored.assignment === "replaced" && assignmentFromUrl())
      setQueryParam("assign", useProgress.getState().assignment.join(","));
    setWork(restored);
  };
  const replace = async (lab: HandedInLab): Promise<void> => {
    const report = await restoreHandedIn(lab, result.saved, "replace");
    main.current?.focus();
    setWork(work && { ...work, labs: work.labs.map((one) => (one.lab === lab ? report : one)) });
  };
  const replaceFolder = (folder: SavedFolder): void => {
    if (!work?.course) return;
    const report = restoreOwnFolder(folder, "replace");
    const folders = work.course.folders.map((one) => (one.folder === folder ? report : one));
    main.current?.focus();
    setWork({ ...work, course: { ...work.course, folders } });
  };
  const leave = (): void => {
    // An open lab is entered again, which tests its restored files.
    closeLayer("homework", "lab", "incident");
    onLeave?.();
    if (result.course) showUnits();
    else if (loneLab) openLab(loneLab.id);
    else openHomework();
  };
  const offer = result.course ? words.courseOffer : words.offer;
  const destination = result.course ? words.toCourse : loneLab ? words.toLab : words.toHomework;
  return (
    <section
      className="grid justify-items-start gap-2 rounded-md border border-line2 px-3 py-2 wrap-anywhere"
      data-continue-work
    >
      <h3 className="font-semibold">{words.title(result.name, dayOf(result.saved))}</h3>
      <div aria-live="polite">
        {work ? (
          <Outcomes
            work={work}
            onReplaceLab={(lab) => run(() => replace(lab))}
            onReplaceFolder={replaceFolder}
          />
        ) : (
          offer
        )}
      </div>
      {work && <StorageWarning />}
      <Button
        ref={main}
        tone="primary"
        aria-disabled={isBusy}
        onClick={({ detail }) => detail < 2 && (work ? leave() : run(restore))}
      >
        {work ? destination : words.action}
      </Button>
    </section>
  );
}
