/** Shows the progress of a dump import, or asks whether ambiguous input is a cluster or manifests. */
import type { ReactNode } from "react";
import { Button, ButtonRow } from "../components/button";
import { PromptCard } from "../components/card";
import { twinMessages } from "../../../i18n/twin";
import { useDumpImport } from "../session/dumps";

export function DumpImportProgress(): ReactNode {
  const reading = useDumpImport((state) => state.reading);
  if (!reading) return null;
  const { name, done, of, needsConfirmation, confirm, stop } = reading;
  const words = twinMessages();
  return (
    <PromptCard as="section" role="status">
      <b>{needsConfirmation ? words.doubt(name) : words.reading(name)}</b>
      {!needsConfirmation && (
        <progress className="w-full" max={of} value={done} aria-label={words.reading(name)} />
      )}
      <small className="text-mut">{words.stays}</small>
      <ButtonRow>
        {needsConfirmation ? (
          <>
            <Button onClick={() => confirm(false)}>{words.asManifests}</Button>
            <Button tone="primary" onClick={() => confirm(true)}>
              {words.asCluster}
            </Button>
          </>
        ) : (
          <Button onClick={stop}>{words.stop}</Button>
        )}
      </ButtonRow>
    </PromptCard>
  );
}
