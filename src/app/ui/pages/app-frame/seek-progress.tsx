/** The progress of a slow rewind, with a button that cancels it. */
import { useEffect, useState, type ReactNode } from "react";
import { text } from "../../../i18n/text";
import { Button } from "../../core/components/button";
import { PromptCard } from "../../core/components/card";
import { useCluster } from "../../core/scene/cluster-store";
import { cancelSeek } from "../../core/playback/time-navigation";

/** The worker first reports after 100 ms, so the card appears within 300 ms of the request. */
const SHOW_AFTER_MS = 170;

function cancelOnEscape(event: KeyboardEvent): void {
  if (event.key !== "Escape") return;
  event.stopImmediatePropagation();
  cancelSeek();
}

/** @param progress null while a slide waits for its live cluster, which cannot be cancelled */
function ProgressCard({ progress }: { readonly progress: number | null }): ReactNode {
  const [isShown, setShown] = useState(false);
  const canCancel = isShown && progress !== null;
  useEffect(() => {
    const timer = setTimeout(() => setShown(true), SHOW_AFTER_MS);
    return () => clearTimeout(timer);
  }, []);
  useEffect(() => {
    if (canCancel) addEventListener("keydown", cancelOnEscape, true);
    return () => removeEventListener("keydown", cancelOnEscape, true);
  }, [canCancel]);
  const { replaying, preparing, cancel } = text.seek;
  const label = useCluster(({ pinned }) => (pinned ? preparing : replaying));
  return (
    isShown && (
      <PromptCard className="grid-cols-[1fr_auto] items-center" data-seek>
        <p className="col-span-2 text-lg" role="alert">
          {label}
        </p>
        <progress className="w-full" value={progress ?? undefined} aria-label={label} />
        {canCancel && (
          <Button className="text-lg/normal" aria-keyshortcuts="Escape" onClick={cancelSeek}>
            {cancel}
          </Button>
        )}
      </PromptCard>
    )
  );
}

export function SeekProgress(): ReactNode {
  const progress = useCluster((state) => state.seekProgress);
  const isPreparing = useCluster(({ pinned }) => pinned?.cluster === "seeking");
  return (isPreparing || progress !== null) && <ProgressCard progress={progress} />;
}
