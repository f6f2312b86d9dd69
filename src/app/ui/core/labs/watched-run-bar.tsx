import { useEffect, useRef, type ReactNode } from "react";
import { labMessages } from "../../../i18n/labs";
import { attempt } from "../actions/requests";
import { Button } from "../components/button";
import { useRestoreFocus } from "../hooks/focus";
import { leaveStage, useStage } from "../session/stage";
import { watchedRunOf, watchedTitle } from "./watched-run";

/** Says that the stage shows a test's run, and leads back. */
export function WatchedRunBar(): ReactNode {
  const watched = useStage(watchedRunOf);
  const words = labMessages();
  const title = useRef<HTMLParagraphElement>(null);
  useRestoreFocus();
  useEffect(() => {
    if (watched) title.current?.focus({ preventScroll: true });
  }, [watched]);
  if (!watched) return null;
  const { lab, run, owner, backLabel = words.toCluster } = watched;
  return (
    <section
      className="flex flex-none items-center justify-between gap-2 border-b border-line px-3 py-1.5 text-md"
      aria-label={words.testRun}
      data-watched-run={run.task}
    >
      <p ref={title} tabIndex={-1} className="min-w-0 font-semibold outline-none wrap-anywhere">
        {words.watching(watchedTitle(lab, run), owner)}{" "}
        <span className="ml-1 font-normal text-mut">{words.doesNotCount}</span>
      </p>
      <Button
        tone="filled"
        className="flex-none"
        data-action="back-to-my-cluster"
        onClick={() => attempt(words.toCluster, leaveStage("test-run"))}
      >
        {backLabel}
      </Button>
    </section>
  );
}
