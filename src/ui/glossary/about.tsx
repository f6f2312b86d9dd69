/** Describes a component: its full name, its purpose and its last action. */
import type { ReactNode } from "react";
import type { Inspection } from "../../worker/protocol/protocol";
import { titleText } from "../../i18n/views";
import { lastActText, reasonText } from "../../i18n/why";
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
    </div>
  );
}

export function AboutSelected({ entity }: Pick<Props, "entity">): ReactNode {
  const found = useInspection(entity);
  return found && <About entity={entity} found={found} named />;
}
