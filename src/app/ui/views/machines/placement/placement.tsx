/** The map without the control plane: the nodes with their pods, and the pods that have no node. */
import { useRef, type ReactNode } from "react";
import { useShallow } from "zustand/react/shallow";
import { groupBy } from "../../../../../shared/data/group-by";
import { isInSystemNamespace } from "../../../../../shared/kubernetes/system-namespace";
import { RESOURCES } from "../../../../i18n/placement";
import { text } from "../../../../i18n/text";
import type { PodView } from "../../../../worker/protocol/protocol";
import { styleVars } from "../../../core/components/style-vars";
import { symbolMark } from "../../../core/navigation/entity-mark";
import { listsOf, sceneOf, useCluster } from "../../../core/scene/cluster-store";
import { useInspection } from "../../../core/scene/use-inspection";
import { isUnschedulable, useCapacitySetting } from "../../../core/settings/capacity";
import { podHosts, useMapDetails } from "../../../core/settings/map-details";
import { useApplyHighlight, useHighlight } from "../../selection/use-highlight";
import { isPodVisible, useVisibility } from "../../shared/pod-visibility";
import { Card } from "../../shared/kit/card";
import { gonePods, useSceneBefore } from "../../shared/kit/changes";
import { Frame } from "../../shared/kit/frame";
import { useMapKeys } from "../use-map-keys";
import { scarceResources } from "./content";
import { PlacedNode } from "./placed-node";
import { PlacedPods } from "./placed-pods";
import "./placement.css";

const MAX_WAITING = 2;
/** The least width of a node, without and with bars (em). */
const NODE_WIDTH = { pods: 11.5, bars: 15 };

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

export function Placement(): ReactNode {
  const frame = useRef<HTMLDivElement>(null);
  const hosts = useCluster(
    useShallow((state) => podHosts(state).flatMap((id) => sceneOf(state)?.hosts[id] ?? [])),
  );
  const pods = useDrawnPods(hosts.map(({ id }) => id));
  const podsOf = groupBy(pods, ({ node }) => node);
  const waiting = podsOf.get("") ?? [];
  const unschedulable = waiting.find(isUnschedulable)?.uid;
  // No details are requested for a link.
  const inspection = useInspection({ kind: unschedulable ? "pod" : "link", id: unschedulable ?? "" });
  const verdicts = (unschedulable && inspection?.why.verdicts) || [];
  const showsAll = useCapacitySetting(({ isOn }) => isOn);
  const nodes = hosts.flatMap(({ node }) => node ?? []);
  const resources = showsAll ? RESOURCES : scarceResources(nodes, waiting);
  const showsZones = useMapDetails(({ zones }) => zones);
  const before = useSceneBefore();
  const gone = useCluster(
    useShallow((state) => gonePods(before, sceneOf(state)).filter((pod) => !isInSystemNamespace(pod))),
  );
  const unplaced = [...gone.filter(({ node }) => node === ""), ...waiting];
  const width = NODE_WIDTH[resources.length > 0 ? "bars" : "pods"] * Math.max(2, hosts.length);
  useMapKeys(frame);
  useApplyHighlight(frame, useHighlight(), pods);
  return (
    <div ref={frame} className="placement-frame" translate="no">
      <Frame
        className="placement"
        forms={[
          { name: "row", w: width },
          { name: "upright", w: 20 },
        ]}
      >
        <div className="placement-zones">
          {[...groupBy(hosts, ({ zone }) => (showsZones ? zone : ""))].map(([zone, members]) => (
            <div key={zone} className="placement-zone" style={styleVars({ "--nodes": members.length })}>
              {zone && <b>{text.stage.zone(zone)}</b>}
              {members.map((host) => (
                <PlacedNode
                  key={host.id}
                  {...{ host, resources }}
                  pods={podsOf.get(host.id) ?? []}
                  gone={gone.filter(({ node }) => node === host.id)}
                  verdict={verdicts.find(({ node, reason }) => node === host.id && reason !== "")}
                />
              ))}
            </div>
          ))}
        </div>
        {unplaced.length > 0 && (
          <Card surface="zone" className="placement-waiting" data-entity={symbolMark("waiting")}>
            <p>{text.stage.withoutNode}</p>
            <PlacedPods pods={unplaced} max={MAX_WAITING} resources={resources} />
          </Card>
        )}
      </Frame>
    </div>
  );
}
