/** Lists the files that a container has in its volumes, and those that it has written to its own file system. */
import { FileText } from "lucide-react";
import { Fragment, type ReactNode } from "react";
import { podMessages } from "../../../../i18n/pod";
import type { FilePlace, PodContainer, PodDetail } from "../../../../../scene/pod/types";
import { useLayer } from "../../../core/navigation/navigation";
import { Value } from "../../shared/kit/card";
import { placeOf } from "./drawn-volumes";
import { hasEnded } from "./labels";
import { ListRow } from "./list-row";

interface ComparedPlace extends FilePlace {
  /** The files that the slide's step has added and removed. */
  readonly added: readonly string[];
  readonly gone: readonly string[];
  /** Set if the step has replaced the container or the pod: the files were kept, or ended with that one. */
  readonly outcome: "kept" | "container" | "pod" | undefined;
}

export const isOwn = ({ volume }: FilePlace): boolean => volume === undefined;

const isFilled = ({ files, gone }: ComparedPlace): boolean => files.length + gone.length > 0;

/** The places of a container, or none if they are not worth listing. */
export function filePlacesOf(
  pod: PodDetail,
  { name, filePlaces, restarts }: PodContainer,
  before: PodDetail | undefined,
  showsDetails: boolean,
): readonly ComparedPlace[] {
  const earlier = before?.containers.find((one) => one.name === name);
  const isNewPod = before !== undefined && before.uid !== pod.uid;
  const isPodOver = isNewPod || (before !== undefined && hasEnded(pod));
  const isReplaced = earlier !== undefined && (isPodOver || earlier.restarts !== restarts);
  const ending = (place: FilePlace): ComparedPlace["outcome"] => {
    const volume = pod.volumes.find((one) => one.name === place.volume);
    if (isOwn(place)) return "container";
    return volume && isPodOver && placeOf(volume) === "inside" ? "pod" : undefined;
  };
  // A pod that has ended, or not yet started, lacks the places whose files were lost.
  const emptied = (isPodOver ? (earlier?.filePlaces ?? []) : [])
    .filter((place) => ending(place) && !filePlaces.some(({ path }) => path === place.path))
    .map(({ path, volume }): FilePlace => ({ path, volume, files: [], hasMore: false }));
  const places = [...emptied, ...filePlaces].map((place): ComparedPlace => {
    const found = earlier?.filePlaces.find(({ path }) => path === place.path);
    // A file that is missing from a partial list may still exist.
    const was = found && !found.hasMore && !place.hasMore ? found.files : place.files;
    const added = place.files.filter((file) => !was.includes(file));
    const gone = was.filter((file) => !place.files.includes(file));
    // A new process may write a file of the same name, so only a volume that outlasts the change has kept it.
    const lost = ending(place);
    const outcome = gone.length > 0 ? lost : !lost && found?.files.length ? "kept" : undefined;
    return { ...place, added, gone, outcome: isReplaced ? outcome : undefined };
  });
  // Several containers leave no room for the list.
  const isRelevant = ({ volume }: FilePlace): boolean => pod.containers.length === 1 && volume !== undefined;
  return places.some((place) => isFilled(place) && (showsDetails || isRelevant(place))) ? places : [];
}

interface PlaceProps {
  readonly place: ComparedPlace;
}

export function FileNames({ place: { files, added, gone } }: PlaceProps): ReactNode {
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
  return names.length > 0 ? <b title={files.join(", ")}>{names}</b> : <i>{podMessages().files.empty}</i>;
}

export function FileCount({ place }: PlaceProps): ReactNode {
  const words = podMessages().files;
  const { files, gone, hasMore, outcome } = place;
  if (outcome)
    return <strong data-tone={outcome === "kept" ? "good" : "bad"}>{words.outcomes[outcome]}</strong>;
  return (
    isFilled(place) && (
      <em>
        <Value isChanged={gone.length > 0}>
          {files.length > 0 ? words.count(files.length, hasMore) : words.empty}
        </Value>
      </em>
    )
  );
}

interface OwnFilesProps {
  readonly pod: PodDetail;
  readonly container: PodContainer;
  readonly before: PodDetail | undefined;
}

/** The files that end with the container. Its volumes list theirs. */
export function OwnFiles({ pod, container, before }: OwnFilesProps): ReactNode {
  const words = podMessages().files;
  const showsDetails = useLayer("inside")?.showsDetails ?? false;
  const place = filePlacesOf(pod, container, before, showsDetails).find(isOwn);
  if (!place) return null;
  return (
    <ul className="pod-settings" aria-label={words.label(container.name)}>
      <ListRow
        data-files={place.path}
        data-file-count={place.files.length}
        data-outcome={place.outcome}
        origin={words.own}
        name={place.path}
        value={
          <>
            <FileText aria-hidden /> <FileNames place={place} />
          </>
        }
      >
        <FileCount place={place} />
      </ListRow>
    </ul>
  );
}
