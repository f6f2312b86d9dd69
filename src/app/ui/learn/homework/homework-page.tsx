/** A student's homework: the course page with only the assigned parts, and the pinned form that saves the result. */
import { useEffect, useMemo, useState, type ReactNode } from "react";
import { incidentItemsIn, incidentsOf, itemOfLab, labIdsIn } from "../../../../shared/contracts/assignment";
import { courseMessages } from "../../../i18n/course";
import { homeworkIncidentMessages } from "../../../i18n/homework-incidents";
import { learningMessages } from "../../../i18n/learning";
import { text } from "../../../i18n/text";
import { isSolved } from "../../../lessons/results/incident-record";
import { unitOfItem } from "../../../lessons/units/units";
import { Button } from "../../core/components/button";
import { ownCatalogs } from "../../core/incidents/catalog-source";
import { useLabs } from "../../core/labs/use-labs";
import { useProgress } from "../../core/progress/progress-store";
import { trackWork } from "../../core/scheduling/pending-work";
import { PageButton, PageFrame, showUnits, takeFocus } from "../units/page-frame";
import { assignmentFromUrl, isAvailable } from "../lessons/lesson-url";
import { StorageWarning } from "../lessons/storage-warning";
import { overviewShown } from "../panel/way-back";
import { drawAssigned, numbersOf, useIncidentCounts } from "../units/assigned-incidents";
import { nextTask, tasksOf, type Task } from "./homework-parts";
import { HomeworkRow } from "./homework-row";
import { PickResultButton } from "./pick-result";
import { ResultForm, ResultNotes } from "./result-form";
import { ResultSummary } from "./result-summary";

/** Draws the numbers of the incidents. @returns the reason why some are missing */
function useDrawnIncidents(items: readonly string[]): string | false {
  const words = homeworkIncidentMessages();
  const [state, setState] = useState<"drawing" | "drawn" | "failed">("drawing");
  const solvedCount = useProgress(({ incidents }) => incidents.filter(isSolved).length);
  const isMissing = useProgress((progress) =>
    incidentItemsIn(items).some((one) => numbersOf(one, progress).length === 0),
  );
  useEffect(() => {
    void trackWork(drawAssigned(items)).then(
      () => setState("drawn"),
      () => setState("failed"),
    );
    // oxlint-disable-next-line react/exhaustive-effect-dependencies -- a repair in another tab may count too
  }, [items, solvedCount]);
  return isMissing && state !== "drawing" && (state === "failed" ? words.notLoaded : words.student.noMatch);
}

function Counts({
  items,
  tasks,
}: {
  readonly items: readonly string[];
  readonly tasks: readonly Task[];
}): ReactNode {
  const { lessonsDone, labsDone } = learningMessages();
  const incidents = useIncidentCounts(items);
  const countOf = (kind: Task["kind"], format: (count: number, all: number) => string): string | false => {
    const all = tasks.filter((task) => task.kind === kind);
    return all.length > 0 && format(all.filter(({ isDone }) => isDone).length, all.length);
  };
  const counts = [
    countOf("lessons", lessonsDone),
    countOf("lab", labsDone),
    incidents.all > 0 && homeworkIncidentMessages().done(incidents.repaired, incidents.all),
  ];
  return <b className="block font-semibold text-ink">{counts.filter(Boolean).join(" · ")}</b>;
}

/** The items that this page has, and what is wrong with the others. */
function useAssignment(): {
  readonly items: readonly string[];
  readonly problems: readonly (string | false)[];
} {
  const words = learningMessages().assignment;
  const stored = useProgress(({ assignment }) => assignment.join(","));
  const link = assignmentFromUrl();
  // A link without lessons must not show an earlier assignment as its own.
  const list = link?.ids.length === 0 ? "" : stored;
  const assigned = list.split(",").filter(Boolean);
  const hasReadCatalogs = ownCatalogs.useStored() !== undefined;
  const available = list
    .split(",")
    .filter((item) => item !== "" && isAvailable(item))
    .join(",");
  const items = useMemo(() => available.split(",").filter(Boolean), [available]);
  const missing = assigned.filter((item) => !items.includes(item) && (hasReadCatalogs || !incidentsOf(item)));
  const unknown = link?.unknown ?? [];
  const problems = [
    unknown.length > 0 ? words.unknown(unknown.join(", ")) : assigned.length === 0 && words.none,
    missing.length > 0 && words.missing(missing.length),
    useDrawnIncidents(items),
  ];
  return { items, problems };
}

export function HomeworkPage(): ReactNode {
  const words = learningMessages().assignment;
  const progress = useProgress();
  const { items, problems } = useAssignment();
  const labItems = useMemo(() => labIdsIn(items).map(itemOfLab), [items]);
  const tasks = tasksOf(items, progress, useLabs(labIdsIn(items)));
  const next = nextTask(tasks, progress);
  useEffect(() => overviewShown("homework"), []);
  const label = tasks.some(({ isBegun }) => isBegun) ? text.story.continueWith : courseMessages().start;
  const action = next && (
    <PageButton ref={takeFocus} tone="primary" data-action="continue-course" onClick={next.open}>
      {label(next.title)}
    </PageButton>
  );
  return (
    <PageFrame
      title={words.title}
      closeLabel={courseMessages().homework.close}
      action={action}
      foot={items.length > 0 && <ResultForm items={items} isMain={!next} />}
      data-assignment
    >
      <StorageWarning isHomework />
      {problems.filter(Boolean).map((problem, i) => (
        <p key={i} role="alert" className="rounded-md border border-bad px-3 py-2 wrap-anywhere">
          {problem}
        </p>
      ))}
      {items.length > 0 && (
        <p className="text-mut">
          <Counts items={items} tasks={tasks} /> {words.intro}
        </p>
      )}
      <ol className="grid grid-cols-1 gap-2">
        {Array.from(
          Map.groupBy(tasks, ({ item }) => unitOfItem(item)),
          ([unit, ofUnit]) => (
            <HomeworkRow key={unit?.id ?? ""} unit={unit} items={items} tasks={ofUnit} next={next} />
          ),
        )}
      </ol>
      {labItems.length > 0 && (
        <section className="grid gap-2">
          <h3 className="font-semibold">{words.labsInResult}</h3>
          <ResultSummary items={labItems} />
        </section>
      )}
      <div className="flex flex-wrap gap-2">
        <PickResultButton />
        <Button onClick={showUnits}>{courseMessages().title}</Button>
      </div>
      {items.length > 0 && <ResultNotes items={items} />}
    </PageFrame>
  );
}
