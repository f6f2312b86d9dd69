/** Dialog to save or share this session, and to manage the sessions saved in this browser. */
import { Download, FileText, Image, Trash2 } from "lucide-react";
import { useEffect, useLayoutEffect, useRef, useState } from "react";
import type { ReactNode } from "react";
import { attempt } from "../actions/requests";
import { DUMP_COMMAND } from "../../../../shared/contracts/twin";
import { Button } from "../components/button";
import { ModalDialog } from "../components/dialog";
import { Field, Input } from "../components/field";
import { download, fileName } from "../components/download";
import { copyText } from "../components/copy-text";
import { persistenceMessages } from "../../../i18n/persistence";
import { text } from "../../../i18n/text";
import { twinMessages } from "../../../i18n/twin";
import { closeLayer } from "../navigation/navigation";
import { sessionLinks } from "../settings/hosted-page";
import { followsClass } from "../session/classes";
import { useCluster } from "../scene/cluster-store";
import { toggleRecordingPlayback } from "../playback/time-navigation";
import { sendToWorker } from "../session/worker-connection";
import { claimClock } from "../playback/clock";
import { openFiles } from "./files";
import { findSensitiveContent, type SensitiveContent } from "./sensitive-content";
import {
  autosaveNow,
  savedSessionSummary,
  openSavedSession,
  refreshSavedSessions,
  rename,
  discardSavedSessions,
  discardUnnamedSessions,
  useAutosave,
} from "./autosave";
import { MAX_LINK_LENGTH } from "./packed";
import { finishFlight } from "../scene/flight";
import { screenshotOfStage } from "./screenshot";
import { currentSessionLink, transcript } from "./share";
import type { StoredSessionInfo } from "./storage";

const close = (): void => closeLayer("share");

export function SensitiveWarning({ inside }: { readonly inside: readonly SensitiveContent[] }): ReactNode {
  if (inside.length === 0) return null;
  return (
    <p className="m-0 font-semibold text-bad" role="alert">
      {inside.map((what) => persistenceMessages().inside[what]).join(" ")} {persistenceMessages().readable}
    </p>
  );
}

/**
 * Pauses playback and ends a flight, because the dialog shares the instant at which it opened.
 * @returns a function that resumes
 */
export function pausePlayback(): (() => void) | undefined {
  finishFlight();
  if (followsClass()) return undefined;
  if (!useCluster.getState().looking?.playing) return claimClock({ playing: false });
  toggleRecordingPlayback();
  return toggleRecordingPlayback;
}

interface ShareData {
  readonly link: string;
  readonly saved: string;
  readonly inside: readonly SensitiveContent[];
}

/** Captures the session when the dialog opens. */
export function useShareData(): ShareData | undefined {
  const [shared, setShared] = useState<ShareData>();
  const session = useCluster((state) => (state.status === "running" ? state.session : undefined));
  useEffect(() => {
    if (session === undefined) return;
    attempt(
      persistenceMessages().link,
      Promise.all([currentSessionLink(), sendToWorker({ t: "save" })]).then(([link, saved]) =>
        setShared({ link, saved, inside: findSensitiveContent(saved) }),
      ),
    );
  }, [session]);
  return shared;
}

interface LinkProps {
  readonly label: string;
  readonly link: string;
  readonly warning?: string;
}

function LinkRow({ label, link, warning }: LinkProps): ReactNode {
  const field = useRef<HTMLInputElement>(null);
  const [copied, setCopied] = useState(false);
  const copy = async (): Promise<void> => {
    field.current?.select();
    await copyText(link);
    setCopied(true);
  };
  return (
    <div className="flex items-start gap-2">
      <Field
        label={label}
        layout="stacked"
        className="flex-1"
        hint={warning && <span className="text-gold">{warning}</span>}
      >
        <Input ref={field} readOnly value={link} data-link />
      </Field>
      <Button
        tone="primary"
        className="mt-[calc(1lh+6px)]"
        aria-description={label}
        onClick={() => attempt(persistenceMessages().copy, copy())}
      >
        {copied ? persistenceMessages().copied : persistenceMessages().copy}
      </Button>
    </div>
  );
}

