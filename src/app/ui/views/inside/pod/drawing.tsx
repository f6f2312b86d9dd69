/** Draws a pod: its address, its containers in the order in which they start, and the volumes that they mount. */
import type { ReactNode } from "react";
import { podMessages } from "../../../../i18n/pod";
import type { PodContainer, PodDetail, PodVolume } from "../../../../../scene/pod/types";
import { Button } from "../../../core/components/button";
import { styleVars } from "../../../core/components/style-vars";
import { toggleDetails } from "../../../core/navigation/inside";
import { useLayer } from "../../../core/navigation/navigation";
import { Card, Value } from "../../shared/kit/card";
import { Connections } from "./connections";
import { ContainerCard, type Content } from "./container-card";
import { filePlacesOf } from "./files";
import { hasChanged, volumeKindOf } from "./labels";

/** More containers or volumes wrap into several rows, where names replace the connecting lines. */
const MAX_COLUMNS = 4;

/** The relative width of a card. The application's containers have the most to show. */
const weightOf = ({ role }: PodContainer): number => (role === "container" ? 1.6 : 1);

const isConfiguration = (type: string): boolean => type === "configMap" || type === "secret";

interface VolumeProps {
  readonly volume: PodVolume;
  readonly namespace: string;
  /** Lines show which containers mount it. */
  readonly isConnected: boolean;
}

function Volume({
  volume: { name, type, source, isMissing, mounts },
  namespace,
  isConnected,
}: VolumeProps): ReactNode {
  const { notMounted, readOnly, replaces, missingIn } = podMessages();
  // Those who mount configuration often expect it to be added to the image's files.
  const places = mounts.map(({ path, isFolder }) =>
    isFolder && isConfiguration(type) ? replaces(path) : path,
  );
  return (
    <Card
      as="li"
      data-pod-volume={name}
      data-type={isMissing ? "missing" : type}
      title={mounts
        .map((one) => `${one.container}: ${one.path}${one.readOnly ? ` (${readOnly})` : ""}`)
        .join("\n")}
    >
      {volumeKindOf({ type })} <b>{source ?? name}</b>{" "}
      {isMissing ? (
        <strong data-tone="bad">{missingIn(namespace)}</strong>
      ) : (
        <small>{[...new Set(places)].join(" · ") || notMounted}</small>
      )}{" "}
      {mounts.length > 0 && (
        <small className={isConnected ? "sr-only" : undefined}>
          → {[...new Set(mounts.map(({ container }) => container))].join(", ")}
        </small>
      )}
    </Card>
  );
}

interface DrawingProps {
  readonly pod: PodDetail;
  readonly before: PodDetail | undefined;
  readonly showsActual: boolean;
  readonly content: Content;
  /** The container that the headline is about. */
  readonly current: string | undefined;
}

export function Drawing({ current, ...props }: DrawingProps): ReactNode {
  const { network, modelled, buttons } = podMessages();
  const { pod, before, showsActual, content } = props;
  const { ip, containers, namespace } = pod;
  const showsDetails = useLayer("inside")?.showsDetails ?? false;
  const isListed = ({ name, type, isMissing }: PodVolume): boolean =>
    (isConfiguration(type) && !isMissing) ||
    containers.some((one) => filePlacesOf(pod, one, before, false).some(({ volume }) => volume === name));
  const volumes = pod.volumes.filter(
    (one) => (showsDetails || !one.automatic) && !(content === "lists" && isListed(one)),
  );
  const isMany = containers.length > MAX_COLUMNS;
  const isConnected = !isMany && volumes.length <= MAX_COLUMNS;
  const hasLimit = containers.some(({ cpu, memory }) => cpu.limit ?? memory.limit);
  const hasUsage = (content === "all" && (showsDetails || !isMany)) || (content === "brief" && hasLimit);
  const hasNote = content === "all" || (content === "brief" && containers.length > 1 && !hasLimit);
  return (
    <Card
      className="pod-drawing"
      surface="zone"
      isInactive={pod.goneAt !== undefined}
      data-many={isMany}
      data-connected={isConnected && volumes.length > 0}
      style={styleVars({ "--cards": containers.map((one) => `minmax(0, ${weightOf(one)}fr)`).join(" ") })}
    >
      <div className="pod-address">
        <p>
          Pod{" "}
          <b className="mono" translate="no">
            <Value isChanged={hasChanged(before, pod, (one) => one.ip)}>{ip}</Value>
          </b>{" "}
          {hasNote && <small>{network[pod.hostNetwork ? "host" : ip ? "shared" : "none"]}</small>}
        </p>
        {showsActual && pod.node && hasUsage && <small>{modelled}</small>}
        <Button data-details-toggle aria-pressed={showsDetails} onClick={toggleDetails}>
          {buttons.details}
        </Button>
      </div>
      <ol className="pod-containers">
        {containers.map((container) => (
          <ContainerCard
            key={container.name}
            {...props}
            content={isMany && !showsDetails ? "lists" : content}
            container={container}
            isCurrent={container.name === current}
          />
        ))}
      </ol>
      {volumes.length > 0 && (
        <ul className="pod-volumes">
          {volumes.map((volume) => (
            <Volume key={volume.name} {...{ volume, namespace, isConnected }} />
          ))}
        </ul>
      )}
      {!isMany && <Connections containers={containers} volumes={isConnected ? volumes : []} />}
    </Card>
  );
}
