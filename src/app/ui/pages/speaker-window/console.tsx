/** The teacher's console: speaker notes, upcoming captions, quiz results and stage controls. */
import { clsx } from "clsx";
import { QrCode } from "lucide-react";
import { useEffect, useState } from "react";
import type { ReactNode } from "react";
import { Button } from "../../core/components/button";
import { Markdown } from "../../core/components/markdown";
import { useMedia } from "../../core/hooks/use-media";
import { keepDisplayAwake } from "../../core/hooks/wake-lock";
import { readKey } from "../../core/session/bridge";
import { useCluster } from "../../core/scene/cluster-store";
import { enableLookahead, useLockstep } from "../../teach/classroom/lockstep";
import { useSlide } from "../../core/session/slide";
import { NextStep } from "./next-step";
import { QuizResults } from "./quiz-results";
import { Clocks } from "./clocks";
import { Controls } from "./controls";
import { sendStageCommand, useConsoleStore } from "./console-store";
import { onConsoleKey } from "./keys";
import { StagePreview } from "./stage-preview";
import { Progress } from "./progress";
import { PastCaptions, UpcomingCaptions } from "./story";
import { consoleMessages } from "./messages";
import { Section } from "./section";
import "./console.css";

function useKeys(): void {
  useEffect(() => {
    window.addEventListener("keydown", onConsoleKey);
    return () => window.removeEventListener("keydown", onConsoleKey);
  }, []);
}

/** Restarts the lookahead for each cluster that the stage loads. A slide has its own steps, and needs none. */
function useLookahead(hasSlide: boolean): void {
  const running = useCluster((state) => state.status === "running");
  useEffect(() => {
    if (running) void enableLookahead(!hasSlide).catch(() => undefined);
  }, [running, hasSlide]);
}

/** Student counts and the invite button. */
function Attendance(): ReactNode {
  const stageState = useConsoleStore((state) => state.stageState);
  if (stageState === null || (stageState.follow + stageState.alone === 0 && stageState.address === ""))
    return null;
  const { follow, alone, invite, bringBack } = consoleMessages();
  return (
    <div className="console-attendance">
      <p>
        {[follow(stageState.follow), ...(stageState.alone > 0 ? [alone(stageState.alone)] : [])].join(" · ")}
      </p>
      {stageState.alone > 0 && <Button onClick={() => sendStageCommand("bring-back")}>{bringBack}</Button>}
      {stageState.address !== "" && (
        <Button aria-pressed={stageState.inviting} onClick={() => sendStageCommand("invite")}>
          <QrCode size="1.1em" aria-hidden />
          {invite}
        </Button>
      )}
    </div>
  );
}

function Header(): ReactNode {
  const board = useConsoleStore((state) => state.board);
  const slide = useSlide((state) => state.slide);
  const { title, place, slideNumber } = consoleMessages();
  return (
    <header className="console-head">
      <h1>{slide ? slideNumber(slide.index + 1, slide.count) : (board?.lesson ?? title)}</h1>
      {slide && slide.stepCount > 1 && <p>{place(slide.step + 1, slide.stepCount)}</p>}
      {board && board.steps > 1 && <p>{place(board.step + 1, board.steps)}</p>}
      <Attendance />
      <Clocks />
    </header>
  );
}

/** Shows the speaker notes of a deck or a lesson, falling back to the text that the class currently sees. */
function SpeakerNotes(): ReactNode {
  const board = useConsoleStore((state) => state.board);
  const speakerNotes = useConsoleStore((state) => state.stageState?.say ?? "");
  const inDeck = useConsoleStore((state) => state.stageState?.inDeck);
  const { speakerNotes: title, phases, untaught, noNotes } = consoleMessages();
  if (board === null || board.isSlide)
    return (
      <Section title={title}>
        {/* A deck's notes are plain text. */}
        <p className={speakerNotes ? "whitespace-pre-line" : "text-mut"}>
          {speakerNotes || (inDeck ? noNotes : untaught)}
        </p>
      </Section>
    );
  // At the end of a step, the explanation takes precedence.
  const notes = board.why || speakerNotes || board.task || board.see;
  return (
    <Section title={title} className="console-notes">
      {notes !== "" && <Markdown text={notes} />}
      <p>{phases[board.phase]}</p>
    </Section>
  );
}

/** True if the stage's cluster cannot be replayed in this console. */
function useStopped(): boolean {
  const failed = useLockstep(({ error }) => error !== null);
  const broken = useCluster((state) => state.status === "broken");
  return broken || failed;
}

/** Explains why the console may be out of sync with the stage. */
function SyncWarning(): ReactNode {
  const connected = useConsoleStore((state) => state.connected && !state.silent);
  const { otherEngine, keptBack } = useLockstep();
  const isStopped = useStopped();
  const { lost, otherEngine: other, broken: stopped, keptBack: stays, reload, ...words } = consoleMessages();
  const hasNoServer = useConsoleStore((state) => !state.connected && readKey() !== undefined);
  const classWarning = useConsoleStore(({ stageState }) =>
    stageState?.unconnected ? words.unconnected : stageState?.linksEnd ? words.linksEnd : "",
  );
  const failure = otherEngine !== null ? other : isStopped ? stopped : "";
  const ownWarning = connected ? (keptBack ? stays : failure) : hasNoServer ? words.noServer : lost;
  return (
    <div className="mx-[1em] flex items-center gap-[1em] font-semibold text-gold" role="status">
      {ownWarning || classWarning}
      {connected && !keptBack && failure !== "" && (
        <Button onClick={() => location.reload()}>{reload}</Button>
      )}
    </div>
  );
}

