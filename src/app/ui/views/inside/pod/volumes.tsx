/** The volumes that end with a pod, or the volumes and objects that outlive it. */
import { FileText } from "lucide-react";
import type { ReactNode } from "react";
import { podMessages } from "../../../../i18n/pod";
import type { PodDetail } from "../../../../../scene/pod/types";
import { styleVars } from "../../../core/components/style-vars";
import { useLayer } from "../../../core/navigation/navigation";
import { Card } from "../../shared/kit/card";
import type { DrawnVolume, Place } from "./drawn-volumes";
import { FileCount, FileNames, filePlacesOf } from "./files";
import { volumeKindOf } from "./labels";

interface Context {
  readonly pod: PodDetail;
  readonly before: PodDetail | undefined;
  readonly showsActual: boolean;
  /** Lines show which containers use a volume. */
  readonly isConnected: boolean;
}

interface VolumeProps extends Context {
  readonly volume: DrawnVolume;
  /** No two volumes share a column, so that a line to one outside the pod passes those inside. */
  readonly column: number;
}

function Volume({ volume, column, pod, before, showsActual, isConnected }: VolumeProps): ReactNode {
  const { notMounted, readOnly, replaces, missingIn, variables } = podMessages();
  const { name, type, source, isMissing, mounts, readers } = volume;
  const showsDetails = useLayer("inside")?.showsDetails ?? false;
  const files = (showsActual && name !== undefined ? pod.containers : [])
    .flatMap((container) => filePlacesOf(pod, container, before, showsDetails))
    .find((one) => one.volume === name);
  // Those who mount configuration often expect it to be added to the image's files.
  const paths = mounts.map(({ path, isFolder }) =>
    isFolder && (type === "configMap" || type === "secret") ? replaces(path) : path,
  );
  const uses = [...new Set(paths), ...(readers.length > 0 ? [variables] : [])];
  const users = [...new Set([...mounts.map(({ container }) => container), ...readers])];
  return (
    <Card
      as="li"
      className="pod-volume"
      style={styleVars({ "--column": column })}
      data-pod-volume={name}
      data-volume={type === "persistentVolumeClaim" ? `${pod.namespace}/${source}` : undefined}
      data-files={files?.path}
      data-outcome={files?.outcome}
      data-object={
        type === "configMap" || type === "secret" ? `${volumeKindOf({ type })}/${source}` : undefined
      }
      data-file-count={files?.files.length}
      title={mounts
        .map((one) => `${one.container}: ${one.path}${one.readOnly ? ` (${readOnly})` : ""}`)
        .join("\n")}
    >
      {volumeKindOf({ type })} <b>{source ?? name}</b>{" "}
      {isMissing ? (
        <strong data-tone="bad">{missingIn(pod.namespace)}</strong>
      ) : (
        <small>{uses.join(" · ") || notMounted}</small>
      )}{" "}
      {users.length > 0 && (
        <small className={isConnected ? "sr-only" : undefined}>→ {users.join(", ")}</small>
      )}
      {files && (
        <p className="volume-files">
          <FileText size="1em" aria-hidden />
          <FileNames place={files} />
          <FileCount place={files} />
        </p>
      )}
    </Card>
  );
}

interface VolumesProps extends Context {
  readonly place: Place;
  /** Those of both places. */
  readonly volumes: readonly DrawnVolume[];
}

export function Volumes({ place, volumes, ...context }: VolumesProps): ReactNode {
  if (!volumes.some((one) => one.place === place)) return null;
  return (
    <ul className="pod-volumes" data-place={place} aria-label={podMessages().volumes[place]}>
      {volumes.map(
        (volume, at) =>
          volume.place === place && (
            <Volume
              key={volume.name ?? `${volume.type}/${volume.source}`}
              volume={volume}
              column={at + 1}
              {...context}
            />
          ),
      )}
    </ul>
  );
}
