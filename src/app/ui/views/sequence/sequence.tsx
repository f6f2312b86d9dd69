/** The sequence diagram view: messages between components, in order. */
import { use, useCallback, useEffect, useState } from "react";
import type { ReactNode } from "react";
import { Loading } from "../../core/components/loading";
import type { Detail, SequenceView } from "../../../../scene/sequence/types";
import { offerMermaid } from "../shared/mermaid-export";
import { updateDiagram, useNavigation } from "../../core/navigation/navigation";
import { layersClosedBy } from "../../core/navigation/layers";
import { Button } from "../../core/components/button";
import { sequenceMessages } from "../../../i18n/sequence";
import type { CaptionText } from "../../../i18n/captions";
import { useCluster } from "../../core/scene/cluster-store";
import { currentRecording } from "../../core/scene/displayed-scene";
import { FigurePictureContext } from "../shared/figure-picture";
import { lookAt } from "../../core/playback/time-navigation";
import { CaptionLines } from "../../core/components/caption-lines";
import { Chart } from "./chart";
import { EmptyLanes } from "./empty-lanes";
import { toMermaid } from "./mermaid";
import { FittedLines } from "../shared/fitted-lines";
import { Tools } from "./tools";
import { useSequence } from "./use-sequence";
import { stepRow, useWalk } from "./use-walk";
import { rowCaptionOf } from "./labels";
import "./sequence.css";

/** Replaces the story caption. */
function RowCaption({ caption, rows }: { readonly caption: CaptionText; readonly rows: number }): ReactNode {
  const words = sequenceMessages();
  const isPast = useCluster(({ looking }) => looking !== null);
  return (
    <div className="seq-sentence" data-past={isPast}>
      <div className="caption" data-sequence-caption aria-hidden>
        <FittedLines caption={caption}>
          <CaptionLines {...caption} />
        </FittedLines>
      </div>
      <Button icon label={words.previous} onClick={() => stepRow(-1, rows)}>
        ‹
      </Button>
      <Button icon label={words.next} onClick={() => stepRow(1, rows)}>
        ›
      </Button>
    </div>
  );
}

function Exchange({ detail, onClose }: { readonly detail: Detail; readonly onClose: () => void }): ReactNode {
  const words = sequenceMessages();
  return (
    <div className="seq-exchange">
      {(["request", "answer"] as const).map((side) => (
        <section key={side} aria-label={words[side]} tabIndex={0}>
          <b>{words[side]}</b>
          <pre translate="no">{detail[side] || words.none}</pre>
        </section>
      ))}
      <Button icon label={words.close} onClick={onClose}>
        ×
      </Button>
    </div>
  );
}

function Notice({ view, replay }: { readonly view: SequenceView; readonly replay: () => void }): ReactNode {
  const words = sequenceMessages();
  const isFigure = use(FigurePictureContext) !== null;
  if (view.progress !== undefined)
    return (
      <>
        {words.replaying} <progress aria-label={words.replay} value={view.progress} />
      </>
    );
  if (view.isForgotten)
    return (
      <>
        {words.forgotten} <Button onClick={replay}>{words.replay}</Button>
      </>
    );
  if (view.isCut) return words.cut(view.rows.length);
  if (!view.root) return words.empty;
  return (
    view.lanes.length === 0 &&
    !isFigure && (
      <span className="seq-no-arrows">
        {words.noRows[view.depth]}{" "}
        {view.depth !== "messages" && (
          <Button onClick={() => updateDiagram({ depth: "messages", row: null })}>
            {words.showMessages}
          </Button>
        )}
      </span>
    )
  );
}

/** Handles Escape before the global shortcut, except in menus and fields. */
function useEscape(leave: (() => void) | undefined): void {
  useEffect(() => {
    if (!leave) return;
    const onKey = (event: KeyboardEvent): void => {
      const isOurs = event.target instanceof Element && event.target.matches("body, main, #stage, #stage *");
      if (
        event.key !== "Escape" ||
        event.defaultPrevented ||
        !isOurs ||
        layersClosedBy(useNavigation.getState(), "escape").some(({ name }) => name !== "dock")
      )
        return;
      event.preventDefault();
      leave();
    };
    document.addEventListener("keydown", onKey);
    return () => document.removeEventListener("keydown", onKey);
  }, [leave]);
}

export function Sequence(): ReactNode {
  const row = useNavigation(({ diagram }) => diagram.row);
  const isFigure = use(FigurePictureContext) !== null;
  const [isOpen, setOpen] = useState(false);
  if (isOpen && row === null) setOpen(false);
  const { view, replay } = useSequence(isOpen ? row : null);
  const currentRow = view?.rows[row ?? -1];
  const caption = view && currentRow && rowCaptionOf(currentRow, view);
  useWalk(view);
  useEscape(
    currentRow && (() => (isOpen ? setOpen(false) : updateDiagram({ row: view?.rows.length ?? null }))),
  );
  useEffect(() => {
    return view && view.rows.length > 0 ? offerMermaid(() => toMermaid(view)) : undefined;
  }, [view]);
  const onOpen = useCallback(
    (index: number): void => {
      const { at = 0, from } = view?.rows[index] ?? {};
      // Pin the root, because a different action may be the latest at that instant.
      updateDiagram({ root: view?.root?.id ?? null, row: index });
      setOpen(from !== "");
      const instant = currentRecording()?.after(at);
      if (instant) lookAt(instant);
    },
    [view],
  );
  return (
    <>
      <Tools view={view} />
      {isFigure && view && !view.root && <EmptyLanes />}
      <p className="seq-notice" role="status">
        {view && <Notice view={view} replay={replay} />}
      </p>
      {!view && <Loading />}
      {view?.root && (
        <Chart
          key={`${view.root.id} ${view.depth}`}
          view={view}
          current={currentRow && (row ?? 0)}
          onOpen={onOpen}
        />
      )}
      {isOpen && view?.detail && <Exchange detail={view.detail} onClose={() => setOpen(false)} />}
      <div className="sr-only" aria-live="polite" aria-atomic>
        {caption && `${caption.sentence} ${caption.more}`}
      </div>
      {caption && <RowCaption caption={caption} rows={view.rows.length} />}
    </>
  );
}