/** Time to wait for an open stage to respond. */
const DISCOVERY_TIMEOUT_MS = 4000;

function Waiting(): ReactNode {
  const isRefused = useConsoleStore((state) => state.isRefused);
  const elsewhere = useConsoleStore((state) => state.elsewhere);
  const [seeking, setSeeking] = useState(true);
  useEffect(() => {
    const timer = setTimeout(() => setSeeking(false), DISCOVERY_TIMEOUT_MS);
    return () => clearTimeout(timer);
  }, []);
  const { title, seeking: seeks, waiting, waitingHint, waitingElsewhere, led, ledHint } = consoleMessages();
  const hint = elsewhere ? ledHint : readKey() === undefined ? waitingHint : waitingElsewhere;
  return (
    <main className="teacher-console items-center justify-center gap-[0.6em] p-[1em] text-center text-mut">
      <h1 className="text-largest font-semibold text-ink">{title}</h1>
      <p role="status">
        {isRefused ? consoleMessages().wrongKey : seeking ? seeks : elsewhere ? led : waiting}
      </p>
      {!isRefused && !seeking && <p>{hint}</p>}
    </main>
  );
}

/** Matches the stylesheet's breakpoint for two independently scrolling columns. */
const WIDE = "(width >= 1000px)";

interface ConsoleProps {
  /** The cluster as the class sees it. */
  readonly stage: ReactNode;
  readonly renderSlide: (options: {
    isLoading: boolean;
    isPreview: boolean;
    votes: readonly number[] | null;
  }) => ReactNode;
}

function SlidePreview({ renderSlide }: Pick<ConsoleProps, "renderSlide">): ReactNode {
  const isLoading = useLockstep((state) => state.isReplaying);
  const isStarting = useLockstep((state) => state.isStarting);
  const votes = useConsoleStore(({ stageState }) => (stageState?.shown ? stageState.counts : null));
  // A miniature would be illegible on a phone.
  const isPreview = useMedia("(width >= 640px) and (height >= 480px)");
  return (
    <figure
      className={clsx(
        "relative isolate flex flex-none flex-col overflow-hidden rounded-md border border-line",
        isPreview ? "aspect-video" : "h-160",
      )}
      aria-label={consoleMessages().picture}
    >
      {renderSlide({ isLoading, isPreview, votes })}
      {/* The recorded step stays until this page's cluster has started, although the stage has left it. */}
      {isStarting && (
        <p
          role="status"
          className="absolute inset-0 z-dialog grid place-content-center bg-bg p-[1em] text-center text-mut"
        >
          {consoleMessages().interrupted}
        </p>
      )}
    </figure>
  );
}

export function Console({ stage, renderSlide }: ConsoleProps): ReactNode {
  useKeys();
  const hasSlide = useSlide(({ slide }) => slide !== null);
  const hasCue = useConsoleStore(({ stageState }) => stageState?.cue !== undefined);
  useLookahead(hasSlide);
  const hasStatus = useConsoleStore(({ stageState }) => stageState !== null);
  useEffect(() => (hasStatus ? keepDisplayAwake() : undefined), [hasStatus]);
  const keptBack = useLockstep((state) => state.keptBack);
  const hasScene = useCluster((state) => state.folded !== null) && !keptBack;
  const hasLesson = useConsoleStore(({ board }) => board !== null);
  const isOther = useLockstep((state) => state.otherEngine !== null);
  const stopped = useStopped() || isOther || keptBack;
  const wide = useMedia(WIDE);
  if (!hasStatus && !hasScene) return <Waiting />;
  // Scroll containers must be focusable.
  const [whole, column] = wide ? [undefined, 0] : [0, undefined];
  return (
    <div className="teacher-console">
      <Header />
      <SyncWarning />
      <main data-taught={hasLesson && !hasSlide} tabIndex={whole}>
        {hasSlide ? (
          <>
            <div tabIndex={column}>
              <SlidePreview renderSlide={renderSlide} />
              <NextStep />
            </div>
            <div tabIndex={column} className="max-[1000px]:*:-order-1">
              <QuizResults />
              <SpeakerNotes />
            </div>
          </>
        ) : (
          <>
            <div tabIndex={column}>
              {hasScene ? <StagePreview>{stage}</StagePreview> : !stopped && <StagePreview />}
              <Progress />
              <QuizResults />
              {!hasCue && <PastCaptions />}
            </div>
            <div tabIndex={column}>
              <SpeakerNotes />
              {hasCue ? <NextStep /> : (hasScene || !stopped) && <UpcomingCaptions />}
            </div>
          </>
        )}
      </main>
      <Controls />
    </div>
  );
}
