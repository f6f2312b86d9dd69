/** Remote controls for the stage, large enough to hit without looking. */
import { clsx } from "clsx";
import {
  ChevronLeft,
  ChevronRight,
  ListEnd,
  MonitorOff,
  Pause,
  Play,
  Undo2,
  WandSparkles,
} from "lucide-react";
import type { LucideIcon } from "lucide-react";
import type { ReactNode } from "react";
import type { ConsoleAction } from "../../../class/entry";
import { isShortcutDisabled } from "../../core/actions/keys";
import { text } from "../../../i18n/text";
import { keyText } from "../../../i18n/views";
import { useCluster } from "../../core/scene/cluster-store";
import { sendStageCommand, toggleStagePlayback, useConsoleStore } from "./console-store";
import { consoleMessages } from "./messages";

interface ControlProps {
  readonly icon: LucideIcon;
  readonly label: string;
  readonly keys?: string;
  readonly pressed?: boolean;
  /** Marks a frequently used control, which is largest on phones. */
  readonly main?: boolean;
  readonly disabled?: boolean;
  readonly onClick: () => void;
}

const CONTROL = clsx(
  "grid min-w-0 basis-[8.5em] justify-items-center gap-[0.1em] rounded-em-md px-[0.2em] py-[0.35em]",
  "leading-[1.15] text-mut enabled:hover:bg-card2 enabled:hover:text-ink sm:min-h-[3.4em]",
  "aria-pressed:bg-card2 aria-pressed:text-ink aria-pressed:outline-2 aria-pressed:outline-gold",
);

function Control({ icon: Icon, label, keys, pressed, main, disabled, onClick }: ControlProps): ReactNode {
  return (
    <button
      type="button"
      title={keys === undefined || isShortcutDisabled(keys) ? label : `${label} (${keyText(keys)})`}
      aria-pressed={pressed}
      className={clsx(
        CONTROL,
        main
          ? "max-sm:flex-[1_0_30%] sm:text-smaller"
          : "text-smallest max-sm:order-1 max-sm:flex-[1_0_20%] sm:text-smaller",
      )}
      disabled={disabled}
      // Keep clicks from moving keyboard focus.
      onMouseDown={(event) => event.preventDefault()}
      onClick={onClick}
    >
      <Icon size="1.7em" aria-hidden />
      <span className={clsx(main && "max-sm:hidden")}>{label}</span>
    </button>
  );
}

const commandHandler = (command: ConsoleAction) => (): void => sendStageCommand(command);

export function Controls(): ReactNode {
  const { connected, playing } = useConsoleStore();
  const dark = useConsoleStore((state) => state.stageState?.dark ?? false);
  const inDeck = useConsoleStore((state) => state.stageState?.inDeck ?? false);
  const phase = useConsoleStore((state) => state.board?.phase);
  const canUndo = useCluster((state) => state.clock.canUndo);
  const w = consoleMessages();
  const off = { disabled: !connected };
  const main = { ...off, main: true };
  return (
    <footer
      className={clsx(
        "flex flex-none justify-center gap-x-[0.3em] border-t border-line bg-bg2 px-[0.6em] py-[0.4em]",
        "max-sm:flex-wrap",
      )}
      aria-label={w.controls}
    >
      <Control
        icon={Undo2}
        label={w.undo}
        keys="Z"
        disabled={!connected || !canUndo}
        onClick={commandHandler("undo")}
      />
      <Control
        icon={ChevronLeft}
        label={inDeck ? w.previousInDeck : w.previousBeat}
        keys="←"
        {...main}
        onClick={commandHandler("previous-beat")}
      />
      <Control
        icon={playing ? Pause : Play}
        label={playing ? text.transport.pause : text.transport.play}
        keys="Space"
        {...main}
        onClick={toggleStagePlayback}
      />
      <Control
        icon={ChevronRight}
        label={inDeck ? w.nextInDeck : w.nextBeat}
        keys="→"
        {...main}
        onClick={commandHandler("next-beat")}
      />
      <Control
        icon={MonitorOff}
        label={w.dark}
        keys="B"
        pressed={dark}
        {...off}
        onClick={commandHandler("blackout")}
      />
      {phase && !inDeck && (
        <>
          <Control
            icon={WandSparkles}
            label={w.showMe}
            // During a quiz this would reveal the answer.
            disabled={!connected || phase !== "work"}
            onClick={commandHandler("show-me")}
          />
          <Control icon={ListEnd} label={w.nextStep} {...off} onClick={commandHandler("next-step")} />
        </>
      )}
    </footer>
  );
}
