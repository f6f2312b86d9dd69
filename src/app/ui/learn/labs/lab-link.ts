import { isLabFile } from "../../../lessons/format/read-lab";
import { readOwnLab } from "../../core/labs/lab-source";
import { parseLessonLink } from "../lessons/links";

/** The teacher's lab in a link, or its errors; undefined if the link holds none. Rejects if it is truncated. */
export async function labOfLink(link: string): Promise<ReturnType<typeof readOwnLab> | undefined> {
  const { lesson } = await parseLessonLink(link.slice(link.indexOf("#") + 1));
  return lesson && isLabFile(lesson.source) ? readOwnLab(lesson) : undefined;
}
