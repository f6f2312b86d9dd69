/** The teacher's console: speaker notes, upcoming captions, quiz results and stage controls. */
import { QrCode } from "lucide-react";
import { useEffect, useState } from "react";
import type { ReactNode } from "react";
import { Button } from "../components/button";
import { Markdown } from "../components/markdown";
import { useMedia } from "../hooks/use-media";
import { readKey } from "../store/bridge";
import { useCluster } from "../store/cluster-store";
import { foresee, useLockstep } from "../store/lockstep";
import { Answers } from "./answers";
import { Clocks } from "./clocks";
import { Controls } from "./controls";
import { ask, useDesk } from "./desk";
import { onDeskKey } from "./keys";
import { Mirror } from "./mirror";
import { Progress } from "./progress";
import { Before, Next } from "./story";
import { words } from "./words";
import "./console.css";

function useKeys(): void {
  useEffect(() => {
    window.addEventListener("keydown", onDeskKey);
    return () => window.removeEventListener("keydown", onDeskKey);
  }, []);
}

/** Restarts the lookahead for each cluster that the stage loads. */
function useForesight(): void {
  const running = useCluster((state) => state.status === "running");
  useEffect(() => {
    if (running) void foresee(true).catch(() => undefined);
  }, [running]);
}

/** Student counts and the invite button. */
function Room(): ReactNode {
  const desk = useDesk((state) => state.desk);
  if (desk === null || (desk.follow + desk.alone === 0 && desk.address === "")) return null;
  const { follow, alone, invite, bringBack } = words();
  return (
    <div className="desk-room">
      <p>{[follow(desk.follow), ...(desk.alone > 0 ? [alone(desk.alone)] : [])].join(" · ")}</p>
      {desk.alone > 0 && <Button onClick={() => ask("bring-back")}>{bringBack}</Button>}
      {desk.address !== "" && (
        <Button aria-pressed={desk.inviting} onClick={() => ask("invite")}>
          <QrCode size="1.1em" aria-hidden />
          {invite}
        </Button>
      )}
    </div>
  );
}

function Header(): ReactNode {
  const board = useDesk((state) => state.board);
  const { title, place } = words();
  return (
    <header className="desk-head">
      <h1>{board ? board.lesson : title}</h1>
      {board && board.steps > 1 && <p>{place(board.step + 1, board.steps)}</p>}
      <Room />
      <Clocks />
    </header>
  );
}

/** Shows the lesson's speaker notes, falling back to the text that the class currently sees. */
function Say(): ReactNode {
  const board = useDesk((state) => state.board);
  const say = useDesk((state) => state.desk?.say ?? "");
  const { say: title, phases, untaught } = words();
  if (board === null)
    return (
      <section className="desk-card" aria-labelledby="desk-say">
        <h2 id="desk-say">{title}</h2>
        <p className="desk-later">{untaught}</p>
      </section>
    );
  // At the end of a step, the explanation takes precedence.
  const said = board.why || say || board.task || board.see;
  return (
    <section className="desk-card desk-say" aria-labelledby="desk-say">
      <h2 id="desk-say">{title}</h2>
      {said !== "" && <Markdown text={said} />}
      <p className="desk-phase">{phases[board.phase]}</p>
    </section>
  );
}

/** True if the stage's cluster cannot be replayed in this console. */
function useStopped(): boolean {
  const failed = useLockstep(({ error }) => error !== null);
  const broken = useCluster((state) => state.status === "broken");
  return broken || failed;
}

/** Explains why the console may be out of sync with the stage. */
function Trouble(): ReactNode {
  const connected = useDesk((state) => state.connected && !state.silent);
  const { otherEngine, keptBack } = useLockstep();
  const isStopped = useStopped();
  const { lost, otherEngine: other, broken: stopped, keptBack: stays, reload } = words();
  if (connected && keptBack)
    return (
      <div className="desk-trouble" role="status">
        {stays}
      </div>
    );
  const trouble = !connected ? lost : otherEngine !== null ? other : isStopped ? stopped : "";
  return (
    <div className="desk-trouble" role="status">
      {trouble}
      {connected && trouble !== "" && <Button onClick={() => location.reload()}>{reload}</Button>}
    </div>
  );
}

/** An open stage responds within this time. */
const SEEKING_MS = 4000;

function Waiting(): ReactNode {
  const refused = useDesk((state) => state.refused);
  const elsewhere = useDesk((state) => state.elsewhere);
  const [seeking, setSeeking] = useState(true);
  useEffect(() => {
    const timer = setTimeout(() => setSeeking(false), SEEKING_MS);
    return () => clearTimeout(timer);
  }, []);
  const { title, seeking: seeks, waiting, waitingHint, waitingElsewhere, led, ledHint } = words();
  const hint = elsewhere ? ledHint : readKey() === undefined ? waitingHint : waitingElsewhere;
  return (
    <main className="desk desk-waiting">
      <h1>{title}</h1>
      <p role="status">{refused || (seeking ? seeks : elsewhere ? led : waiting)}</p>
      {refused === "" && !seeking && <p>{hint}</p>}
    </main>
  );
}

/** Matches the stylesheet's breakpoint for two independently scrolling columns. */
const WIDE = "(width >= 1000px)";

/** `stage`: the cluster as the class sees it. */
export function Console({ stage }: { readonly stage: ReactNode }): ReactNode {
  useKeys();
  useForesight();
  const met = useDesk(({ desk }) => desk !== null);
  const keptBack = useLockstep((state) => state.keptBack);
  const stood = useCluster((state) => state.folded !== null) && !keptBack;
  const taught = useDesk(({ board }) => board !== null);
  const isOther = useLockstep((state) => state.otherEngine !== null);
  const stopped = useStopped() || isOther || keptBack;
  const wide = useMedia(WIDE);
  if (!met && !stood) return <Waiting />;
  // Scroll containers must be focusable.
  const [whole, column] = wide ? [undefined, 0] : [0, undefined];
  return (
    <div className="desk">
      <Header />
      <Trouble />
      <main data-taught={taught} tabIndex={whole}>
        <div tabIndex={column}>
          {stood ? <Mirror>{stage}</Mirror> : !stopped && <Mirror />}
          <Progress />
          <Answers />
          <Before />
        </div>
        <div tabIndex={column}>
          <Say />
          {(stood || !stopped) && <Next />}
        </div>
      </main>
      <Controls />
    </div>
  );
}
