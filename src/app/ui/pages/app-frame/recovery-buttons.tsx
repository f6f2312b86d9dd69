/** Recovery options for a crashed or unresponsive simulation. Each replaces the worker. */
import type { ReactNode } from "react";
import { attempt } from "../../core/actions/requests";
import { Button } from "../../core/components/button";
import { DEFAULT_CONFIG } from "../../core/scene/cluster-store";
import { knownHistory } from "../../core/session/session-history";
import { recoverSession, startSession } from "../../core/session/stage";

export function RecoveryButtons(props: {
  readonly words: {
    readonly title: string;
    readonly before: string;
    readonly again: string;
    readonly fresh: string;
  };
}): ReactNode {
  const { title, before, again, fresh } = props.words;
  const go = (work: Promise<void>): void => attempt(title, work);
  return (
    <div className="flex flex-wrap gap-2">
      {knownHistory().length > 0 && (
        <Button tone="primary" onClick={() => go(recoverSession(true))}>
          {before}
        </Button>
      )}
      <Button onClick={() => go(recoverSession(false))}>{again}</Button>
      <Button onClick={() => go(startSession(DEFAULT_CONFIG))}>{fresh}</Button>
    </div>
  );
}
