/** Describes a component: its full name, its purpose and its last action. */
import type { ReactNode } from "react";
import { useShallow } from "zustand/react/shallow";
import type { Inspection } from "../../worker/protocol/protocol";
import { titleText } from "../../i18n/views";
import { lastActText, reasonText } from "../../i18n/why";
import { text } from "../../i18n/text";
import { shellLineOf } from "../../shared/contracts/start-stop";
import { startStopCommandOf } from "../actions/start-stop";
import { sceneOf, useCluster } from "../store/cluster-store";
import type { Entity } from "../store/entity-mark";
import { useDictionary } from "./dictionary";
import { useEntityTerms } from "./entity-terms";
import { useInspection } from "../store/use-inspection";
import "./about.css";

interface Props {
  readonly entity: Entity;
  readonly found: Inspection;
  /** Includes the name, for use without a heading. */
  readonly named?: boolean;
}

/** The shell line that has the effect of the component's Start or Stop. */
function ShellLine({ entity }: Pick<Props, "entity">): ReactNode {
  const command = useCluster(useShallow((state) => startStopCommandOf({ scene: sceneOf(state), entity })));
  return (
    command && (
      <div className="text-[0.85em]" data-shell-line>
        {command.type === "start-component" ? text.selection.start : text.selection.stop}:{" "}
        <code className="mono select-all">{shellLineOf(command)}</code>
      </div>
    )
  );
}

export function About({ entity, found, named = false }: Props): ReactNode {
  const dictionary = useDictionary();
  const [word] = useEntityTerms(entity);
  const { state = [], last } = found.activity ?? {};
  // A Service has no activity, so show where it currently routes requests.
  const [now] = entity.kind === "service" ? found.why.reasons : state;
  return (
    <div className="about-part" data-about>
      {named && <b className="mono">{titleText(found)}</b>}
      {word && <div>{dictionary?.glossary[word].says}</div>}
      {now && <strong>{reasonText(now)}</strong>}
      {last && <div className="last-act">{lastActText(last)}</div>}
      <ShellLine entity={entity} />
    </div>
  );
}

export function AboutSelected({ entity }: Pick<Props, "entity">): ReactNode {
  const found = useInspection(entity);
  return found && <About entity={entity} found={found} named />;
}
