/** Playback controls: restart, undo, play, step, next event, pace and the track. */
import { clsx } from "clsx";
import {
  ChevronLast,
  ChevronUp,
  ExternalLink,
  Footprints,
  Pause,
  Play,
  SkipBack,
  StepForward,
  Undo2,
  X,
} from "lucide-react";
import { useEffect, useRef } from "react";
import type { ReactNode } from "react";
import { flushSync } from "react-dom";
import {
  nextAction,
  playAction,
  restartAction,
  stepAction,
  undoAction,
  undoLabel,
} from "../actions/global-actions";
import { followItAction } from "../actions/inside-actions";
import { labelWithKey } from "../actions/keys";
import { leaveAction } from "../actions/present";
import { perform } from "../actions/registry";
import type { Action } from "../actions/types";
import { Button, RoundButton } from "../components/button";
import { clockText, text } from "../../i18n/text";
import { playbackOf, sceneOf, useCluster } from "../store/cluster-store";
import { onSlowPaint } from "../store/ticker";
import { embedded, setDock, useUi } from "../store/ui-store";
import type { DockTab } from "../store/ui-store";
import { BranchesMenu } from "./branches-menu";
import { PaceMenu } from "./pace-menu";
import { Track } from "./track";

/** Repaints itself every 100 ms, outside React. */
function Clock(): ReactNode {
  const opened = useCluster((state) => sceneOf(state)?.openedAt ?? 0);
  const rewinding = useCluster((state) => state.rewinding > 0);
  const shown = useRef<HTMLSpanElement>(null);
  useEffect(
    () =>
      onSlowPaint((time) => {
        if (shown.current) shown.current.textContent = clockText(time - opened);
      }),
    [opened],
  );
  return (
    <>
      {rewinding && <span className="text-[11.5px] text-gold">{text.transport.rewinding}</span>}
      <span ref={shown} className="mono min-w-[62px] text-right text-[13px] font-semibold" data-clock />
    </>
  );
}

/** Link to this session without embedding. */
async function fullPageUrl(): Promise<string> {
  const link = new URL(await window.kubarium.link());
  link.searchParams.delete("embed");
  return link.href;
}

/** Opens the dock at one of its tabs. */
function DockButton(props: {
  readonly tab: DockTab;
  readonly label: string;
  readonly open: boolean;
}): ReactNode {
  const { tab, label, open } = props;
  // A click while the terminal is open but unfocused must focus it, or typing would go to the stage.
  const wantsToType = useRef(false);
  return (
    <Button
      className={clsx(
        "flex-none max-sm:px-2",
        tab === "story" && "max-sm:ml-auto",
        tab === "gap" && "max-lg:hidden",
      )}
      aria-expanded={open}
      aria-pressed={open}
      onPointerDown={() => {
        wantsToType.current = open && tab === "kubectl" && !document.activeElement?.closest(".terminal");
      }}
      onClick={() => {
        flushSync(() => setDock(open ? null : tab));
        // Reopening the tab focuses it.
        if (wantsToType.current) setDock(tab);
        wantsToType.current = false;
      }}
    >
      {label}
      <ChevronUp size={13} className={clsx("max-sm:hidden", open && "rotate-180")} aria-hidden />
    </Button>
  );
}

/** `children` render beside the clock. */
export function TransportBar({ children }: { readonly children?: ReactNode }): ReactNode {
  const playing = useCluster((state) => playbackOf(state).playing);
  const canUndo = useCluster((state) => state.clock.canUndo);
  const hasActed = useCluster((state) => state.clock.done > 0);
  const undoWords = useCluster(undoLabel);
  const dock = useUi((state) => state.dock);
  const present = useUi((state) => state.present);
  // Subscribe, since the button labels include their shortcuts.
  useUi((state) => state.singleKeys);
  const label = (action: Action): string =>
    labelWithKey(action.label({ scene: null, entity: null }), action.id);
  const button = (action: Action, icon: ReactNode, className = ""): ReactNode => (
    <RoundButton className={className} label={label(action)} onClick={() => perform(action)}>
      {icon}
    </RoundButton>
  );
  return (
    <footer className="transport" aria-label={text.transport.label}>
      {button(restartAction, <SkipBack size={17} />, "max-sm:hidden")}
      <RoundButton
        label={labelWithKey(undoWords, undoAction.id)}
        disabled={!canUndo}
        onClick={() => perform(undoAction)}
      >
        <Undo2 size={17} />
      </RoundButton>
      <RoundButton big label={label(playAction)} onClick={() => perform(playAction)}>
        {playing ? <Pause size={16} fill="currentColor" /> : <Play size={16} fill="currentColor" />}
      </RoundButton>
      {button(stepAction, <StepForward size={17} />, "max-sm:hidden")}
      {button(nextAction, <ChevronLast size={18} />)}
      <PaceMenu />
      <div className="when">
        <Track />
        <BranchesMenu />
        <Clock />
        <Button
          className="flex-none"
          aria-label={text.menu.followIt}
          title={labelWithKey(text.menu.followItHint, followItAction.id)}
          disabled={!hasActed}
          onClick={() => perform(followItAction)}
        >
          <Footprints size={15} aria-hidden />
          <span className="max-lg:hidden">{text.menu.followIt}</span>
        </Button>
      </div>
      {children}
      {embedded ? (
        <Button
          className="flex-none"
          onClick={() => {
            // Open synchronously to avoid the popup blocker.
            const page = window.open("about:blank", "_blank");
            fullPageUrl().then(
              (link) => page?.location.replace(link),
              () => page?.close(),
            );
          }}
        >
          {text.transport.whole}
          <ExternalLink size={13} aria-hidden />
        </Button>
      ) : (
        <>
          <DockButton tab="story" label={text.transport.story} open={dock === "story"} />
          <DockButton tab="kubectl" label={text.transport.kubectl} open={dock === "kubectl"} />
          <DockButton tab="gap" label={text.transport.gap} open={dock === "gap"} />
          {present && button(leaveAction, <X size={17} />)}
        </>
      )}
    </footer>
  );
}
