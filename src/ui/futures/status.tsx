import type { ReactNode } from "react";
import { futureWords } from "../i18n/futures";
import { useFutures } from "../store/futures";

/** Counts the runs while they are lived, and then gives the result. A screen reader is told of no count between. */
export function Status({ result }: { readonly result: string }): ReactNode {
  const { busy, done, wanted } = useFutures();
  const words = futureWords();
  return (
    <>
      <span role="status" className={busy ? "sr-only" : undefined}>
        {busy ? words.waiting : result}
      </span>
      {busy && wanted > 0 && <span className="tabular-nums">{words.living(done, wanted)}</span>}
    </>
  );
}
