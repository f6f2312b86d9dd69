/** Describes an entity: its full name, its purpose, its state and its last action. */
import { useEffect, useState, type ReactNode } from "react";
import { useShallow } from "zustand/react/shallow";
import type { Inspection } from "../../../worker/protocol/protocol";
import { lastActText } from "../../../i18n/why";
import { text } from "../../../i18n/text";
import { shellLineOf } from "../../../../shared/contracts/start-stop";
import { startStopCommandOf, stopAction } from "../actions/start-stop";
import { isUsingKeyboard } from "../hooks/focus";
import { sceneOf, useCluster } from "../scene/cluster-store";
import type { Entity } from "../navigation/entity-mark";
import { useDictionary } from "./dictionary";
import { describeEntity } from "./description";
import { GlossaryTermButton } from "./glossary-term";
import { termOfStatus } from "./status-terms";
import type { Description } from "./symbol-description";
import { useUi } from "../settings/ui-store";
import { useInspection } from "../scene/use-inspection";
import "./about.css";

interface Props {
  readonly entity: Entity;
  readonly found: Inspection | null | undefined;
  /** The short form of the selection: with the name, and without the last action and the command. */
  readonly named?: boolean;
}

function useDescription(entity: Entity, found: Props["found"]): Description | undefined {
  const glossary = useDictionary()?.glossary;
  const truth = useUi((state) => state.truth);
  // Scene tables mutate in place, so compare the resulting text.
  const [title, definition = "", ...state] = useCluster(
    useShallow((cluster) => {
      const scene = sceneOf(cluster);
      if (!scene) return [];
      const one = describeEntity(entity, {
        scene,
        config: cluster.config,
        found: found ?? undefined,
        glossary,
        truth,
      });
      return [one.title, one.definition, ...one.state];
    }),
  );
  return title === undefined ? undefined : { title, definition, state };
}

export function EntityTitle({ entity }: Pick<Props, "entity">): ReactNode {
  return useDescription(entity, undefined)?.title;
}

/** Links a pod's status to its definition. Running is the normal case, and stays plain text. */
function StateText({ entity, state }: Pick<Props, "entity"> & { readonly state: string }): ReactNode {
  const glossary = useDictionary()?.glossary;
  const status = useCluster((cluster) => sceneOf(cluster)?.pods[entity.id]?.status ?? "");
  const word = termOfStatus(status);
  const at = state.indexOf(status);
  if (!glossary || word === undefined || word === "running" || at < 0) return state;
  return (
    <>
      {state.slice(0, at)}
      <GlossaryTermButton glossary={glossary} word={word}>
        {status}
      </GlossaryTermButton>
      {state.slice(at + status.length)}
    </>
  );
}

export function About({ entity, found, named = false }: Props): ReactNode {
  const description = useDescription(entity, found);
  // The shell line that has the effect of the component's Start or Stop.
  const command = useCluster(useShallow((state) => startStopCommandOf({ scene: sceneOf(state), entity })));
  const refusal = useCluster((state) => stopAction.disabledReason?.({ scene: sceneOf(state), entity }));
  if (!description) return null;
  const { title, definition, state } = description;
  const last = !named && found?.activity?.last && lastActText(found.activity.last);
  return (
    <div className="about-part" data-about>
      {named && (
        <b translate="no" className="mono">
          {title}
        </b>
      )}
      <div data-definition>{definition}</div>
      <strong data-current-state>
        <StateText entity={entity} state={state.join(" ")} />
      </strong>
      {last && <div className="last-act">{last}</div>}
      {command && refusal && <div>{refusal}</div>}
      {command && !refusal && !named && (
        <div className="text-smaller" data-shell-line>
          {command.type === "start-component" ? text.selection.start : text.selection.stop}:{" "}
          <code className="mono select-all">{shellLineOf(command)}</code>
        </div>
      )}
    </div>
  );
}

/** Screen readers announce only changes of a live region that they already know. */
const ANNOUNCEMENT_DELAY_MS = 500;

/** Announces the description once, since its state can change every second. */
function Announcement({ entity, found }: Props): ReactNode {
  const description = useDescription(entity, found);
  const [isDue, setIsDue] = useState(false);
  const [spoken, setSpoken] = useState<string>();
  useEffect(() => {
    const timer = setTimeout(() => setIsDue(true), ANNOUNCEMENT_DELAY_MS);
    return () => clearTimeout(timer);
  }, []);
  if (isDue && description && spoken === undefined)
    setSpoken([`${description.title}.`, description.definition, ...description.state].join(" "));
  return (
    <div className="sr-only" aria-live="polite" data-announcement>
      {spoken}
    </div>
  );
}

export function AboutSelected({ entity }: Pick<Props, "entity">): ReactNode {
  const found = useInspection(entity);
  const [isAnnounced] = useState(isUsingKeyboard);
  return (
    <>
      <About entity={entity} found={found} named />
      {isAnnounced && <Announcement entity={entity} found={found} />}
    </>
  );
}
