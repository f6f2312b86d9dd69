/** Finds the next task, and has the messages on a fresh cluster and on a finished lab. */
import { CircleCheck } from "lucide-react";
import { useState, type ReactNode } from "react";
import { itemOfLab } from "../../../../shared/contracts/assignment";
import type { ManifestFile } from "../../../../shared/contracts/manifests";
import { labMessages } from "../../../i18n/labs";
import type { Lab, Task } from "../../../lessons/format/lab";
import { UNITS, type Unit } from "../../../lessons/units/units";
import { attempt } from "../../core/actions/requests";
import { Button } from "../../core/components/button";
import { hasOwnWork } from "../../core/labs/lab-folder";
import type { LoadedLab } from "../../core/labs/lab-source";
import { useIsOpen } from "../../core/navigation/navigation";
import { useCluster } from "../../core/scene/cluster-store";
import { useProgress } from "../../core/progress/progress-store";
import { pressApply } from "../../panels/files/panel-store";
import { Notice } from "../panel/parts";
import { leadsToHomework } from "../panel/way-back";
import { prepareCluster, useLabCluster } from "./lab-cluster";
import { showLabFiles } from "./lab-store";
import { taskStateOf, useLabTests, type LabTests } from "./lab-tests";

interface Props {
  readonly loaded: LoadedLab;
  readonly files: readonly ManifestFile[];
}

async function resetAndApply(loaded: LoadedLab): Promise<void> {
  await prepareCluster(loaded);
  // The student may have left the lab meanwhile.
  if (useLabCluster.getState().prepared?.loaded !== loaded) return;
  await showLabFiles(loaded);
  pressApply();
}

interface LabPlace {
  /** Undefined for a teacher's own lab. */
  readonly unit: Unit | undefined;
  readonly isAssigned: boolean;
  /** The lab leads back to the homework. */
  readonly isHomework: boolean;
}

export function useLabPlace(key: string): LabPlace {
  const isAssigned = useProgress(({ assignment }) => assignment.includes(itemOfLab(key)));
  return { unit: UNITS.find(({ id }) => id === key), isAssigned, isHomework: leadsToHomework(isAssigned) };
}

/** The first task from the open one on that these files have not passed, or else an earlier one. */
export function nextTaskOf(
  { tasks }: Lab,
  tests: LabTests,
  files: readonly ManifestFile[],
  openId: string | undefined,
): Task | undefined {
  const isLeft = ({ id }: Task): boolean => taskStateOf(tests, id, files) !== "passed";
  const at = tasks.findIndex(({ id }) => id === openId);
  return tasks.slice(Math.max(0, at)).find(isLeft) ?? tasks.find(isLeft);
}

/** Mount it when the cluster's setup has ended. */
export function NextStep({ loaded, files }: Props): ReactNode {
  const { key, lab } = loaded;
  const words = labMessages();
  const [hadWork] = useState(() => hasOwnWork(files, lab.starterFiles));
  const isUntouched = useCluster(({ clock }) => clock.marks.every(({ setup }) => setup));
  const isFresh = !useIsOpen("test-run") && hadWork && isUntouched;
  const isFinished = useLabTests((tests) => nextTaskOf(lab, tests, files, undefined) === undefined);
  const { unit, isAssigned } = useLabPlace(key);
  return (
    <>
      {isFinished && (
        <Notice className="border-good! bg-good/10" data-lab-notice="finished">
          <strong className="flex items-center gap-2 text-larger" tabIndex={-1} data-panel-focus>
            <CircleCheck size="1.3em" className="flex-none text-good" aria-hidden />
            {words.finished}
          </strong>
          {!isUntouched && <p className="text-smaller">{words.leftovers}</p>}
          {!isFresh && (
            <Button
              data-action="reset-and-apply"
              title={words.resetHint}
              onClick={() => attempt(words.resetAndApply, resetAndApply(loaded))}
            >
              {words.resetAndApply}
            </Button>
          )}
          {(isAssigned || !unit) && <p>{words.handIn}</p>}
        </Notice>
      )}
      {isFresh && (
        <Notice className="text-smaller" data-lab-notice="fresh">
          <p role="status">{words.freshCluster}</p>
        </Notice>
      )}
    </>
  );
}
