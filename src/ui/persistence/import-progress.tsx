/** Shows the progress of a dump import, or asks whether ambiguous input is a cluster or manifests. */
import type { ReactNode } from "react";
import { Button } from "../components/button";
import { twinMessages } from "../../i18n/twin";
import { useDumpImport } from "../store/dumps";

export function DumpImportProgress(): ReactNode {
  const reading = useDumpImport((state) => state.reading);
  if (!reading) return null;
  const { name, done, of, asks, answer, stop } = reading;
  const words = twinMessages();
  return (
    <section
      className="panel fixed left-1/2 top-14 z-50 grid w-[380px] max-w-[94vw] -translate-x-1/2 gap-3 p-4"
      role="status"
      data-reading
    >
      <b>{asks ? words.doubt(name) : words.reading(name)}</b>
      {!asks && <progress className="w-full" max={of} value={done} aria-label={words.reading(name)} />}
      <small className="text-mut">{words.stays}</small>
      <div className="flex justify-end gap-2">
        {asks ? (
          <>
            <Button onClick={() => answer(false)}>{words.asManifests}</Button>
            <Button tone="primary" onClick={() => answer(true)}>
              {words.asCluster}
            </Button>
          </>
        ) : (
          <Button onClick={stop}>{words.stop}</Button>
        )}
      </div>
    </section>
  );
}
