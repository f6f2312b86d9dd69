/** The terminal in the dock. */
import { Suspense, lazy, useEffect, useLayoutEffect, useRef, useSyncExternalStore } from "react";
import type { ReactNode } from "react";
import "@xterm/xterm/css/xterm.css";
import "./terminal.css";
import { Button } from "../components/button";
import { useMedia, useWindowSize } from "../hooks/use-media";
import { text } from "../../i18n/text";
import { togglePlay } from "../actions/global-actions";
import { useCluster } from "../store/cluster-store";
import { getLayer } from "../store/navigation";
import { setEditing, useUi } from "../store/ui-store";
import { restoreDraft, dropEditor, discardDraft, useEditing } from "./editing";
import { terminalScreen } from "./terminal-screen";

const EditorPanel = lazy(() => import("./editor-panel").then((m) => ({ default: m.EditorPanel })));

function useRunning(): boolean {
  const { console, onChange } = terminalScreen();
  return useSyncExternalStore(onChange, () => console.running);
}

/** Offers to restore unsaved changes. */
function UnsavedDraftNote(): ReactNode {
  const lost = useEditing((state) => state.lost);
  if (!lost) return null;
  const reopen = (): void => {
    restoreDraft();
    terminalScreen().enter(lost.line());
  };
  return (
    <div className="terminal-note" role="status">
      {text.editor.unsaved(lost.name)}
      <Button onClick={reopen}>{text.editor.reopen}</Button>
      <Button tone="plain" onClick={discardDraft}>
        {text.editor.dismiss}
      </Button>
    </div>
  );
}

/** Explains that a command has no output because the simulation is paused. */
function PausedNote(): ReactNode {
  const running = useRunning();
  const editing = useEditing((state) => state.editing !== null);
  const playing = useCluster((state) => state.clock.playing);
  if (!running || playing || editing) return null;
  return (
    <div className="terminal-note over" role="status">
      {text.terminal.paused}
      <Button onClick={togglePlay}>{text.terminal.play}</Button>
    </div>
  );
}

export function TerminalPanel({
  shown,
  reader,
}: {
  readonly shown: boolean;
  readonly reader: boolean;
}): ReactNode {
  const place = useRef<HTMLDivElement>(null);
  const editing = useEditing((state) => state.editing);
  const running = useRunning();
  const wide = useMedia("(width >= 1600px)");
  const narrow = useMedia("(width < 480px)");
  const screen = terminalScreen();
  // Mount in the commit that replaces the previous content, so no key press is lost.
  useLayoutEffect(() => {
    const { current } = place;
    if (current === null) return;
    screen.mount(current);
    const observer = new ResizeObserver(() => screen.fit());
    observer.observe(current);
    return () => observer.disconnect();
  }, [screen]);
  const present = useUi((state) => state.present);
  const [, height = 0] = useWindowSize();
  const size = present ? Math.round(Math.max(18, height / 40)) : wide ? 15 : narrow ? 11 : 13;
  useEffect(() => screen.setFontSize(size), [screen, size]);
  useEffect(() => screen.setReader(reader), [screen, reader]);
  // Focus the terminal when it opens and when the editor closes.
  useLayoutEffect(() => {
    if (shown && editing === null && !getLayer("dock")?.demonstrating) screen.focus();
  }, [screen, shown, editing]);
  useEffect(() => {
    if (!running) dropEditor();
  }, [running]);
  useEffect(() => setEditing(shown && editing !== null), [shown, editing]);
  return (
    <div className="terminal">
      <div ref={place} className="terminal-place" role="group" aria-label={text.terminal.label} />
      <UnsavedDraftNote />
      <PausedNote />
      {editing && (
        <Suspense fallback={<p className="terminal-note over">{text.editor.loading}</p>}>
          <EditorPanel editing={editing} shown={shown} />
        </Suspense>
      )}
    </div>
  );
}
