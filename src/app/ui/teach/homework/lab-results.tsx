/** The labs of an assignment: starts their tests, and shows a table for each. */
import { useEffect, useMemo, useState, type ReactNode } from "react";
import { useShallow } from "zustand/react/shallow";
import { homeworkLabMessages } from "../../../i18n/homework-labs";
import { findLab } from "../../../lessons/units/labs";
import { itemOfLab } from "../../../../shared/contracts/assignment";
import { labRowOf, type LabRow } from "../../../lessons/results/lab-rows";
import type { Report } from "../../../lessons/results/report";
import { Button, ignoreDoubleClick } from "../../core/components/button";
import { Field, Input } from "../../core/components/field";
import type { LoadedLab } from "../../core/labs/lab-source";
import { useLabs } from "../../core/labs/use-labs";
import { labOfLink } from "../../learn/labs/lab-link";
import { chooseLab, removeLab, useHomework } from "./homework-store";
import { LabSection } from "./lab-section";
import { cancelTests, continueTests, outcomeOf, queueTests, useTestQueue } from "./test-queue";
import { byName, titlesOf } from "./tables";

/** Of the labs and the incidents. */
export function TestProgress(): ReactNode {
  const words = homeworkLabMessages();
  const { done, waiting, count, isCancelled } = useTestQueue(
    useShallow((tests) => {
      const states = tests.jobs.map((job) => outcomeOf(tests, job)?.state);
      const [done, failed] = [
        states.filter((one) => one === "done"),
        states.filter((one) => one === "error"),
      ];
      const count = states.length;
      return {
        done: done.length,
        waiting: count - done.length - failed.length,
        count,
        isCancelled: tests.isCancelled,
      };
    }),
  );
  const state = done === count ? "done" : isCancelled || waiting === 0 ? "stopped" : "running";
  if (count === 0) return null;
  return (
    <div className="flex flex-wrap items-center gap-2" data-lab-tests={state}>
      <p role="status">{words.progress[state](done, count)}</p>
      {state !== "done" && (
        <>
          {/* At this width, a filled track would look like a full bar. */}
          <progress
            className="h-2.5 min-w-0 flex-1 border border-line2 bg-transparent [&::-webkit-progress-bar]:bg-transparent"
            aria-label={words.tested}
            value={done}
            max={count}
          />
          <Button onClick={ignoreDoubleClick(state === "running" ? cancelTests : continueTests)}>
            {state === "running" ? words.cancel : words.resume}
          </Button>
        </>
      )}
    </div>
  );
}

function LinkField({ id }: { readonly id: string }): ReactNode {
  const words = homeworkLabMessages();
  const [error, setError] = useState<string>();
  const read = async (link: string): Promise<void> => {
    const linked = await labOfLink(link.trim()).catch(() => undefined);
    if (!linked || !("lab" in linked)) setError(link === "" ? undefined : words.badLink);
    else if (linked.key === id) chooseLab(linked);
    else setError(words.otherLab(linked.lab.title));
  };
  return (
    <Field label={words.pasteLink} layout="stacked" error={error}>
      <Input onChange={({ target }) => void read(target.value)} />
    </Field>
  );
}

function LabOffer({
  loaded,
  isKept = false,
}: {
  readonly loaded: LoadedLab;
  readonly isKept?: boolean;
}): ReactNode {
  const words = homeworkLabMessages();
  const name = loaded.file?.name ?? "";
  return (
    <p className="flex flex-wrap items-center gap-2 wrap-anywhere">
      <Button aria-description={name} onClick={() => chooseLab(loaded)}>
        {words.useFile}
      </Button>
      {(isKept ? words.keptFile : words.droppedFile)(name, loaded.lab.title)}
    </p>
  );
}

/** Offers the opened files of this lab, unless they have the same tests as the chosen one. */
function DroppedLabs({ id }: { readonly id: string }): ReactNode {
  const dropped = useHomework(({ droppedLabs }) => droppedLabs);
  const version = useHomework(({ chosenLabs }) => chosenLabs.get(id)?.lab.version);
  return dropped
    .filter(({ key, lab }) => key === id && lab.version !== version)
    .map((loaded, i) => <LabOffer key={i} loaded={loaded} />);
}

/** @param kept the lab of this key that the browser has opened before, perhaps from a student's link */
function MissingLab({ id, kept }: { readonly id: string; readonly kept: LoadedLab | null }): ReactNode {
  const words = homeworkLabMessages();
  return (
    <section className="grid gap-2 rounded-md border border-line px-3 py-2 wrap-anywhere">
      <h3 className="text-lg font-semibold">{titlesOf([itemOfLab(id)])}</h3>
      <p role="status">{findLab(id) ? words.notLoaded : words.needsFile}</p>
      {!findLab(id) && <LinkField id={id} />}
      {kept && <LabOffer loaded={kept} isKept />}
      <DroppedLabs id={id} />
    </section>
  );
}

function ChosenLab({ id, fileName }: Readonly<Record<"id" | "fileName", string>>): ReactNode {
  const words = homeworkLabMessages();
  return (
    <div className="grid gap-2 pb-2">
      <p className="flex flex-wrap items-center gap-2 wrap-anywhere text-mut">
        {words.testedWith(fileName)}
        <Button onClick={() => removeLab(id)}>{words.changeFile}</Button>
      </p>
      <DroppedLabs id={id} />
    </div>
  );
}

export interface AssignedLab {
  readonly id: string;
  /** The copy to test with, if there is one. */
  readonly tested: LoadedLab | null | undefined;
  readonly kept: LoadedLab | null;
  readonly rows: readonly LabRow[];
}

/** Loads the labs, and starts their tests. Empty while they load. */
export function useTestedLabs(ids: readonly string[], students: Report["students"]): readonly AssignedLab[] {
  const loaded = useLabs(ids);
  const chosenLabs = useHomework((state) => state.chosenLabs);
  const rows = useMemo(
    () => ids.map((id) => students.map((files) => labRowOf(files, id)).toSorted(byName())),
    [ids, students],
  );
  const labs = useMemo(
    () => ids.map((id) => (findLab(id) ? loaded.get(id) : chosenLabs.get(id))),
    [ids, loaded, chosenLabs],
  );
  const isLoading = ids.some((id) => !loaded.has(id));
  useEffect(() => {
    // The dialog loads its labs again each time that it opens, which must not interrupt the tests.
    if (isLoading) return;
    const jobs = labs.flatMap((tested, i) =>
      (rows[i] ?? []).flatMap(({ attempts }) =>
        tested ? attempts.map(({ work }, age) => ({ work, lab: tested.lab, age })) : [],
      ),
    );
    // Each student's newest files come first, so that nobody waits for another's older ones.
    queueTests(jobs.toSorted((a, b) => a.age - b.age));
  }, [labs, rows, isLoading]);
  if (students.length === 0 || isLoading) return [];
  return ids.map((id, i) => ({ id, tested: labs[i], kept: loaded.get(id) ?? null, rows: rows[i] ?? [] }));
}

export function LabResults({ labs }: { readonly labs: readonly AssignedLab[] }): ReactNode {
  if (labs.length === 0) return null;
  return (
    <>
      {labs.map(({ id, tested, kept, rows }) =>
        tested ? (
          <LabSection key={id} title={titlesOf([itemOfLab(id)])} lab={tested.lab} rows={rows}>
            {tested.file && <ChosenLab id={id} fileName={tested.file.name} />}
          </LabSection>
        ) : (
          <MissingLab key={id} id={id} kept={kept} />
        ),
      )}
      <p className="text-mut">{homeworkLabMessages().trust}</p>
    </>
  );
}
