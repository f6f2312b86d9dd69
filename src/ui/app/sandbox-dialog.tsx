/** Asks before a controller's code from a link or a file runs, and reports a sandbox that failed to load. */
import { Dialog } from "radix-ui";
import { useMemo, useState, type ReactNode } from "react";
import { persistenceMessages } from "../../i18n/persistence";
import { text } from "../../i18n/text";
import { MAX_SOURCE_BYTES } from "../../shared/contracts/controller";
import { attempt } from "../actions/requests";
import { Button } from "../components/button";
import { useRestoreFocus } from "../hooks/focus";
import { useCluster } from "../store/cluster-store";
import { closeSandboxPrompt } from "../store/code-consent";
import { send } from "../store/session-transport";
import { controllerSources } from "./controller-sources";
import type { SandboxPrompt } from "../store/navigation/layers";

const dismiss = (): void => closeSandboxPrompt(false);

function retryLoad(): void {
  dismiss();
  // There is no cluster to play if joining a class or a recovery failed.
  if (useCluster.getState().status === "starting") location.reload();
  else attempt(text.starting, send({ t: "play" }));
}

const Listing = ({ children }: { readonly children: string | undefined }): ReactNode => (
  <pre className="panel mono m-0 min-h-0 overflow-auto whitespace-pre-wrap p-3" tabIndex={0}>
    {children?.slice(0, MAX_SOURCE_BYTES)}
  </pre>
);

/** Shows the newest version of the code first. Agreeing runs them all, so each can be read. */
function Versions({ source, session }: Extract<SandboxPrompt, { source: string }>): ReactNode {
  const sources = useMemo(() => controllerSources(session, source), [session, source]);
  const [chosen, setChosen] = useState(Infinity);
  const index = Math.min(chosen, sources.length - 1);
  const { versions, version } = persistenceMessages().codeConsent;
  return (
    <>
      {sources.length > 1 && (
        <label className="flex flex-wrap items-center justify-between gap-2">
          {versions(sources.length)}
          <select className="btn" value={index} onChange={({ target }) => setChosen(Number(target.value))}>
            {sources.map((code, i) => (
              <option key={code} value={i}>
                {version(i + 1, i === sources.length - 1)}
              </option>
            ))}
          </select>
        </label>
      )}
      <Listing>{sources[index]}</Listing>
    </>
  );
}

export function SandboxDialog({ prompt }: { readonly prompt: SandboxPrompt }): ReactNode {
  useRestoreFocus();
  const isQuestion = "source" in prompt;
  const messages = persistenceMessages()[isQuestion ? "codeConsent" : "sandboxFailed"];
  return (
    <Dialog.Root open onOpenChange={dismiss}>
      <Dialog.Portal>
        <Dialog.Overlay className="fixed inset-0 z-50 bg-bg/60" />
        <Dialog.Content
          className="panel fixed left-1/2 top-4 z-50 flex w-[560px] max-w-[94vw] -translate-x-1/2 flex-col gap-3 p-5"
          style={{ maxHeight: "calc(100dvh - 2rem)" }}
          // The dialog may open while the user types. Those keys must not reach the page's shortcuts.
          onKeyDown={(event) => event.stopPropagation()}
        >
          <Dialog.Title className="m-0 text-[20px] font-[560]">{messages.title}</Dialog.Title>
          <Dialog.Description className="m-0 text-mut">{messages.text}</Dialog.Description>
          {isQuestion ? <Versions {...prompt} /> : <Listing>{prompt.loadError}</Listing>}
          <div className="flex flex-wrap justify-end gap-2">
            <Button onClick={dismiss}>{messages.cancel}</Button>
            <Button tone="primary" onClick={isQuestion ? () => closeSandboxPrompt(true) : retryLoad}>
              {messages.confirm}
            </Button>
          </div>
        </Dialog.Content>
      </Dialog.Portal>
    </Dialog.Root>
  );
}
