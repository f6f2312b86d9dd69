/** Shows the past time being viewed, with a button to return to the present. */
import type { ReactNode } from "react";
import { Button } from "../../core/components/button";
import { clockText, text } from "../../../i18n/text";
import { isInPast, sceneOf, useCluster } from "../../core/scene/cluster-store";
import { returnToPresent } from "../../core/playback/time-navigation";
import { OMIT_FROM_PICTURES } from "../../core/components/picture-role";

export function PastNote(): ReactNode {
  const opened = useCluster((state) => sceneOf(state)?.openedAt ?? 0);
  const time = useCluster(({ looking, pinned }) =>
    looking && isInPast({ looking, pinned }) ? Math.floor(looking.time / 1e5) * 1e5 : null,
  );
  if (time === null) return null;
  return (
    <div className="note" {...OMIT_FROM_PICTURES} data-past>
      <p className="m-0">
        <strong>{text.past.title(clockText(time - opened))}</strong>
        <small>{text.past.hint}</small>
      </p>
      <Button tone="primary" onClick={returnToPresent}>
        {text.past.now}
      </Button>
    </div>
  );
}
