/** Collects a student's work into a result file. */
import { MAX_RESULT_BYTES, RESULT_ENDING } from "../../../../shared/contracts/result-kind";
import { learningMessages } from "../../../i18n/learning";
import { labIdsIn, lessonIdsIn } from "../../../../shared/contracts/assignment";
import { resultLabOf, type LabWork } from "../../../lessons/results/lab-record";
import { resultLessonsOf, writeResult } from "../../../lessons/results/result-file";
import { download, fileName } from "../../core/components/download";
import { labRecordOf } from "../../core/labs/lab-progress";
import { useProgress } from "./progress";

/** A lab that the student has never opened has no files. */
async function storedWork(id: string): Promise<LabWork> {
  const [{ loadLab }, { readLabFiles }] = await Promise.all([
    import("../../core/labs/lab-source"),
    import("../../core/labs/lab-folder"),
  ]);
  const [loaded, files = []] = await Promise.all([loadLab(id), readLabFiles(id)]);
  if (!loaded) throw new Error(learningMessages().assignment.unknown(id));
  return { id, lab: loaded.lab, files };
}

/**
 * @param items the lessons and labs to hand in
 * @param open the lab on the page, if there is one
 * @returns the file's name
 */
export async function saveResult(name: string, items: readonly string[], open?: LabWork): Promise<string> {
  const { done, records } = useProgress.getState();
  const works = await Promise.all(
    labIdsIn(items).map(async (id) => (id === open?.id ? open : storedWork(id))),
  );
  const text = writeResult({
    name,
    saved: new Date().toISOString(),
    lessons: resultLessonsOf(lessonIdsIn(items), done, records),
    labs: works.map((work) => resultLabOf(work, labRecordOf(work.id))),
  });
  const content = new Blob([text], { type: "application/json" });
  if (content.size > MAX_RESULT_BYTES) throw new Error(learningMessages().assignment.tooLarge);
  const file = fileName(name, RESULT_ENDING);
  download(file, content);
  return file;
}
