/** Previews a figure of the current view, and copies its `<iframe>`. */
import { useCallback, useEffect, useRef, useState, type ReactNode } from "react";
import { embedMessages } from "../../../i18n/embed";
import { persistenceMessages } from "../../../i18n/persistence";
import { text } from "../../../i18n/text";
import { useLanguage } from "../../core/actions/language";
import { attempt } from "../../core/actions/requests";
import { HostedPageField } from "../../core/components/hosted-page-field";
import {
  hostedPage,
  hostedPageEntered,
  needsHostedPage,
  thisPage,
  useHostedAddress,
} from "../../core/settings/hosted-page";
import { Button } from "../../core/components/button";
import { copyText } from "../../core/components/copy-text";
import { ModalDialog } from "../../core/components/dialog";
import { Field, Input, TextArea } from "../../core/components/field";
import {
  figureOfView,
  MAX_FIGURE_WORKERS,
  writeFigureAddress,
  type Figure,
} from "../../core/navigation/figure-address";
import { fragmentOf } from "../../core/persistence/link";
import { findSensitiveContent, type SensitiveContent } from "../../core/persistence/sensitive-content";
import { MASTER_COUNTS } from "../../core/navigation/build-address";
import { currentLists, DEFAULT_CONFIG, useCluster } from "../../core/scene/cluster-store";
import { closeLayer, getLayer, useNavigation } from "../../core/navigation/navigation";
import { sendToWorker } from "../../core/session/worker-connection";
import { ButtonFields } from "./button-fields";
import { buttonProblem, existsInNewCluster, forNewCluster, iframeHtml, sessionProblem } from "./embed-code";
import { FigureFields, LOOP_CHOICES } from "./figure-fields";
import { loadInFrame } from "../../core/navigation/page-source";

/** Each address boots a cluster, so the preview waits for a pause in typing. */
const PREVIEW_DELAY_MS = 600;
const FIRST_MOVE = "delete a pod of web";

/** The page's view, on a new cluster of the page's size. */
function initialFigure(): Figure {
  const { masters, workers, seed, cloud, controlPlane } = useCluster.getState().config;
  const inside = getLayer("inside")?.place;
  const shown: Figure = inside
    ? { inside }
    : figureOfView({ ...useNavigation.getState().diagram, root: null });
  return {
    ...shown,
    loops: shown.loops ?? LOOP_CHOICES.deployment,
    masters: MASTER_COUNTS.includes(masters) ? masters : 1,
    workers: Math.max(controlPlane === "shared" ? 0 : 1, Math.min(workers, MAX_FIGURE_WORKERS)),
    seed: seed === DEFAULT_CONFIG.seed ? undefined : seed,
    cloud: cloud === DEFAULT_CONFIG.cloud ? undefined : cloud,
    controlPlane,
    // The labels of the buttons are in this language.
    lang: useLanguage.getState().language,
    buttons: [{ label: embedMessages().commonButtons[FIRST_MOVE], move: FIRST_MOVE }],
  };
}

interface LinkedSession {
  readonly fragment: string;
  readonly workers: number;
  readonly sensitive: readonly SensitiveContent[];
}

async function linkSession(): Promise<LinkedSession> {
  const at = useCluster.getState().looking?.time;
  const saved = await sendToWorker({ t: "save", brief: true });
  const fragment = await fragmentOf(saved, { at, selected: null, camera: null });
  return { fragment, workers: currentLists().workers.length, sensitive: findSensitiveContent(saved) };
}

function Preview({ address }: { readonly address: string }): ReactNode {
  const [shown, setShown] = useState(address);
  useEffect(() => {
    const timer = setTimeout(() => setShown(address), PREVIEW_DELAY_MS);
    return () => clearTimeout(timer);
  }, [address]);
  const load = useCallback(
    (frame: HTMLIFrameElement | null) => {
      if (frame) loadInFrame(frame, shown);
    },
    [shown],
  );
  // A new element adds no entry to the browser's history, and also reloads if only the fragment changed.
  // oxlint-disable-next-line react/iframe-missing-sandbox -- the page's own code, which needs its origin
  return <iframe key={shown} ref={load} title={embedMessages().preview} data-embed-preview />;
}

interface CodeProps {
  /** Undefined while the form is incomplete, which `placeholder` explains. */
  readonly html: string | undefined;
  readonly placeholder: string;
}