function Links({ link }: { readonly link: string }): ReactNode {
  const words = persistenceMessages();
  const { forOthers, forThisComputer } = sessionLinks(link);
  const { onlyHere, sendFile, needsHost, ownLink } = text.keep;
  const first = forOthers ?? forThisComputer;
  if (first === undefined) return <p className="m-0">{`${needsHost} ${sendFile}`}</p>;
  if (first.length > MAX_LINK_LENGTH) return <p className="m-0">{words.tooLong}</p>;
  if (forOthers === undefined)
    return <LinkRow label={words.link} link={first} warning={`${onlyHere} ${sendFile}`} />;
  return (
    <>
      <LinkRow label={words.link} link={forOthers} />
      {forThisComputer && <LinkRow label={ownLink} link={forThisComputer} warning={onlyHere} />}
    </>
  );
}

/** Names a file after the session, or else the date. `sv-SE` gives YYYY-MM-DD, which sorts chronologically. */
const fileOf = (name: string, ending: string): string =>
  fileName(`kubarium ${name || new Date().toLocaleDateString("sv-SE")}`, ending);

function ThisSession(): ReactNode {
  const shared = useShareData();
  const name = useAutosave(({ own, all }) => all.find(({ id }) => id === own?.kept.id)?.name ?? "");
  const savePicture = async (): Promise<void> => {
    const picture = screenshotOfStage();
    close();
    download(fileOf(name, "png"), await picture);
  };
  // Download exactly the text that the warning was computed from.
  return (
    <section className="grid gap-3">
      {shared && <SensitiveWarning inside={shared.inside} />}
      {shared && <Links link={shared.link} />}
      <div className="flex flex-wrap gap-2">
        <Button disabled={!shared} onClick={() => shared && download(fileOf(name, "json"), shared.saved)}>
          <Download size={14} aria-hidden /> {persistenceMessages().file}
        </Button>
        <Button onClick={() => attempt(persistenceMessages().picture, savePicture())}>
          <Image size={14} aria-hidden /> {persistenceMessages().picture}
        </Button>
        <Button onClick={() => download(fileOf(name, "txt"), transcript())}>
          <FileText size={14} aria-hidden /> {persistenceMessages().transcript}
        </Button>
      </div>
    </section>
  );
}

function Row({ kept, own }: { readonly kept: StoredSessionInfo; readonly own: boolean }): ReactNode {
  const { name, saved } = kept;
  const when = new Date(saved).toLocaleString(document.documentElement.lang, {
    dateStyle: "medium",
    timeStyle: "short",
  });
  const displayName = name || when;
  return (
    <li className="flex items-center gap-2" data-kept={kept.id}>
      <div className="min-w-0 flex-1">
        <Input
          className="w-full"
          aria-label={persistenceMessages().nameOf(displayName)}
          placeholder={persistenceMessages().unnamed}
          defaultValue={name}
          maxLength={100}
          onBlur={({ target }) => target.value.trim() !== name && void rename(kept, target.value)}
          onKeyDown={({ key, currentTarget }) => key === "Enter" && currentTarget.blur()}
        />
        <small className="text-mut">
          {when} · {savedSessionSummary(kept)}
        </small>
      </div>
      {own ? (
        <span className="text-dim">{persistenceMessages().here}</span>
      ) : (
        <>
          <Button
            onClick={() => {
              close();
              openSavedSession(kept);
            }}
          >
            {persistenceMessages().open}
          </Button>
          <Button
            tone="plain"
            icon
            label={persistenceMessages().deleteOf(displayName)}
            onClick={() => void discardSavedSessions([kept])}
          >
            <Trash2 size={14} />
          </Button>
        </>
      )}
    </li>
  );
}

