/** The dock below the stage: the story, kubectl and the gap. The terminal stays as it was when the dock is closed. */
import { lazy, useLayoutEffect, useRef, useState } from "react";
import type { CSSProperties, KeyboardEvent, ReactNode } from "react";
import { ChevronsDown, ChevronsUp, Ear, Globe, X } from "lucide-react";
import { Loading } from "../components/loading";
import { Button } from "../components/button";
import { LazyBoundary } from "../components/lazy-boundary";
import { text } from "../../i18n/text";
import { useCluster } from "../store/cluster-store";
import { bufferTyped } from "../store/typing";
import { browse, getLayer, isLayerOpen, setDock, useDockTab, useIsOpen } from "../store/navigation";
import type { DockTab } from "../store/navigation/layers";
import { useUi } from "../store/ui-store";
import { Caption } from "../story/caption";
import { DockHandle, RESERVED_STAGE_HEIGHT, setDockHeight } from "./dock-handle";
import { onPartError } from "./part-error";

const StoryList = lazy(() => import("../story/story-list").then((m) => ({ default: m.StoryList })));
const Gap = lazy(() => import("../gap/gap").then((m) => ({ default: m.Gap })));
const TerminalPanel = lazy(() =>
  import("../terminal/terminal-panel").then((m) => ({ default: m.TerminalPanel })),
);

const TABS = ["story", "kubectl", "gap"] as const satisfies readonly DockTab[];

/** The expanded dock's share of the window height. It fits long output and leaves a strip of stage. */
const TALL_FRACTION = 0.58;

const show = (dock: DockTab): void => setDock(dock);

function onTabKey(event: KeyboardEvent, dock: DockTab): void {
  const step = event.key === "ArrowRight" ? 1 : event.key === "ArrowLeft" ? -1 : 0;
  if (event.key === "Escape") {
    event.preventDefault();
    setDock(null);
  }
  if (step === 0 || isLayerOpen("terminal")) return;
  event.preventDefault();
  const at = TABS.indexOf(dock);
  const next = TABS[(at + step + TABS.length) % TABS.length];
  if (!next) return;
  show(next);
  document.getElementById(`dock-tab-${next}`)?.focus();
}

/** Includes a hint on where keys go after leaving the terminal by keyboard. */
function Tabs({ dock }: { readonly dock: DockTab }): ReactNode {
  return (
    <>
      <div role="tablist" aria-label={text.dock.tabs} className="flex gap-1">
        {TABS.map((id) => (
          <button
            key={id}
            type="button"
            role="tab"
            id={`dock-tab-${id}`}
            className="tab"
            data-state={dock === id ? "active" : "inactive"}
            aria-selected={dock === id}
            aria-controls={`dock-${id}`}
            tabIndex={dock === id ? 0 : -1}
            onClick={() => show(id)}
            onKeyDown={(event) => onTabKey(event, dock)}
            aria-describedby={id === "kubectl" ? "terminal-left" : undefined}
          >
            {text.transport[id]}
          </button>
        ))}
      </div>
      {dock === "kubectl" && (
        <span id="terminal-left" className="terminal-left">
          {text.terminal.left}
        </span>
      )}
    </>
  );
}

/** Captures typing while the terminal loads, so that it does not reach the stage. */
function EarlyTyping(): ReactNode {
  const field = useRef<HTMLTextAreaElement>(null);
  useLayoutEffect(() => {
    if (!getLayer("dock")?.demonstrating) field.current?.focus();
  }, []);
  return (
    <p className="px-4 py-2 text-mut">
      {text.terminal.loading}
      <textarea
        ref={field}
        className="sr-only"
        aria-label={text.terminal.label}
        onInput={(event) => {
          bufferTyped(event.currentTarget.value);
          event.currentTarget.value = "";
        }}
      />
    </p>
  );
}

/** Shows the caption in the dock's header, to leave more height for the stage. */
function DockCaption(): ReactNode {
  const running = useCluster((state) => state.status === "running");
  return <div className="dock-caption">{running && <Caption />}</div>;
}

/** Header and margins, in pixels. */
const CHROME_HEIGHT = 44;

/** The user's chosen height; else, when presenting, the height of the terminal's output; else the default. */
function useHeight(): CSSProperties | undefined {
  const dock = useDockTab();
  const height = useUi(({ dockHeight, answerHeight, present, editing }) => {
    if (dockHeight !== null) return dockHeight;
    const fits = present && dock === "kubectl" && !editing && answerHeight !== null;
    return fits ? answerHeight + CHROME_HEIGHT : null;
  });
  return height === null ? undefined : { height: `min(${height}px, 100vh - ${RESERVED_STAGE_HEIGHT}px)` };
}

function SizeButtons(): ReactNode {
  const height = useUi((state) => state.dockHeight);
  return (
    <>
      <Button
        tone="plain"
        icon
        label={height === null ? text.dock.taller : text.dock.shorter}
        onClick={() => setDockHeight(height === null ? window.innerHeight * TALL_FRACTION : null)}
      >
        {height !== null ? <ChevronsDown size={15} /> : <ChevronsUp size={15} />}
      </Button>
      <Button tone="plain" icon label={text.dock.close} onClick={() => setDock(null)}>
        <X size={15} />
      </Button>
    </>
  );
}

export function Dock({ captioned }: { readonly captioned: boolean }): ReactNode {
  const isAlone = useIsOpen("terminal");
  const dock = useDockTab();
  const around = useRef<HTMLElement>(null);
  const editing = useUi((state) => state.editing);
  const style = useHeight();
  const [reader, setReader] = useState(false);
  // Once opened, the terminal stays mounted so that its content is kept.
  const [opened, setOpened] = useState(false);
  if (dock === "kubectl" && !opened) setOpened(true);
  if (dock === null && !opened) return null;
  return (
    <section
      ref={around}
      className="dock"
      data-tab={dock}
      style={style}
      hidden={dock === null}
      aria-label={text.dock.label}
    >
      {!isAlone && <DockHandle dock={around} />}
      <header className="dock-head">
        <Tabs dock={dock ?? "kubectl"} />
        {captioned && dock !== null ? <DockCaption /> : <span className="ml-auto" />}
        {dock === "kubectl" && (
          <Button tone="plain" icon label={text.terminal.browse} disabled={editing} onClick={() => browse()}>
            <Globe size={14} />
          </Button>
        )}
        {dock === "kubectl" && (
          <Button
            tone="plain"
            icon
            label={text.terminal.reader}
            title={text.terminal.readerHint}
            aria-pressed={reader}
            onClick={() => setReader(!reader)}
          >
            <Ear size={14} />
          </Button>
        )}
        {!isAlone && <SizeButtons />}
      </header>
      {dock !== null && dock !== "kubectl" && (
        <div
          key={dock}
          id={`dock-${dock}`}
          role="tabpanel"
          aria-labelledby={`dock-tab-${dock}`}
          className="dock-body"
        >
          <LazyBoundary failed={onPartError} fallback={<Loading />}>
            {dock === "gap" ? <Gap /> : <StoryList />}
          </LazyBoundary>
        </div>
      )}
      {opened && (
        <div
          id="dock-kubectl"
          role="tabpanel"
          aria-labelledby="dock-tab-kubectl"
          className="dock-body"
          hidden={dock !== "kubectl"}
        >
          <LazyBoundary failed={onPartError} fallback={<EarlyTyping />}>
            <TerminalPanel shown={dock === "kubectl"} reader={reader} />
          </LazyBoundary>
        </div>
      )}
    </section>
  );
}
