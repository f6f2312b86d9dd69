/** A disk or a folder, below the labels of the lines that end on it. */
import { FileText, Folder, HardDrive } from "lucide-react";
import { Fragment, type ReactNode } from "react";
import { useShallow } from "zustand/react/shallow";
import type { StorageMount, StorageView } from "../../../../../../scene/disks/types";
import { displayName, namespacedKey } from "../../../../../../shared/kubernetes/namespaced-name";
import { objectsMessages } from "../../../../../i18n/objects";
import { text } from "../../../../../i18n/text";
import { entityMark } from "../../../../core/navigation/entity-mark";
import { sceneOf, useCluster } from "../../../../core/scene/cluster-store";
import { podHosts } from "../../../../core/settings/map-details";
import { Card, Value } from "../../../shared/kit/card";
import { isRunning } from "../../../shared/kit/machine-state";
import { Name } from "../../../shared/kit/text";
import { useIsOnSlide } from "../../../shared/on-slide";
import { useSelected, useTruth } from "../../../shared/use-scene";
import { hasChangedLine, keepsFiles, type DrawnStorage, type StorageLine } from "./content";
import { useNewSize } from "./use-new-size";

/** A line's kind, unless it ends on a node that has stopped. */
type Wording = (line: StorageLine) => StorageLine["kind"] | "stranded";

function useWording({ nodes }: StorageView): Wording {
  const truth = useTruth();
  const stopped = useCluster(
    useShallow((state) =>
      nodes.filter((node) => {
        const host = sceneOf(state)?.hosts[node];
        return truth && host && !isRunning(host);
      }),
    ),
  );
  return ({ kind, node }) => (kind === "attached" && stopped.includes(node) ? "stranded" : kind);
}

export const pathsOf = (mounts: readonly (StorageMount | undefined)[]): string =>
  [...new Set(mounts.flatMap((mount) => mount?.paths ?? []))].join(", ");

/** Says all that the card and its lines show. */
function spokenText({ view, change, lines }: DrawnStorage, wordingOf: Wording): string {
  const words = objectsMessages().disks;
  const { type, name, size, zone, claim, formerClaim, volume, state, files } = view;
  const { spoken } = words;
  const lineTexts = lines.map((line) => {
    const [kind, pod] = [wordingOf(line), line.mount?.pod ?? ""];
    if (kind === "mounted") return spoken.mounted(pod, line.node, pathsOf([line.mount]));
    return spoken[kind](kind === "unmounted" ? pod : line.node);
  });
  return [
    `${words.types[type]} ${type === "folder" || !volume ? `${name}, ` : ""}${size}`,
    zone && text.stage.zone(zone),
    change === "gone" ? words.gone[type] : words.states[state],
    claim && `${words.claim} ${displayName(claim)}`,
    formerClaim && spoken.formerClaim(displayName(formerClaim)),
    volume && `${words.volume} ${volume.shortName}`,
    ...lineTexts,
    type === "disk" && lines.length === 0 && change !== "gone" && words.lines.none,
    files && (files.length > 0 ? spoken.files(files.join(", ")) : words.noFiles),
  ]
    .filter(Boolean)
    .join("; ");
}

interface PartProps {
  readonly storage: DrawnStorage;
}

/** Lines of one kind share a label, at whose left edge they end. */
function Labels({ storage, wordingOf }: PartProps & { readonly wordingOf: Wording }): ReactNode {
  const words = objectsMessages().disks.lines;
  const nodes = useCluster(useShallow(podHosts));
  const { view, lines, change } = storage;
  const ordered = lines.toSorted((a, b) => nodes.indexOf(a.node) - nodes.indexOf(b.node));
  return (
    <div className="storage-labels" aria-hidden>
      {[...Map.groupBy(ordered, ({ kind }) => kind)].map(([kind, group]) => {
        const isStranded = group.every((line) => wordingOf(line) === "stranded");
        const label =
          kind === "mounted"
            ? words.mounted(pathsOf(group.map(({ mount }) => mount)))
            : words[isStranded ? "stranded" : kind];
        return (
          <b
            key={kind}
            title={label}
            data-line={kind}
            data-new={group.some(({ isNew }) => isNew) || undefined}
          >
            {label}
          </b>
        );
      })}
      {lines.length === 0 && view.type === "disk" && change !== "gone" && <small>{words.none}</small>}
    </div>
  );
}

