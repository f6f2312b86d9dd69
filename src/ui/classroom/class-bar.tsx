/** The student's top bar: whether this device follows the class, and a button to rejoin. */
import type { ReactNode } from "react";
import { Button } from "../components/button";
import { Logo } from "../components/glyphs";
import { useCluster } from "../store/cluster-store";
import { useLockstep } from "../store/lockstep";
import { rejoinClass, useStudent } from "./student";
import { classroomMessages } from "./messages";

/** Shows the most severe current problem, if any. */
export function ClassWarning(): ReactNode {
  const { connected, quiet, alone, plays } = useStudent();
  const held = useCluster(({ clock, status }) => status === "running" && !clock.playing);
  const differs = useCluster(({ clock }) => clock.led?.differs === true);
  const failed = useLockstep(({ error }) => error !== null);
  const labels = classroomMessages();
  const hasLost = !alone && (differs || failed);
  const warning = !connected
    ? labels.lost
    : hasLost
      ? labels.differs
      : quiet
        ? labels.quiet
        : held && plays && !alone
          ? labels.held
          : "";
  return (
    <div className="class-trouble" role="status">
      {warning !== "" && (
        <p>
          {warning}
          {connected && hasLost && <Button onClick={rejoinClass}>{labels.again}</Button>}
        </p>
      )}
    </div>
  );
}

interface ClassBarProps {
  readonly health: ReactNode;
  /** The buttons common to all top bars. */
  readonly buttons: ReactNode;
}

export function ClassBar({ health, buttons }: ClassBarProps): ReactNode {
  const alone = useStudent((state) => state.alone);
  const labels = classroomMessages();
  return (
    <header className="class-bar">
      <Logo />
      <h1 data-alone={alone}>
        <span role="status">{alone ? labels.alone : labels.following}</span>
      </h1>
      {health}
      {alone && (
        <Button className="class-way" onClick={rejoinClass}>
          {labels.back}
        </Button>
      )}
      {buttons}
    </header>
  );
}
