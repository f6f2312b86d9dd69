/** The loading overlay, shown until a cluster is on the stage. */
import type { ReactNode } from "react";
import { attempt } from "../actions/requests";
import { Button } from "../components/button";
import { clockText, text } from "../../i18n/text";
import { useCluster } from "../store/cluster-store";
import { recoverSession } from "../store/session";

/** Every cluster boots within this time (µs). Beyond it, history is being replayed. */
const MAX_BOOT_TIME = 60e6;

export function Starting(): ReactNode {
  const isStarting = useCluster((state) => state.status === "starting");
  // Followers of a class cannot cancel.
  const canCancel = useCluster(({ folded, clock }) => folded !== null && clock.led === undefined);
  const reached = useCluster((state) => state.reached);
  if (!isStarting) return null;
  return (
    <div className="absolute inset-0 z-10 bg-bg/70">
      <p className="caption" role="alert">
        <span className={reached > MAX_BOOT_TIME ? "sr-only" : ""}>{text.starting}</span>
        {reached > MAX_BOOT_TIME && <span aria-hidden>{text.catchingUp(clockText(reached))}</span>}
      </p>
      {canCancel && (
        <Button className="late" onClick={() => attempt(text.starting, recoverSession(false))}>
          {text.keep.stay}
        </Button>
      )}
    </div>
  );
}
