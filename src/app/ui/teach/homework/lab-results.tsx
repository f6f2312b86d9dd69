/** The labs of an assignment: starts their tests, and shows the progress and a table for each. */
import { useEffect, useMemo, useState, type ReactNode } from "react";
import { useShallow } from "zustand/react/shallow";
import { homeworkLabMessages } from "../../../i18n/homework-labs";
import { findLab } from "../../../lessons/labs/labs";
import { itemOfLab } from "../../../../shared/contracts/assignment";
import { labRowOf } from "../../../lessons/results/lab-rows";
import type { Report } from "../../../lessons/results/report";
import { Button, ignoreDoubleClick } from "../../core/components/button";
import { Field, Input } from "../../core/components/field";
import type { LoadedLab } from "../../core/labs/lab-source";
import { useLabs } from "../../core/labs/use-labs";
import { labOfLink } from "../../learn/labs/lab-link";
import { chooseLab, useHomework } from "./homework-store";
import { LabSection } from "./lab-section";
import { cancelTests, continueTests, outcomeOf, queueTests, useTestQueue } from "./test-queue";
import { byName, titlesOf } from "./tables";

function TestProgress(): ReactNode {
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
  const [isBad, setBad] = useState(false);
  const read = async (link: string): Promise<void> => {
    const copy = await labOfLink(link.trim()).catch(() => undefined);
    if (copy && "lab" in copy) chooseLab(id, copy);
    else setBad(link !== "");
  };
  return (
    <Field label={words.pasteLink} layout="stacked" error={isBad ? words.badLink : undefined}>
      <Input onChange={({ target }) => void read(target.value)} />
    </Field>
  );
}

/** @param kept the lab of this key that the browser has opened before, perhaps from a student's link */
function MissingLab({ id, kept }: { readonly id: string; readonly kept: LoadedLab | null }): ReactNode {
  const words = homeworkLabMessages();
  const dropped = useHomework(({ droppedLabs }) => droppedLabs);
  const choices = findLab(id) ? [] : [...(kept ? [kept] : []), ...dropped];
  return (
    <section className="grid gap-2 rounded-lg border border-line px-3 py-2 wrap-anywhere" data-missing-lab>
      <h3 className="text-[16px] font-semibold">{titlesOf([itemOfLab(id)])}</h3>
      <p role="status">{findLab(id) ? words.notLoaded : words.needsFile}</p>
      {!findLab(id) && <LinkField id={id} />}
      {choices.map((copy, i) => (
        <p key={i} className="flex flex-wrap items-center gap-2">
          <Button aria-description={copy.file?.name} onClick={() => chooseLab(id, copy)}>
            {words.useFile}
          </Button>
          {(copy === kept ? words.keptFile : words.droppedFile)(copy.file?.name ?? "", copy.lab.title)}
        </p>
      ))}
    </section>
  );
}

export function LabResults({
  ids,
  students,
}: { readonly ids: readonly string[] } & Pick<Report, "students">): ReactNode {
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
    const jobs = labs.flatMap((copy, i) =>
      (rows[i] ?? []).flatMap(({ attempts }) =>
        copy ? attempts.map(({ work }, age) => ({ work, lab: copy.lab, age })) : [],
      ),
    );
    // Each student's newest files come first, so that nobody waits for another's older ones.
    queueTests(jobs.toSorted((a, b) => a.age - b.age));
  }, [labs, rows, isLoading]);
  if (ids.length === 0 || students.length === 0 || isLoading) return null;
  return (
    <>
      <TestProgress />
      {ids.map((id, i) => {
        const copy = labs[i];
        return copy ? (
          <LabSection key={id} id={id} title={titlesOf([itemOfLab(id)])} lab={copy.lab} rows={rows[i] ?? []}>
            {copy.file && (
              <p className="wrap-anywhere text-mut">{homeworkLabMessages().testedWith(copy.file.name)}</p>
            )}
          </LabSection>
        ) : (
          <MissingLab key={id} id={id} kept={loaded.get(id) ?? null} />
        );
      })}
      <p className="text-mut">{homeworkLabMessages().trust}</p>
    </>
  );
}
