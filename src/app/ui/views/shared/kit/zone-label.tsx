import type { CSSProperties, ReactNode } from "react";
import { text } from "../../../../i18n/text";
import { sceneOf, useCluster } from "../../../core/scene/cluster-store";
import { useMapDetails } from "../../../core/settings/map-details";
import { useSelected, useTruth } from "../use-scene";

/** Names a machine's zone while it is selected, while any zone is down, and when a lesson asks for it. */
export function ZoneLabel({
  host,
  style,
}: {
  readonly host: string;
  readonly style?: CSSProperties;
}): ReactNode {
  const zone = useCluster((state) => sceneOf(state)?.hosts[host]?.zone);
  const isRequested = useMapDetails((state) => state.zones);
  const isSelected = useSelected("host", host);
  const truth = useTruth();
  const outage = useCluster((state) => {
    const down = sceneOf(state)?.health.faults?.filter(({ fault }) => fault === "zone-outage");
    if (!truth || !down?.length) return undefined;
    return down.some(({ target }) => target === zone) ? "here" : "elsewhere";
  });
  if (!zone || !(isRequested || isSelected || outage)) return null;
  return (
    <span className="zone-label" style={style} data-zone-of={host} data-outage={outage}>
      {text.stage.zone(zone)}
    </span>
  );
}