function Code({ html, placeholder }: CodeProps): ReactNode {
  const words = embedMessages();
  const field = useRef<HTMLTextAreaElement>(null);
  const [result, setResult] = useState<{ readonly html: string; readonly isCopied: boolean }>();
  const isCopied = result?.html === html ? result?.isCopied : undefined;
  const copy = (): void => {
    if (html === undefined) return;
    field.current?.focus();
    field.current?.select();
    copyText(html).then(
      () => setResult({ html, isCopied: true }),
      () => setResult({ html, isCopied: false }),
    );
  };
  return (
    <div className="grid grid-cols-1 content-start gap-2.5">
      <Field label={words.code} error={isCopied === false ? words.denied : undefined}>
        <TextArea
          className="break-all"
          ref={field}
          readOnly
          rows={3}
          value={html ?? ""}
          placeholder={placeholder}
        />
      </Field>
      <div className="flex flex-wrap items-center gap-2.5">
        <a
          className="mr-auto underline"
          href={`?article&lang=${document.documentElement.lang}`}
          target="_blank"
          rel="noopener"
        >
          {words.article}
        </a>
        <span role="status">{isCopied && persistenceMessages().copied}</span>
        <Button tone="primary" disabled={html === undefined} onClick={copy}>
          {words.toClipboard}
        </Button>
      </div>
    </div>
  );
}

const HostField = (): ReactNode => (
  <div className="grid grid-cols-1 content-start gap-2.5 rounded-md bg-acting p-2.5 text-sm">
    <p>{embedMessages().needsHost}</p>
    <HostedPageField initial={hostedPage()} onEnter={hostedPageEntered} />
  </div>
);

export function EmbedDialog(): ReactNode {
  const words = embedMessages();
  const [chosen, setChosen] = useState(initialFigure);
  const [session, setSession] = useState<LinkedSession>();
  const [title, setTitle] = useState(words.defaultTitle);
  const host = useHostedAddress();
  const change = (changed: Figure): void => setChosen({ ...chosen, ...changed });
  const figure = session ? chosen : forNewCluster(chosen);
  const place = getLayer("inside")?.place;
  const { buttons = [] } = figure;
  const valid = buttons.filter((button) => buttonProblem(button) === undefined);
  const { loops, parts, newParts }: Figure = figure.view?.view === "loops" ? figure : {};
  const query = writeFigureAddress({
    ...figure,
    loops,
    parts,
    newParts,
    buttons: valid,
    session: session?.fragment,
  });
  const here = thisPage();
  const needsHost = needsHostedPage();
  const page = needsHost ? host : here;
  const problem = session && sessionProblem((page ?? here) + query, session.workers);
  const isComplete = page !== undefined && valid.length === buttons.length && !problem;
  const chooseSession = (isOn: boolean): void => {
    // The session's workload may involve other loops.
    change({ loops: useNavigation.getState().diagram.loops ?? (isOn ? undefined : LOOP_CHOICES.deployment) });
    if (isOn) attempt(text.top.embed, linkSession().then(setSession));
    else setSession(undefined);
  };
  return (
    <ModalDialog
      title={words.title}
      onClose={() => closeLayer("embed")}
      className="[&_:is(select,input,textarea)]:w-full top-[3vh] grid max-h-[94vh] w-[1120px] gap-3 p-5"
    >
      <div className="grid grid-cols-1 gap-5 min-[900px]:grid-cols-[370px_minmax(0,1fr)]">
        <div className="grid grid-cols-1 content-start gap-2.5">
          <FigureFields
            figure={figure}
            place={place && (session || existsInNewCluster(place, figure)) ? place : undefined}
            hasSession={session !== undefined}
            onChange={change}
            onSession={chooseSession}
          />
          {problem && (
            <p className="font-semibold text-bad" role="alert">
              {problem === "workers" ? words.tooManyWorkers(MAX_FIGURE_WORKERS) : words.tooLong}
            </p>
          )}
          {session && session.sensitive.length > 0 && (
            <p className="font-semibold text-bad" role="alert">
              {session.sensitive.map((what) => persistenceMessages().inside[what]).join(" ")} {words.readable}
            </p>
          )}
          <ButtonFields buttons={buttons} onChange={(changed) => change({ buttons: changed })} />
          <Field label={words.frameTitle}>
            <Input value={title} onChange={({ target }) => setTitle(target.value)} />
          </Field>
          {needsHost && <HostField />}
        </div>
        <div className="grid grid-cols-1 content-start gap-2.5 *:first:h-105 *:first:w-full *:first:rounded-lg">
          <Preview address={here + query} />
          <Code
            html={isComplete ? iframeHtml(page + query, title.trim() || words.defaultTitle) : undefined}
            placeholder={needsHost && host === undefined ? words.hostFirst : words.fixFirst}
          />
        </div>
      </div>
    </ModalDialog>
  );
}
