/** The dialog in which the teacher changes a slide's moves. It stays open until they have run. */
import { closeCompletion } from "@codemirror/autocomplete";
import { closeSearchPanel } from "@codemirror/search";
import type { EditorView } from "@codemirror/view";
import { CircleAlert } from "lucide-react";
import { useEffect, useRef, useState, type ReactNode } from "react";
import { deckMessages } from "../../../i18n/deck";
import { moveMessages } from "../../../i18n/moves";
import { replayMessages } from "../../../i18n/replay";
import { keyText } from "../../../i18n/views";
import { failureText } from "../../core/actions/requests";
import { Button } from "../../core/components/button";
import { ModalDialog } from "../../core/components/dialog";
import { closeLayer } from "../../core/navigation/navigation";
import { readDraft, type DraftError } from "./draft";
import { DraftEditor } from "./draft-editor";
import { firstValue } from "./first-value";
import { changesOf, currentEdit, replay, type Edit } from "./replay";

const NO_ERRORS: readonly DraftError[] = [];
const close = (): void => closeLayer("replay");

interface Replaying {
  readonly isRunning: boolean;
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
  const start = (text: string): void => {
    if (state.isRunning) return;
    const { signal } = (running.current = new AbortController());
    setState({ ...IDLE, isRunning: true });
    void replay(edit, text, signal)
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
          className="mt-[0.5em] flex gap-[0.4em] text-[0.9em] leading-tight"
          data-replay-error={error?.line ?? ""}
        >
          <CircleAlert aria-hidden size="1.2em" className="flex-none text-bad" />
          <span className="min-w-0 wrap-anywhere whitespace-pre-line">{message}</span>
        </p>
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
      className="top-[3vh] flex h-[94vh] w-[56em] flex-col p-[0.8em] text-[length:max(14px,min(1.64vw,2.92vh))]"
      data-replay
      onClose={close}
      onEscapeKeyDown={onEscape}
      onOpenAutoFocus={(event) => event.preventDefault()}
      // A stray click must not discard what was typed.
      onInteractOutside={(event) => text !== edit.shown && event.preventDefault()}
    >
      <DraftEditor
        {...{ viewRef, selected }}
        initialText={edit.shown}
        errors={state.errors}
        onChange={(typed) => {
          setText(typed);
          cancel();
        }}
        onReplay={() => start(text)}
        onForward={() => (text === edit.shown ? close() : start(text))}
      />
      <Errors {...state} />
      <div className="mt-[0.6em] flex flex-none items-center gap-[0.5em]">
        <p className="min-w-0 flex-1 truncate text-[0.9em] text-mut">
          <span role="status">{state.isRunning && words.running}</span>
          {!state.isRunning && changes === "" && words.hint}
          {!state.isRunning && (
            <b className="font-mono text-gold" translate="no">
              {changes}
            </b>
          )}
        </p>
        <Button className="h-[2.2em] text-[0.85em]" onClick={close}>
          {words.cancel}
        </Button>
        <Button
          tone="primary"
          className="h-[2.2em] text-[0.85em] aria-disabled:opacity-50"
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
