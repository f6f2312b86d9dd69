/** Remote controls for the stage, large enough to hit without looking. */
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

function Control({ icon: Icon, label, keys, pressed, main, disabled, onClick }: ControlProps): ReactNode {
  return (
    <button
      type="button"
      title={keys === undefined || isShortcutDisabled(keys) ? label : `${label} (${keyText(keys)})`}
      aria-pressed={pressed}
      data-main={main}
      disabled={disabled}
      // Keep clicks from moving keyboard focus.
      onMouseDown={(event) => event.preventDefault()}
      onClick={onClick}
    >
      <Icon aria-hidden />
      <span>{label}</span>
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
    <footer className="console-controls" aria-label={w.controls}>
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
