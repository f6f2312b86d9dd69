/** The frame, the buttons and the error message that all figures share. */
import { ExternalLink, Pause, Play } from "lucide-react";
import { useEffect, type ComponentProps, type MouseEvent, type ReactNode } from "react";
import { figureMessages } from "../../../i18n/figure";
import { Button } from "../../core/components/button";
import { openTab } from "../../core/components/open-tab";
import type { FigureButton } from "../../core/navigation/figure-address";
import { errorExpired, modeChosen, useFigure, type FigureError } from "./figure-store";
import "./figure.css";

const ERROR_MS = 7000;
/** A note describes a state that may soon change. */
const NOTE_MS = 3500;

function ErrorMessage({
  error,
  isFatal,
}: {
  readonly error: FigureError;
  readonly isFatal: boolean;
}): ReactNode {
  useEffect(() => {
    const timer = isFatal
      ? undefined
      : setTimeout(() => errorExpired(error), error.isNote ? NOTE_MS : ERROR_MS);
    return () => clearTimeout(timer);
  }, [error, isFatal]);
  const hook = error.isNote
    ? { "data-figure-note": "" }
    : { "data-figure-error": isFatal ? "stopped" : "move" };
  return (
    <p role="alert" className={error.isNote ? "figure-error border-(--line2)!" : "figure-error"} {...hook}>
      <b>{error.title}</b> <span>{error.detail}</span>
    </p>
  );
}

export function FigureFrame({ children, ...rest }: ComponentProps<"main">): ReactNode {
  const { phase, error, mode } = useFigure();
  return (
    <main
      className="figure"
      // Tells this landmark from those of the surrounding page and of its other figures.
      aria-label={window.frameElement?.getAttribute("title") ?? undefined}
      data-figure-state={phase}
      data-figure-mode={mode}
      {...rest}
    >
      {error && <ErrorMessage error={error} isFatal={phase === "stopped"} />}
      {children}
    </main>
  );
}

interface MoveButtonsProps {
  readonly buttons: readonly FigureButton[] | undefined;
  /** The first button is the figure's main control. */
  readonly hasPrimary: boolean;
  readonly onPress: (button: FigureButton, index: number) => Promise<void>;
}

export function MoveButtons({ buttons, hasPrimary, onPress }: MoveButtonsProps): ReactNode {
  const busyButtons = useFigure((state) => state.busyButtons);
  return buttons?.map((button, index) => (
    <Button
      key={index}
      tone={hasPrimary && index === 0 ? "primary" : "normal"}
      title={button.label}
      data-figure-button={index}
      aria-busy={busyButtons.includes(index)}
      onClick={() => void onPress(button, index)}
    >
      <span>{button.label}</span>
    </Button>
  ));
}

export function PauseButton(): ReactNode {
  const isPlaying = useFigure(({ mode }) => mode === "playing");
  const action = isPlaying ? "pause" : "play";
  return (
    <Button
      tone="plain"
      label={figureMessages()[action]}
      data-action={action}
      onClick={() => modeChosen(isPlaying ? "paused" : "playing")}
    >
      {isPlaying ? <Pause aria-hidden /> : <Play aria-hidden />}
    </Button>
  );
}

interface OpenLinkProps {
  readonly href: string;
  /** Replaces `href` on a click. */
  readonly resolve: (() => Promise<string>) | undefined;
}

export function OpenLink({ href, resolve }: OpenLinkProps): ReactNode {
  const { open, openHint } = figureMessages();
  const isStopped = useFigure(({ phase }) => phase === "stopped");
  const onClick = (event: MouseEvent): void => {
    if (!resolve) return;
    event.preventDefault();
    openTab(resolve());
  };
  return (
    <a
      className={isStopped ? "btn primary" : "btn plain"}
      href={href}
      target="_blank"
      rel="noopener"
      aria-label={open}
      title={openHint}
      data-action="open"
      onClick={onClick}
    >
      <span>{open}</span> <ExternalLink aria-hidden />
    </a>
  );
}