function DeleteUnnamed(): ReactNode {
  const words = persistenceMessages().deleteUnnamed;
  const [isAsking, setAsking] = useState(false);
  const confirm = (): void => {
    setAsking(false);
    void discardUnnamedSessions();
  };
  return (
    <p className="mb-0 mt-2 flex flex-wrap items-center gap-2">
      <Button onClick={() => setAsking(!isAsking)}>{isAsking ? words.cancel : words.label}</Button>
      {isAsking && (
        <>
          <Button onClick={confirm}>{words.confirm}</Button>
          <span role="alert">{words.question}</span>
        </>
      )}
    </p>
  );
}

/** Thousands of rows would take seconds to draw. */
const ROWS_PER_STEP = 50;

function Sessions(): ReactNode {
  const { all, own } = useAutosave();
  const [count, setCount] = useState(ROWS_PER_STEP);
  const shown = all.filter(({ name }, i) => i < count || name !== "");
  const ownId = useCluster(({ session }) => (own?.session === session ? own.kept.id : undefined));
  const chooser = useRef<HTMLInputElement>(null);
  const choose = (folder: boolean): void => {
    if (chooser.current === null) return;
    chooser.current.webkitdirectory = folder;
    chooser.current.click();
  };
  return (
    <section aria-label={persistenceMessages().sessions}>
      <h3 className="mb-2 font-semibold">{persistenceMessages().sessions}</h3>
      {all.length === 0 && <p className="m-0 text-mut">{persistenceMessages().none}</p>}
      <ul className="-m-1 grid max-h-72 list-none gap-2 overflow-auto p-1">
        {shown.map((kept) => (
          <Row key={kept.id} kept={kept} own={kept.id === ownId && kept.name === ""} />
        ))}
        {shown.length < all.length && (
          <li>
            <Button onClick={() => setCount(count + ROWS_PER_STEP)}>{persistenceMessages().showOlder}</Button>
          </li>
        )}
      </ul>
      {all.filter(({ id, name }) => name === "" && id !== ownId).length > 1 && <DeleteUnnamed />}
      <p className="mb-0 mt-3 flex flex-wrap items-center gap-2">
        <Button onClick={() => choose(false)}>{persistenceMessages().openFile}</Button>
        <Button onClick={() => choose(true)}>{persistenceMessages().openFolder}</Button>
        <small className="text-mut">{persistenceMessages().drop}</small>
        <input
          ref={chooser}
          type="file"
          multiple
          className="sr-only"
          tabIndex={-1}
          aria-hidden
          onChange={({ target }) => {
            close();
            openFiles(target.files ?? []);
          }}
        />
      </p>
    </section>
  );
}

/** Explains how to dump a real cluster for import. */
function ImportClusterHelp(): ReactNode {
  const words = twinMessages();
  return (
    <section aria-label={words.own} className="min-w-0">
      <h3 className="mb-2 font-semibold">{words.own}</h3>
      <p className="m-0 text-mut">{words.how}</p>
      <p className="mb-0 mt-2 flex items-center gap-2">
        <code className="mono min-w-0 flex-1 text-xs wrap-anywhere">{DUMP_COMMAND}</code>
        <Button onClick={() => attempt(words.copy, copyText(DUMP_COMMAND))}>{words.copy}</Button>
      </p>
    </section>
  );
}

export function ShareDialog(): ReactNode {
  useLayoutEffect(pausePlayback, []);
  useEffect(() => void autosaveNow().then(refreshSavedSessions), []);
  return (
    <ModalDialog
      title={text.keep.title}
      onClose={close}
      className="top-[8vh] grid max-h-[84vh] w-[600px] gap-5 p-5"
    >
      <ThisSession />
      <Sessions />
      <ImportClusterHelp />
    </ModalDialog>
  );
}
