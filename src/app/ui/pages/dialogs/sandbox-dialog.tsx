/** Asks before a controller's code from a link or a file runs, and reports a sandbox that failed to load. */
import { useMemo, useState, type ReactNode } from "react";
import { persistenceMessages } from "../../../i18n/persistence";
import { text } from "../../../i18n/text";
import { MAX_SOURCE_BYTES } from "../../../../shared/contracts/controller";
import { attempt } from "../../core/actions/requests";
import { Button, ButtonRow, SelectButton } from "../../core/components/button";
import { ModalDialog } from "../../core/components/dialog";
import { Field } from "../../core/components/field";
import { FloatingCard } from "../../core/components/card";
import { useCluster } from "../../core/scene/cluster-store";
import { closeSandboxPrompt } from "../../core/session/code-consent";
import { controllerSources } from "./controller-sources";
import type { SandboxPrompt } from "../../core/navigation/layers";
import { play } from "../../core/playback/controls";

const dismiss = (): void => closeSandboxPrompt(false);

function retryLoad(): void {
  dismiss();
  // There is no cluster to play if joining a class or a recovery failed.
  if (useCluster.getState().status === "starting") location.reload();
  else attempt(text.starting, play());
}

const Listing = ({ children }: { readonly children: string | undefined }): ReactNode => (
  <FloatingCard as="pre" className="mono min-h-0 overflow-auto whitespace-pre-wrap p-3" tabIndex={0}>
    {children?.slice(0, MAX_SOURCE_BYTES)}
  </FloatingCard>
);

/** Shows every version of the code, starting with the newest, because consent applies to all of them. */
function Versions({ source, session }: Extract<SandboxPrompt, { source: string }>): ReactNode {
  const sources = useMemo(() => controllerSources(session, source), [session, source]);
  const [chosen, setChosen] = useState(Infinity);
  const index = Math.min(chosen, sources.length - 1);
  const { versions, version } = persistenceMessages().codeConsent;
  return (
    <>
      {sources.length > 1 && (
        <Field label={versions(sources.length)} layout="inline">
          <SelectButton value={index} onChange={({ target }) => setChosen(Number(target.value))}>
            {sources.map((code, i) => (
              <option key={code} value={i}>
                {version(i + 1, i === sources.length - 1)}
              </option>
            ))}
          </SelectButton>
        </Field>
      )}
      <Listing>{sources[index]}</Listing>
    </>
  );
}

export function SandboxDialog({ prompt }: { readonly prompt: SandboxPrompt }): ReactNode {
  const isQuestion = "source" in prompt;
  const messages = persistenceMessages()[isQuestion ? "codeConsent" : "sandboxFailed"];
  return (
    <ModalDialog
      title={messages.title}
      question={messages.text}
      onClose={dismiss}
      className="top-4 flex max-h-[calc(100dvh-2rem)] w-[560px] flex-col gap-3 p-5"
      // The dialog may open while the user types. Those keys must not reach the page's shortcuts.
      onKeyDown={(event) => event.stopPropagation()}
    >
      {isQuestion ? <Versions {...prompt} /> : <Listing>{prompt.loadError}</Listing>}
      <ButtonRow>
        <Button onClick={dismiss}>{messages.cancel}</Button>
        <Button tone="primary" onClick={isQuestion ? () => closeSandboxPrompt(true) : retryLoad}>
          {messages.confirm}
        </Button>
      </ButtonRow>
    </ModalDialog>
  );
}
