/** The student's page: the teacher's cluster in real time, with the lesson beside it. */
import { lazy, type ReactNode } from "react";
import { ClassBar, Trouble } from "../classroom/class-bar";
import { ClassBoard } from "../classroom/class-board";
import { join, useJoining, type Joining } from "../classroom/joining";
import { TryButton } from "../classroom/try-button";
import { CatchingUp, KeptBack, OtherBuild, Waiting } from "../classroom/waiting";
import { useCluster } from "../store/cluster-store";
import { useLockstep } from "../store/lockstep";
import { Part } from "../components/part";
import { App } from "./app";
import { HealthInBar } from "./health";
import { partMissing } from "./part-missing";
import { SilenceNote } from "./silence-note";
import { ThemeAndHelp } from "./theme-and-help";
import "../classroom/classroom.css";

const Goals = lazy(() => import("../lessons/class-goals").then((m) => ({ default: m.ClassGoals })));

const tellMet = (met: Joining["met"]): void => useJoining.setState({ met });

/** Shown only when working alone. Followers see the teacher's progress. */
function OwnGoals(): ReactNode {
  const goals = useJoining(({ alone, board }) => (alone ? board?.goals : undefined));
  const running = useCluster(({ status }) => status === "running");
  if (goals === undefined || !running) return null;
  return (
    <Part failed={partMissing}>
      <Goals key={goals.at} goals={goals} tell={tellMet} />
    </Part>
  );
}

export const beginFollowing = (): void => void join();

export function Page(): ReactNode {
  const { begun, alone, board } = useJoining();
  const { otherEngine, keptBack } = useLockstep();
  // The lesson stays visible when the teacher switches clusters.
  const comes = useCluster(({ status, clock }) => status === "starting" && clock.led === undefined);
  if (!begun) return <Waiting />;
  if (keptBack && !alone) return <KeptBack />;
  if (otherEngine !== null && !alone) return <OtherBuild />;
  if (comes && !alone)
    return (
      <div className="flex h-full flex-col">
        <Trouble />
        <div className="work">
          <CatchingUp />
          {/* Students can answer while still catching up. */}
          {board?.question && (
            <section className="taught">
              <ClassBoard board={board} alone />
            </section>
          )}
        </div>
        <SilenceNote />
      </div>
    );
  const top = (
    <>
      <ClassBar health={<HealthInBar />} buttons={<ThemeAndHelp />} />
      <Trouble />
    </>
  );
  return (
    <App
      top={top}
      beside={board && <ClassBoard board={board} goals={<OwnGoals />} />}
      aside={<TryButton />}
    />
  );
}
