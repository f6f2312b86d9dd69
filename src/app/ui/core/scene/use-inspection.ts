/** Polls the worker for an entity's details while it is inspected and time advances. */
import { useEffect, useMemo, useState } from "react";
import { rulesWriterOf, type Entity } from "../navigation/entity-mark";
import { sendToWorker } from "../session/worker-connection";
import { useExplainedProblems } from "./broken-links";
import { currentScene, useCluster } from "./cluster-store";
import { useConcealsLinks } from "./concealed-links";
import { withLinks } from "./link-reasons";
import { inspectRequest } from "./inspect-request";
import { queriedTime } from "./use-query";
import { getLayer } from "../navigation/navigation";
import { useUi } from "../settings/ui-store";
import type { Inspection, InspectTarget } from "../../../worker/protocol/protocol";
import type { LogRequest } from "../../../../scene/inspection/inspect-types";
import { pollDisplayed } from "./poll-displayed";
import { restriction } from "../session/restriction";

/** Minimum interval between refreshes. */
const REFRESH_MS = 500;

export function targetOf(entity: Entity): InspectTarget | undefined {
  switch (entity.kind) {
    case "pod":
      return { kind: "pod", uid: entity.id };
    case "host":
      return { kind: "host", host: entity.id };
    case "process": {
      const slash = entity.id.indexOf("/");
      return { kind: "process", host: entity.id.slice(0, slash), process: entity.id.slice(slash + 1) };
    }
    case "workload":
    case "service":
    case "policy":
    case "volume":
    case "object":
      return { kind: entity.kind, id: entity.id };
    case "symbol": {
      const writer = rulesWriterOf(entity);
      return writer && targetOf(writer);
    }
    case "link":
      return undefined;
  }
}

/** True while the user follows an explanation into the past, when it must not be refreshed. */
function isFollowed(time: number | undefined): boolean {
  const { explainedAt } = useUi.getState();
  return getLayer("inspector")?.tab === "why" && time !== undefined && time === explainedAt;
}

function useWithLinks(
  found: Inspection | null | undefined,
  { kind, id }: Entity,
): Inspection | null | undefined {
  const links = useExplainedProblems();
  const conceals = useConcealsLinks();
  return useMemo(() => {
    const scene = currentScene();
    if (found && conceals && restriction())
      return { ...found, why: { ...found.why, really: [], reasons: [] } };
    if (!found || !scene || (links.length === 0 && !conceals)) return found;
    return { ...found, why: withLinks(found.why, { kind, id }, links, scene, conceals) };
  }, [found, kind, id, links, conceals]);
}

/**
 * Returns undefined while loading, and null if the entity is gone. `isBrief` asks only for the stored object, and
 * `log` only for a pod's log.
 */
export function useInspection(
  entity: Entity,
  isBrief = false,
  log?: LogRequest,
): Inspection | null | undefined {
  const [last, setLast] = useState<{ readonly found: Inspection | null; readonly isBrief: boolean }>();
  const { kind, id } = entity;
  const { container, previous = false } = log ?? {};
  useEffect(() => {
    const target: InspectTarget | undefined =
      container === undefined
        ? targetOf({ kind, id } as Entity)
        : { kind: "pod", uid: id, log: { container, previous } };
    if (!target) return;
    let isCancelled = false;
    let polledAt = "";
    const poll = async (signal: AbortSignal): Promise<void> => {
      const { frame, looking } = useCluster.getState();
      const time = queriedTime();
      const now = `${frame} ${time}`;
      if (now === polledAt || isFollowed(looking?.time)) return;
      polledAt = now;
      try {
        const response = await sendToWorker(inspectRequest(target, time, isBrief), signal);
        if (!isCancelled) setLast({ found: response, isBrief });
      } catch {
        if (signal.aborted) polledAt = "";
        else setLast({ found: null, isBrief });
      }
    };
    const stop = pollDisplayed(poll, REFRESH_MS);
    return () => {
      isCancelled = true;
      stop();
    };
  }, [kind, id, isBrief, container, previous]);
  const isPartial = (last?.isBrief && !isBrief) || (last?.found?.log && !log);
  return useWithLinks(isPartial ? undefined : last?.found, entity);
}
