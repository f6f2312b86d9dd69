/** The map without the control plane: the nodes with their pods and disks, and the pods that have no node. */
import { clsx } from "clsx";
import { useCallback, useMemo, useRef, type ReactNode } from "react";
import { useShallow } from "zustand/react/shallow";
import { isInSystemNamespace } from "../../../../../shared/kubernetes/system-namespace";
import { RESOURCES } from "../../../../i18n/placement";
import { text } from "../../../../i18n/text";
import type { HostView, PodView, Verdict } from "../../../../worker/protocol/protocol";
import { Loading } from "../../../core/components/loading";
import { styleVars } from "../../../core/components/style-vars";
import { symbolMark } from "../../../core/navigation/entity-mark";
import { listsOf, sceneOf, useCluster } from "../../../core/scene/cluster-store";
import { useInspection } from "../../../core/scene/use-inspection";
import { isUnschedulable, useCapacitySetting } from "../../../core/settings/capacity";
import { podHosts } from "../../../core/settings/map-details";
import { useApplyHighlight, useHighlight } from "../../selection/use-highlight";
import { isPodVisible, useVisibility } from "../../shared/pod-visibility";
import { Card } from "../../shared/kit/card";
import { gonePods, useSceneBefore } from "../../shared/kit/changes";
import { Frame } from "../../shared/kit/frame";
import { MeasuredArrows, type Measurement } from "../../shared/kit/measured-arrows";
import { useMapKeys } from "../../shared/use-map-keys";
import { useIsOnSlide } from "../../shared/on-slide";
import { commonVerdict, differencesOf, scarceResources } from "./content";
import { densitiesFor, formsAt } from "./densities";
import { PlacedNode, Rejection } from "./placed-node";
import { PlacedPods, podWidth } from "./placed-pods";
import { PlacedUsers } from "./placed-users";
import { Provider, UnboundClaims } from "./storage/provider";
import { routeStorage } from "./storage/routes";
import { spacingOf, storageWidth } from "./storage/sizes";
import { useStorage, type Storage } from "./storage/use-storage";
import { Zones } from "./zones";
import "./placement.css";
import "./storage/storage.css";

/** The pods that a list draws however little height it has. Disks and folders take some of that. */
const PLACES = { alone: 4, withStorage: 3, waiting: 2 };
/** The least width of a node: with pods only, with their lines, and with bars (em). */
const NODE_WIDTH = { pods: 11.5, lines: 12.5, bars: 15 };
const USERS_WIDTH = 32;
/** Nodes widen for long names until their row has this width, which fits beside a slide's code. */
const NAMES_WIDTH = 48;
const NODE_PADDING = 1.5;
const MAX_SCALE = 1.8;

/** The visible pods of the given nodes, and those without a node. */
function useDrawnPods(nodes: readonly string[]): readonly PodView[] {
  const visibility = useVisibility();
  return useCluster(
    useShallow((state) =>
      ["", ...nodes]
        .flatMap((id) => (listsOf(state).podsOf[id] ?? []).toSorted((a, b) => a.slot - b.slot))
        .filter((pod) => isPodVisible(pod, sceneOf(state), visibility)),
    ),
  );
}

/** The scheduler's reasons for the first unschedulable pod. */
function useVerdicts(waiting: readonly PodView[]): readonly Verdict[] {
  const unschedulable = waiting.find(isUnschedulable)?.uid;
  // No details are requested for a link.
  const inspection = useInspection({ kind: unschedulable ? "pod" : "link", id: unschedulable ?? "" });
  return (unschedulable && inspection?.why.verdicts) || [];
}

function useGonePods(): readonly PodView[] {
  const before = useSceneBefore();
  return useCluster(
    useShallow((state) => gonePods(before, sceneOf(state)).filter((pod) => !isInSystemNamespace(pod))),
  );
}

/** A lesson has the users' results in its status line. Users who have nothing to call are not drawn. */
function useHasUsers(): boolean {
  const isOnSlide = useIsOnSlide();
  return useCluster((state) => {
    const scene = sceneOf(state);
    if (!isOnSlide || !scene) return false;
    const { requestsPerSecond, okShare, failures = 0 } = scene.traffic;
    return requestsPerSecond > 0 && (okShare >= 0 || failures > 0);
  });
}

interface NodesProps {
  readonly hosts: readonly HostView[];
  readonly pods: readonly PodView[];
  readonly storage: Storage;
}

