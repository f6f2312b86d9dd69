import type { ReactNode } from "react";
import { scenarioMessages } from "../../../i18n/scenarios";
import { useScenarios } from "../../core/session/scenarios";

/** Shows progress while scenarios run, then the result. Intermediate counts are not announced to screen readers. */
export function Status({ result }: { readonly result: string }): ReactNode {
  const { busy, done, wanted } = useScenarios();
  const words = scenarioMessages();
  return (
    <>
      <span role="status" className={busy ? "sr-only" : undefined}>
        {busy ? words.waiting : result}
      </span>
      {busy && wanted > 0 && <span className="tabular-nums">{words.progress(done, wanted)}</span>}
    </>
  );
}
