/** The student's top bar: whether this device follows the class, and a button to rejoin. */
import type { ReactNode } from "react";
import { Button } from "../components/button";
import { Logo } from "../components/glyphs";
import { useCluster } from "../store/cluster-store";
import { useLockstep } from "../store/lockstep";
import { comeBack, useJoining } from "./joining";
import { words } from "./words";

/** Shows the most severe current problem, if any. */
export function Trouble(): ReactNode {
  const { connected, quiet, alone, plays } = useJoining();
  const held = useCluster(({ clock, status }) => status === "running" && !clock.playing);
  const differs = useCluster(({ clock }) => clock.led?.differs === true);
  const failed = useLockstep(({ error }) => error !== null);
  const said = words();
  const hasLost = !alone && (differs || failed);
  const trouble = !connected
    ? said.lost
    : hasLost
      ? said.differs
      : quiet
        ? said.quiet
        : held && plays && !alone
          ? said.held
          : "";
  return (
    <div className="class-trouble" role="status">
      {trouble !== "" && (
        <p>
          {trouble}
          {connected && hasLost && <Button onClick={comeBack}>{said.again}</Button>}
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
  const alone = useJoining((state) => state.alone);
  const said = words();
  return (
    <header className="class-bar">
      <Logo />
      <h1 data-alone={alone}>
        <span role="status">{alone ? said.alone : said.following}</span>
      </h1>
      {health}
      {alone && (
        <Button className="class-way" onClick={comeBack}>
          {said.back}
        </Button>
      )}
      {buttons}
    </header>
  );
}