function Nodes({ hosts, pods, storage }: NodesProps): ReactNode {
  const podsOf = Map.groupBy(pods, ({ node }) => node);
  const waiting = podsOf.get("") ?? [];
  const verdicts = useVerdicts(waiting);
  const showsAll = useCapacitySetting(({ isOn }) => isOn);
  const nodes = hosts.flatMap(({ node }) => node ?? []);
  const resources = showsAll ? RESOURCES : scarceResources(nodes, waiting);
  const { disks, unbound, all } = storage;
  const hasProvider = useCluster(
    ({ config }) => disks.listed.length > 0 || (config.cloud && unbound.length > 0),
  );
  const hasStorage = hasProvider || all.length > 0;
  const [gone, hasUsers] = [useGonePods(), useHasUsers()];
  // Removed pods get a row of their own only if the step removed no others.
  const hasRow = waiting.length > 0 || gone.every(({ node }) => node === "");
  const unplaced = hasRow ? [...gone.filter(({ node }) => node === ""), ...waiting] : [];
  const ids = hosts.map(({ id }) => id);
  const common = commonVerdict(verdicts, ids);
  const places = PLACES[hasStorage ? "withStorage" : "alone"];
  const most = Math.max(0, ...ids.map((id) => podsOf.get(id)?.length ?? 0));
  const densities = densitiesFor(most, most > places || waiting.length > PLACES.waiting);
  const drawn = [...gone, ...pods];
  const nameWidth = podWidth(drawn);
  const differences = differencesOf(pods, nodes, hasStorage);
  const nodeWidth = NODE_WIDTH[resources.length > 0 ? "bars" : hasStorage ? "lines" : "pods"];
  // The parts below a single node need more width than it does.
  const leastNodes = hasStorage || unplaced.length > 0 ? 2 : 1.5;
  const rowWidth = Math.max(
    nodeWidth * Math.max(leastNodes, hosts.length),
    Math.min(NAMES_WIDTH, (nameWidth + NODE_PADDING) * hosts.length),
    storageWidth(disks, hosts, nodeWidth),
    hasUsers ? USERS_WIDTH : 0,
  );
  const route = useCallback((measurement: Measurement) => routeStorage(all, measurement), [all]);
  return (
    <Frame
      className={clsx("placement", hasUsers && "grid-rows-[auto_1fr]!")}
      forms={formsAt(densities, [
        { name: "row", w: rowWidth, maxScale: MAX_SCALE },
        { name: "upright", w: 20 },
      ])}
      style={styleVars({ "--name": `${nameWidth}em`, "--pod": `${podWidth(drawn, resources)}em` })}
      data-has-storage={hasStorage || undefined}
    >
      {hasUsers && <PlacedUsers />}
      <Zones hosts={hosts} disks={disks} nodeWidth={nodeWidth} hasUsers={hasUsers}>
        {(host) => (
          <PlacedNode
            key={host.id}
            host={host}
            places={places}
            densities={densities}
            resources={resources}
            differences={differences}
            nominee={waiting.find(({ nominatedNode }) => nominatedNode === host.id)}
            pods={podsOf.get(host.id) ?? []}
            gone={gone.filter(({ node }) => node === host.id)}
            verdict={
              common ? undefined : verdicts.find(({ node, reason }) => node === host.id && reason !== "")
            }
            storage={hasStorage ? storage : undefined}
          />
        )}
      </Zones>
      {hasProvider && !disks.listed.some(({ view }) => view.zone) && <Provider disks={disks} />}
      {unplaced.length + unbound.length > 0 && (
        <div className="placement-rest">
          {unbound.length > 0 && <UnboundClaims claims={unbound} />}
          {unplaced.length > 0 && (
            <Card surface="zone" className="placement-waiting" data-entity={symbolMark("waiting")}>
              <p>{text.stage.withoutNode}</p>
              <PlacedPods
                pods={unplaced}
                places={PLACES.waiting}
                densities={densities}
                resources={resources}
                differences={differences}
              />
              {common && <Rejection verdict={common} commonTo={hosts} />}
            </Card>
          )}
        </div>
      )}
      {all.length > 0 && <MeasuredArrows route={route} />}
    </Frame>
  );
}

/** @param isSmall the picture is in the phone's stage, which handles the keys itself */
export function Placement({ isSmall }: { readonly isSmall?: boolean }): ReactNode {
  const frame = useRef<HTMLDivElement>(null);
  const ids = useCluster(useShallow(podHosts));
  const hosts = useCluster(useShallow((state) => ids.flatMap((id) => sceneOf(state)?.hosts[id] ?? [])));
  const [pods, storage] = [useDrawnPods(ids), useStorage(ids)];
  const noFrame = useRef<HTMLDivElement>(null);
  useMapKeys(isSmall ? noFrame : frame);
  useApplyHighlight(
    frame,
    useHighlight(),
    useMemo(() => (storage ? [...pods, ...storage.all, ...storage.unbound] : []), [pods, storage]),
  );
  return (
    <div ref={frame} className="placement-frame" style={spacingOf(storage?.disks)} translate="no">
      {storage ? <Nodes hosts={hosts} pods={pods} storage={storage} /> : <Loading />}
    </div>
  );
}