export function Size({ view, was }: Pick<DrawnStorage, "view" | "was">): ReactNode {
  const { size, claim } = view;
  return <Value isChanged={useNewSize(claim) === size || (was ?? view).size !== size}>{size}</Value>;
}

export function Files({ view, was }: Pick<DrawnStorage, "view" | "was">): ReactNode {
  const { hasMoreFiles } = view;
  const isOnSlide = useIsOnSlide();
  // Formatting leaves this folder on every disk. It matters only on an otherwise empty one, and distracts on a slide.
  const files = view.files?.filter(
    (file, _, all) => file !== "lost+found/" || (all.length === 1 && !isOnSlide),
  );
  // A file that is missing from a partial list may have existed.
  const earlier = was && !was.hasMoreFiles ? was.files : undefined;
  const isKept = keepsFiles(view, was);
  return (
    <span className="storage-files">
      <FileText size="1em" aria-hidden />
      {files?.length === 0 ? (
        <small>{objectsMessages().disks.noFiles}</small>
      ) : (
        <code>
          {files?.map((file, at) => (
            <Fragment key={file}>
              {file.endsWith("/") ? (
                <small>{`${at > 0 ? ", " : ""}${file}`}</small>
              ) : (
                <>
                  {at > 0 && ", "}
                  <Value isChanged={isKept || earlier?.includes(file) === false}>{file}</Value>
                </>
              )}
            </Fragment>
          ))}
          {(hasMoreFiles || !files) && " …"}
        </code>
      )}
      {isKept && <b>{objectsMessages().disks.kept}</b>}
    </span>
  );
}

function Names({ storage: { view, was } }: PartProps): ReactNode {
  const words = objectsMessages().disks;
  const { claim, formerClaim, volume, name } = view;
  const named = claim ?? formerClaim;
  return (
    <span className="storage-names">
      {named && (
        <span data-former={!claim || undefined}>
          <small>{words.claim}</small>
          <Value isChanged={was !== undefined && !was.claim && claim !== undefined}>
            <Name name={displayName(named)} />
          </Value>
        </span>
      )}
      <span>
        {volume && <small>{`${named ? "→ " : ""}${words.volume}`}</small>}
        <Name name={volume?.shortName ?? name} />
      </span>
    </span>
  );
}

export function StorageCard({ storage }: PartProps): ReactNode {
  const words = objectsMessages().disks;
  const { view, was, change } = storage;
  const { id, type, name, state, nodes, names } = view;
  const isGone = change === "gone";
  const claim = isGone ? undefined : view.claim && namespacedKey(view.claim);
  const [isSelected, wordingOf] = [useSelected("volume", `Volume/${claim}`), useWording(view)];
  const label = spokenText(storage, wordingOf);
  const Icon = type === "disk" ? HardDrive : Folder;
  const hooks =
    type === "disk" ? { "data-disk": name, "data-attached-to": nodes.join(" ") } : { "data-folder": name };
  return (
    <div className="storage-place" data-storage={id}>
      <Labels storage={storage} wordingOf={wordingOf} />
      <Card
        className="storage-card"
        {...(claim
          ? { as: "button", "data-entity": entityMark("volume", `Volume/${claim}`), "data-volume": claim }
          : { role: "img" })}
        {...(!isGone && hooks)}
        change={change}
        isSelected={isSelected}
        isActing={!isGone && hasChangedLine(storage)}
        data-disk-names={names.join(" ")}
        aria-label={label}
        title={label}
      >
        <span className="storage-head">
          <Icon size="1.1em" aria-hidden />
          <b>{words.types[type]}</b>
          <Size view={view} was={was} />
          <strong data-state={isGone ? "gone" : state}>
            <Value isChanged={!isGone && was !== undefined && was.state !== state}>
              {isGone ? words.gone[type] : words.states[state]}
            </Value>
          </strong>
        </span>
        <Files view={view} was={was} />
        <Names storage={storage} />
      </Card>
    </div>
  );
}
