/** Opens a part of the course, where the learner left it. */
import { courseMessages } from "../../../../i18n/course";
import { homeworkIncidentMessages } from "../../../../i18n/homework-incidents";
import { courseOfUnit, numberOfUnit, type Part, type Unit } from "../../../../lessons/course/units";
import { findLecture } from "../../../../lessons/lecture/lectures";
import { useLanguage } from "../../../core/actions/language";
import { attempt } from "../../../core/actions/requests";
import { incidentRecordOf, useIncidentProgress } from "../../../core/incidents/incident-progress";
import { openIncident } from "../../../core/incidents/open-incident";
import { labTitle } from "../../../core/labs/lab-title";
import { openLab } from "../../../core/labs/open-lab";
import { requestLesson } from "../../../core/navigation/lesson-request";
import { closeLayer } from "../../../core/navigation/navigation";
import { trackWork } from "../../../core/scheduling/pending-work";
import { articleLink } from "../article-link";
import {
  drawnBy,
  recordDrawn,
  recordOpened,
  recordRead,
  solvedCount,
  useCourseProgress,
} from "./course-progress";

/** The article replaces the page, unless that would lose progress which could not be stored. */
function openArticle(unit: Unit): void {
  const lecture = findLecture(unit.id);
  if (!lecture) return;
  if (!useCourseProgress.getState().fault) return location.assign(articleLink(lecture));
  // Nor can the article then report that it was read.
  recordRead(unit);
  window.open(articleLink(lecture), "_blank", "noopener");
}

/** Resumes the unit's last incident if it is unfinished, and otherwise draws one of the next level. */
async function openNextIncident(unit: Unit): Promise<void> {
  // The course page would cover an error.
  closeLayer("course");
  const [{ loadCatalog }, { drawIncident }] = await Promise.all([
    import("../../../core/incidents/catalog-source"),
    import("../../../core/incidents/draw-incident"),
  ]);
  const loaded = await loadCatalog("");
  const { log } = useCourseProgress.getState();
  const last = drawnBy(unit, log).at(-1);
  if (last !== undefined && !incidentRecordOf({ catalog: "", number: last })?.finished)
    return openIncident(last);
  const solved = solvedCount(unit, useIncidentProgress.getState().records, log);
  const level = unit.levels[solved] ?? unit.levels.at(-1);
  const number = loaded && drawIncident(loaded, { level, topic: unit.topic });
  if (number === undefined) throw new Error(homeworkIncidentMessages().notLoaded);
  recordDrawn(unit, number);
  openIncident(number);
}

export function titleOfPart({ unit, kind }: Part): string {
  const { titles } = courseMessages();
  if (kind === "article")
    return titles.article(findLecture(unit.id)?.title(useLanguage.getState().language) ?? "");
  return kind === "lab" ? labTitle(unit.lab?.id ?? "") : titles[kind](numberOfUnit(unit));
}

export function openPart(part: Part): void {
  const { unit, kind } = part;
  recordOpened(part);
  if (kind === "article") openArticle(unit);
  else if (kind === "lessons") requestLesson({ course: courseOfUnit(unit) });
  else if (kind === "lab") openLab(unit.lab?.id ?? "");
  else attempt(titleOfPart(part), trackWork(openNextIncident(unit)));
}
