/**
 * Offers to recover from before the newest command that brought a controller's source. Omitting only the last command
 * would often leave code in the cluster that hangs the worker again.
 */
import type { ReactNode } from "react";
import { persistenceMessages } from "../../../i18n/persistence";
import { text } from "../../../i18n/text";
import { SOURCE_FILE } from "../../../../shared/contracts/controller";
import { attempt } from "../../core/actions/requests";
import { Button } from "../../core/components/button";
import { knownHistory } from "../../core/session/session-history";
import { recoverSession } from "../../core/session/stage";

export function ControllerRecovery(): ReactNode {
  const entries = knownHistory();
  const index = entries.findLastIndex(({ command }) => JSON.stringify(command).includes(SOURCE_FILE));
  if (index < 0) return null;
  const recover = (): void => attempt(text.silence.title, recoverSession(true, entries.slice(0, index + 1)));
  return (
    <div>
      <Button tone="primary" onClick={recover}>
        {persistenceMessages().beforeController}
      </Button>
    </div>
  );
}
