/** A figure: its picture, the caption and the buttons. */
import { ExternalLink, Pause, Play, RotateCcw } from "lucide-react";
import { useEffect, useState, type MouseEvent, type ReactNode } from "react";
import { formatCaption } from "../../../i18n/captions";
import { figureMessages } from "../../../i18n/figure";
import type { CaptionView } from "../../../worker/protocol/protocol";
import { openTab } from "../../core/components/open-tab";
import { Button } from "../../core/components/button";
import { Loading } from "../../core/components/loading";
import { readingTime } from "../../core/components/reading-time";
import { styleVars } from "../../core/components/style-vars";
import { isHeld, listsOf, sceneOf, useCluster } from "../../core/scene/cluster-store";
import { useLayer, useViewName } from "../../core/navigation/navigation";
import { holdBeat } from "../../core/playback/time-navigation";
import { Sentence } from "../../views/caption/caption";
import type { Figure } from "../../core/navigation/figure-address";
import { errorExpired, modeChosen, useFigure, type FigureError } from "./figure-store";
import { appAddress, continuedAddress } from "./open";
import { Picture } from "./picture";
import { isAfterStart } from "./playback";
import { pressButton, resetFigure } from "./player";
import "./figure.css";
import { text } from "../../../i18n/text";

interface FigureProps {
  readonly figure: Figure;
}

function Beat({ beat }: { readonly beat: CaptionView }): ReactNode {
  const held = useCluster(isHeld);
  const caption = formatCaption(beat);
  const ms = readingTime(caption);
  useEffect(() => {
    if (held) holdBeat(beat.id, ms);
  }, [held, beat.id, ms]);
  return (
    <div data-caption={beat.key}>
      <p className="message" style={styleVars({ "--letters": caption.sentence.length })}>
        <Sentence caption={beat} />
      </p>
      <p className="more">{caption.more}</p>
    </div>
  );
}

function Introduction({ figure: { buttons, play, introduction: own } }: FigureProps): ReactNode {
  const { introduction, pressButton: buttonHint, pressPlay } = figureMessages();
  const workers = useCluster((state) => listsOf(state).workers.length);
  const awaitsPlay = useFigure(({ mode }) => mode === "paused") && Boolean(play?.length);
  const mode = useCluster((state) => state.config.controlPlane ?? "dedicated");
  const sentence = own ?? (mode === "dedicated" ? introduction(workers) : text.story.layouts[mode].welcome);
  return (
    <div data-caption="">
      <p className="message" style={styleVars({ "--letters": sentence.length })}>
        {sentence}
      </p>
      <p className="more">{awaitsPlay ? pressPlay : Boolean(buttons?.length) && buttonHint}</p>
    </div>
  );
}

function StoryCaption({ figure }: FigureProps): ReactNode {
  const beat = useCluster((state) => sceneOf(state)?.beat);
  // A linked session keeps its last caption, but the setup stays unseen.
  const isShown = beat && (isAfterStart(beat) || (figure.session !== undefined && !figure.setup?.length));
  return (
    <div aria-live="polite" aria-atomic>
      {isShown ? <Beat beat={beat} /> : <Introduction figure={figure} />}
    </div>
  );
}

const ERROR_MS = 7000;

function ErrorMessage({
  error,
  isFatal,
}: {
  readonly error: FigureError;
  readonly isFatal: boolean;
}): ReactNode {
  useEffect(() => {
    const timer = isFatal ? undefined : setTimeout(() => errorExpired(error), ERROR_MS);
    return () => clearTimeout(timer);
  }, [error, isFatal]);
  return (
    <p role="alert" className="figure-error" data-figure-error={isFatal ? "stopped" : "move"}>
      <b>{error.title}</b> <span>{error.detail}</span>
    </p>
  );
}

function Controls({ figure }: FigureProps): ReactNode {
  const messages = figureMessages();
  const { phase, mode, busyButtons } = useFigure();
  const isPlaying = mode === "playing";
  const onOpen = (event: MouseEvent): void => {
    event.preventDefault();
    openTab(continuedAddress(figure));
  };
  return (
    <div className="figure-controls">
      {phase !== "stopped" &&
        figure.buttons?.map((button, index) => (
          <Button
            key={index}
            tone={index === 0 ? "primary" : "normal"}
            title={button.label}
            data-figure-button={index}
            aria-busy={busyButtons.includes(index)}
            onClick={() => void pressButton(button, index)}
          >
            <span>{button.label}</span>
          </Button>
        ))}
      <div className="figure-tools">
        {phase !== "stopped" && (
          <>
            <Button
              tone="plain"
              label={isPlaying ? messages.pause : messages.play}
              data-action={isPlaying ? "pause" : "play"}
              onClick={() => modeChosen(isPlaying ? "paused" : "playing")}
            >
              {isPlaying ? <Pause aria-hidden /> : <Play aria-hidden />}
            </Button>
            <Button tone="plain" label={messages.reset} data-action="reset" onClick={resetFigure}>
              <RotateCcw aria-hidden /> <span>{messages.reset}</span>
            </Button>
          </>
        )}
        <a
          className={phase === "stopped" ? "btn primary" : "btn plain"}
          href={appAddress(figure)}
          target="_blank"
          rel="noopener"
          aria-label={messages.open}
          title={messages.openHint}
          data-action="open"
          onClick={onOpen}
        >
          <span>{messages.open}</span> <ExternalLink aria-hidden />
        </a>
      </div>
    </div>
  );
}

export function FigurePage({ figure }: FigureProps): ReactNode {
  const { phase, error, mode } = useFigure();
  const [captionSlot, setCaptionSlot] = useState<HTMLElement | null>(null);
  const place = useLayer("inside")?.place;
  const view = useViewName();
  const isDrawn = phase === "ready" || phase === "resetting";
  const hasOwnCaption = place !== undefined && !place.pod;
  return (
    <main
      className="figure"
      // Tells this landmark from those of the surrounding page and of its other figures.
      aria-label={window.frameElement?.getAttribute("title") ?? undefined}
      data-figure-state={phase}
      data-figure-mode={mode}
      data-figure-view={view}
      data-figure-parts={figure.parts?.join(",")}
    >
      {isDrawn && <Picture captionSlot={captionSlot} />}
      {phase === "starting" && <Loading />}
      {error && <ErrorMessage error={error} isFatal={phase === "stopped"} />}
      {phase !== "stopped" && (
        <div ref={setCaptionSlot} className="figure-caption">
          {isDrawn && !hasOwnCaption && <StoryCaption figure={figure} />}
        </div>
      )}
      <Controls figure={figure} />
    </main>
  );
}
