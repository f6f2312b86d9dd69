/** Shows a frozen process's backlog, and other faults that affect the component, above the diagram. */
import type { ReactNode } from "react";
import type { Backlog } from "../../../../scene/inside/fault-types";
import type { InsideView } from "../../../../scene/inside/types";
import { styleVars } from "../../core/components/style-vars";
import { NameChip } from "../../core/components/chip";
import { insideMessages } from "../../../i18n/inside";
import { Card } from "../shared/kit/card";
import "./faults.css";

function Frozen({ view, backlog }: { readonly view: InsideView; readonly backlog: Backlog }): ReactNode {
  const { process, isMachine, since, unread, kinds, revisionsBehind } = backlog;
  const words = insideMessages().faults;
  const age = (at: number): number => Math.round((view.time - at) / 1e6);
  const stale = view.isFrozen && process !== "containerd" && view.stale;
  return (
    <Card className="backlog" isFailing>
      <p>
        <b>{words.frozenFor(isMachine ? view.host : process, age(since))}</b>
        {stale && <span>{words.staleCache(age(stale.since), stale.missed)}</span>}
        {revisionsBehind > 0 && <span>{words.behind(revisionsBehind)}</span>}
      </p>
      <p>
        <span>{isMachine && unread === 0 ? words.nothingArrives : words.unread(unread)}</span>
        <i aria-hidden style={styleVars({ "--count": unread })} />
        {kinds.map(({ label, count }) => (
          <NameChip as="small" key={label}>
            {count} × {label}
          </NameChip>
        ))}
      </p>
    </Card>
  );
}

export function Faults({ view }: { readonly view: InsideView }): ReactNode {
  const { felt } = insideMessages().faults;
  return (
    <>
      {view.backlog && <Frozen view={view} backlog={view.backlog} />}
      {view.faults.map((fault) => (
        <p key={fault} className="felt">
          <b>{felt[fault].sentence}</b> {felt[fault].more}
        </p>
      ))}
    </>
  );
}
