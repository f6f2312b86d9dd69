/** The dialog in which the teacher changes a slide's moves. It stays open until they have run. */
import { closeCompletion } from "@codemirror/autocomplete";
import { closeSearchPanel } from "@codemirror/search";
import type { EditorView } from "@codemirror/view";
import { clsx } from "clsx";
import { CircleAlert, LoaderCircle } from "lucide-react";
import { useEffect, useRef, useState, type ReactNode } from "react";
import { deckMessages } from "../../../i18n/deck";
import { moveMessages } from "../../../i18n/moves";
import { replayMessages } from "../../../i18n/replay";
import { keyText } from "../../../i18n/views";
import { failureText } from "../../core/actions/requests";
import { Button } from "../../core/components/button";
import { ModalDialog } from "../../core/components/dialog";
import { closeLayer } from "../../core/navigation/navigation";
import { prepareRun } from "./changed-run";
import { readDraft, type DraftError } from "./draft";
import { DraftEditor } from "./draft-editor";
import { firstValue } from "./first-value";
import { changesOf, currentEdit, replay, type Edit } from "./replay";

const NO_ERRORS: readonly DraftError[] = [];
const close = (): void => closeLayer("replay");

interface Replaying {
  readonly isRunning: boolean;
  readonly progress?: string;
  readonly errors: readonly DraftError[];
  /** The reason for a failure that belongs to no line. */
  readonly failure?: string | undefined;
}

const IDLE: Replaying = { isRunning: false, errors: NO_ERRORS };

/** Typing, or closing the dialog, cancels a run. */
function useReplay(edit: Edit): readonly [Replaying, start: (text: string) => void, cancel: () => void] {
  const [state, setState] = useState(IDLE);
  const running = useRef<AbortController>(null);
  useEffect(() => () => running.current?.abort(), []);
  useEffect(() => prepareRun(edit.slide.written.script, edit.slide.origin), [edit]);
  const start = (text: string): void => {
    if (state.isRunning) return;
    const { signal } = (running.current = new AbortController());
    const report = (progress: string): void => {
      if (!signal.aborted) setState({ ...IDLE, isRunning: true, progress });
    };
    report(replayMessages().starting);
    void replay(edit, text, signal, report)
      .then(
        (errors): Replaying => ({ ...IDLE, errors }),
        (error: unknown): Replaying => ({ ...IDLE, failure: failureText(error) }),
      )
      .then((result) => signal.aborted || setState(result));
  };
  const cancel = (): void => {
    running.current?.abort();
    setState(IDLE);
  };
  return [state, start, cancel];
}

function Errors({ errors: [error], failure }: Replaying): ReactNode {
  const message = error
    ? moveMessages().atLine(error.line, error.message)
    : failure && replayMessages().notPlayed(failure);
  return (
    <div role="alert" className="max-h-[25%] flex-none overflow-auto" tabIndex={message ? 0 : undefined}>
      {message && (
        <p
          className="mt-[0.5em] flex gap-[0.4em] text-smaller leading-tight"
          data-replay-error={error?.line ?? ""}
        >
          <CircleAlert aria-hidden size="1.2em" className="flex-none text-bad" />
          <span className="min-w-0 wrap-anywhere whitespace-pre-line">{message}</span>
        </p>
      )}
    </div>
  );
}

/** Covers the editor, which keeps the focus. A screen reader omits the line that keeps changing. */
function Progress({ isRunning, progress }: Replaying): ReactNode {
  return (
    <div role="status" className="pointer-events-none absolute inset-0 z-float grid place-items-center">
      {isRunning && (
        <div
          className={clsx(
            "flex max-w-[90%] flex-col items-center gap-[0.4em] px-[1.5em] py-[1em] text-center text-huge",
            "rounded-lg border-2 border-gold bg-card shadow-2xl",
          )}
        >
          <LoaderCircle aria-hidden size="2em" className="text-gold motion-safe:animate-spin" />
          <b>{replayMessages().running}</b>
          <span aria-hidden className="tabular-nums" translate="no">
            {progress}
          </span>
        </div>
      )}
    </div>
  );
}

function EditDialog({ edit }: { readonly edit: Edit }): ReactNode {
  const words = replayMessages();
  const viewRef = useRef<EditorView>(null);
  const [text, setText] = useState(edit.shown);
  const { written } = edit.slide;
  const [selected] = useState(() => firstValue(text, readDraft(text, written.script), written));
  const [state, start, cancel] = useReplay(edit);
  const changes = changesOf(edit, text).join(", ");
  const onEscape = (event: KeyboardEvent): void => {
    const view = viewRef.current;
    if (view && (closeCompletion(view) || closeSearchPanel(view))) event.preventDefault();
  };
  return (
    <ModalDialog
      title={deckMessages().replay}
      className="top-[3vh] flex h-[94vh] w-[56em] flex-col p-[0.8em] text-md lg:text-lg xl:text-projected"
      data-replay
      onClose={close}
      onEscapeKeyDown={onEscape}
      onOpenAutoFocus={(event) => event.preventDefault()}
      // A stray click must not discard what was typed.
      onInteractOutside={(event) => text !== edit.shown && event.preventDefault()}
    >
      <DraftEditor
        viewRef={viewRef}
        selected={selected}
        initialText={edit.shown}
        errors={state.errors}
        onChange={(typed) => {
          setText(typed);
          cancel();
        }}
        onReplay={() => start(text)}
        onForward={() => (text === edit.shown ? close() : start(text))}
      />
      <Progress {...state} />
      <Errors {...state} />
      <div className="mt-[0.6em] flex flex-none items-center gap-[0.5em]">
        <p className="min-w-0 flex-1 truncate text-smaller text-mut">
          {changes === "" && words.hint}
          <b className="font-mono text-gold" translate="no">
            {changes}
          </b>
        </p>
        <Button className="h-[2.2em] text-smaller" onClick={close}>
          {words.cancel}
        </Button>
        <Button
          tone="primary"
          className="h-[2.2em] text-smaller aria-disabled:opacity-50"
          aria-disabled={state.isRunning}
          data-replay-play
          onClick={() => start(text)}
        >
          {words.play} <span className="font-normal opacity-80">{keyText("Ctrl+Enter")}</span>
        </Button>
      </div>
    </ModalDialog>
  );
}

export function ReplayDialog(): ReactNode {
  const [edit] = useState(currentEdit);
  return edit && <EditDialog edit={edit} />;
}
