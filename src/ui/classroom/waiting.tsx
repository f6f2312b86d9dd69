/** Screens that a student sees while there is no cluster to follow. */
import type { ReactNode } from "react";
import { Button } from "../components/button";
import { Logo } from "../components/glyphs";
import { useCluster } from "../store/cluster-store";
import { beginAlone, useClassTime, useJoining } from "./joining";
import { words } from "./words";

interface SheetProps {
  readonly title: string;
  readonly hint: string;
  readonly children?: ReactNode;
}

const Sheet = ({ title, hint, children }: SheetProps): ReactNode => (
  <main className="class-waiting">
    <Logo />
    <div role="status">
      <h1>{title}</h1>
      <p>{hint}</p>
    </div>
    {children}
  </main>
);

export function Waiting(): ReactNode {
  const connected = useJoining((state) => state.connected);
  const { waiting, waitingHint, seeking, seekingHint } = words();
  return connected ? (
    <Sheet title={waiting} hint={waitingHint} />
  ) : (
    <Sheet title={seeking} hint={seekingHint} />
  );
}

/** The percentage of the class's time that this device has replayed. */
function useShare(): number {
  const reached = useCluster((state) => state.reached);
  const time = useClassTime((state) => state.time);
  return time === 0 ? 0 : Math.min(100, Math.round((reached / time) * 100));
}

/** Shown while a late joiner replays the history. Screen readers can query the progress. */
export function CatchingUp(): ReactNode {
  const share = useShare();
  const { catchingUp, catchingUpHint } = words();
  return (
    <Sheet title={catchingUp} hint={catchingUpHint}>
      <div
        className="class-reached"
        role="progressbar"
        aria-label={catchingUp}
        aria-valuenow={share}
        aria-valuemin={0}
        aria-valuemax={100}
      >
        <i style={{ width: `${share}%` }} />
      </div>
    </Sheet>
  );
}

/** Shown when the teacher opens a private cluster, which is not shared. */
export function KeptBack(): ReactNode {
  const { keptBack, keptBackHint } = words();
  return <Sheet title={keptBack} hint={keptBackHint} />;
}

/** Shown when this build cannot replay the class's cluster. */
export function OtherBuild(): ReactNode {
  const { otherBuild, otherBuildHint, goAlone } = words();
  return (
    <Sheet title={otherBuild} hint={otherBuildHint}>
      <Button tone="primary" onClick={beginAlone}>
        {goAlone}
      </Button>
    </Sheet>
  );
}
