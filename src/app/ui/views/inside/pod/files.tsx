/** Lists the files that a container has in its volumes, and those that it has written to its own file system. */
import { Fragment, type ReactNode } from "react";
import { podMessages } from "../../../../i18n/pod";
import type { FilePlace, PodContainer, PodDetail, PodVolume } from "../../../../../scene/pod/types";
import { useLayer } from "../../../core/navigation/navigation";
import { Value } from "../../shared/kit/card";
import { volumeKindOf } from "./labels";
import { ListRow } from "./list-row";

/** Further places are counted until Details is pressed. */
const MAX_PLACES = 4;

interface ComparedPlace extends FilePlace {
  /** The files that the slide's step has added and removed. */
  readonly added: readonly string[];
  readonly gone: readonly string[];
}

const isFilled = ({ files, gone }: ComparedPlace): boolean => files.length + gone.length > 0;

/** The places of a container, or none if they are not worth listing. */
export function filePlacesOf(
  pod: PodDetail,
  { name, filePlaces }: PodContainer,
  before: PodDetail | undefined,
  showsDetails: boolean,
): readonly ComparedPlace[] {
  const earlier = before?.containers.find((one) => one.name === name)?.filePlaces;
  const places = filePlaces.map((place) => {
    const found = earlier?.find(({ path }) => path === place.path);
    // A file that is missing from a partial list may still exist.
    const was = found && !found.hasMore && !place.hasMore ? found.files : place.files;
    const added = place.files.filter((file) => !was.includes(file));
    return { ...place, added, gone: was.filter((file) => !place.files.includes(file)) };
  });
  // Several containers leave no room for the list.
  const isRelevant = ({ volume }: FilePlace): boolean => pod.containers.length === 1 && volume !== undefined;
  return places.some((place) => isFilled(place) && (showsDetails || isRelevant(place))) ? places : [];
}

interface RowProps {
  readonly place: ComparedPlace;
  readonly volume: PodVolume | undefined;
}

function Row({ place: { path, files, added, gone, hasMore }, volume }: RowProps): ReactNode {
  const words = podMessages().files;
  const names = [...files, ...gone].toSorted().map((file, at) => (
    <Fragment key={file}>
      {at > 0 && ", "}
      {gone.includes(file) ? (
        <del data-change="gone">{file}</del>
      ) : (
        <Value isChanged={added.includes(file)}>{file}</Value>
      )}
    </Fragment>
  ));
  return (
    <ListRow
      data-files={path}
      data-file-count={files.length}
      origin={volume ? words.volume(`${volumeKindOf(volume)} ${volume.source ?? ""}`.trim()) : words.own}
      name={path}
      value={names.length > 0 ? <b title={files.join(", ")}>{names}</b> : <i>{words.empty}</i>}
    >
      {names.length > 0 && (
        <em>
          <Value isChanged={gone.length > 0}>
            {files.length > 0 ? words.count(files.length, hasMore) : words.empty}
          </Value>
        </em>
      )}
    </ListRow>
  );
}

interface FilesProps {
  readonly pod: PodDetail;
  readonly container: PodContainer;
  readonly before: PodDetail | undefined;
}

export function Files({ pod, container, before }: FilesProps): ReactNode {
  const { files, settings } = podMessages();
  const showsDetails = useLayer("inside")?.showsDetails ?? false;
  const places = filePlacesOf(pod, container, before, showsDetails);
  if (places.length === 0) return null;
  const shown =
    showsDetails || places.length <= MAX_PLACES ? places : places.filter(isFilled).slice(0, MAX_PLACES - 1);
  return (
    <ul className="pod-settings" aria-label={files.label(container.name)}>
      {shown.map((place) => (
        <Row key={place.path} place={place} volume={pod.volumes.find((one) => one.name === place.volume)} />
      ))}
      {places.length > shown.length && (
        <li data-more-settings>{settings.more(places.length - shown.length)}</li>
      )}
    </ul>
  );
}
