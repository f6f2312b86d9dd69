/** One chain: the pods, their claim, its volume, and the disk or folder. */
import { Folder, HardDrive } from "lucide-react";
import type { ReactNode } from "react";
import { useShallow } from "zustand/react/shallow";
import { displayName, namespacedKey } from "../../../../../../shared/kubernetes/namespaced-name";
import { objectsMessages } from "../../../../../i18n/objects";
import { withShortNames } from "../../../../../i18n/short-names";
import { text } from "../../../../../i18n/text";
import { entityMark } from "../../../../core/navigation/entity-mark";
import { sceneOf, useCluster } from "../../../../core/scene/cluster-store";
import { Card, Value } from "../../../shared/kit/card";
import { useSceneBefore } from "../../../shared/kit/changes";
import { Pod } from "../../../shared/kit/pod";
import { Name } from "../../../shared/kit/text";
import { useSelected } from "../../../shared/use-scene";
import { Files, pathsOf, Size } from "../storage/storage-card";
import { useNewSize } from "../storage/use-new-size";
import type { DrawnChain } from "./content";

const MAX_PODS = 2;

const Missing = ({ children }: { readonly children: string }): ReactNode => (
  <Card className="chain-missing" isInactive>
    {children}
  </Card>
);

function Status(props: {
  readonly now: string | undefined;
  readonly was: string | undefined;
  readonly isGone: boolean;
}): ReactNode {
  const { now, was, isGone } = props;
  if (isGone) return <strong className="text-bad">✕ {objectsMessages().disks.gone.disk}</strong>;
  return (
    <strong>
      <Value isChanged={was !== undefined && was !== now}>{now}</Value>
    </strong>
  );
}

function Pods({ chain, formerPods }: DrawnChain): ReactNode {
  const before = useSceneBefore();
  const pods = useCluster(
    useShallow((state) => chain.pods.flatMap((uid) => sceneOf(state)?.pods[uid] ?? [])),
  );
  const gone = useCluster(
    useShallow((state) =>
      formerPods.flatMap((uid) => (sceneOf(state)?.pods[uid] ? [] : (before?.pods[uid] ?? []))),
    ),
  );
  // A removed pod gets only a spare place.
  const listed = [...gone.slice(0, Math.max(0, MAX_PODS - pods.length)), ...pods.slice(0, MAX_PODS)];
  if (listed.length === 0) return <Missing>{objectsMessages().chains.none.pod}</Missing>;
  return (
    <div className="chain-pods">
      {listed.map((pod) => (
        <Pod
          key={pod.uid}
          pod={pod}
          level="card"
          isGone={gone.includes(pod)}
          isApartFromNode
          data-chain-pod={pod.uid}
        />
      ))}
      {pods.length > MAX_PODS && <p>{text.stage.more(pods.length - MAX_PODS)}</p>}
    </div>
  );
}

function Claim({ chain: { claim }, was, changes }: DrawnChain): ReactNode {
  const words = objectsMessages().chains;
  const key = claim ? namespacedKey(claim) : "";
  const isSelected = useSelected("volume", `Volume/${key}`);
  const newSize = useNewSize(claim);
  if (!claim) return <Missing>{words.none.claim}</Missing>;
  const isGone = changes.claim === "gone";
  return (
    <Card
      data-part="claim"
      change={changes.claim}
      {...(!isGone && {
        as: "button",
        isSelected,
        "data-entity": entityMark("volume", `Volume/${key}`),
        "data-volume": key,
      })}
    >
      <small data-kind>{words.columns.claim.kind}</small>
      <Name name={displayName(claim)} />
      {claim.size && (
        <small>
          <Value isChanged={newSize === claim.size || (was?.claim ?? claim).size !== claim.size}>
            {words.requests(claim.size)}
          </Value>
        </small>
      )}
      <Status now={claim.status} was={was?.claim?.status} isGone={isGone} />
    </Card>
  );
}

function Volume({ chain: { volume }, was, changes }: DrawnChain): ReactNode {
  const words = objectsMessages().chains;
  if (!volume) return <Missing>{words.none.volume}</Missing>;
  // The policy decides what follows the deletion of the claim.
  const isReclaimed = was !== undefined && changes.claim === "gone";
  return (
    <Card data-part="volume" change={changes.volume}>
      <small data-kind>{words.columns.volume.kind}</small>
      <Name name={volume.shortName} />
      <small>
        <Value isChanged={isReclaimed || (was?.volume ?? volume).reclaimPolicy !== volume.reclaimPolicy}>
          {words.policy(volume.reclaimPolicy)}
        </Value>
      </small>
      <Status now={volume.status} was={was?.volume?.status} isGone={changes.volume === "gone"} />
    </Card>
  );
}

function Storage({ chain: { storage: view, volume }, was, changes }: DrawnChain): ReactNode {
  const { chains: words, disks } = objectsMessages();
  const config = useCluster((state) => state.config);
  if (!view) return <Missing>{words.none[volume ? "record" : "disk"]}</Missing>;
  const { type, name, nodes, names } = view;
  const isGone = changes.storage === "gone";
  const placeOf = (list: readonly string[]): string => {
    const hosts = list.map(withShortNames(config)).join(", ");
    return type === "folder" ? hosts : hosts ? disks.spoken.attached(hosts) : disks.lines.none;
  };
  const Icon = type === "disk" ? HardDrive : Folder;
  const hooks =
    type === "disk" ? { "data-disk": name, "data-attached-to": nodes.join(" ") } : { "data-folder": name };
  return (
    <Card
      className="storage-card"
      data-part="storage"
      data-disk-names={names.join(" ")}
      change={changes.storage}
      {...(!isGone && hooks)}
    >
      <span className="storage-head">
        <Icon size="1.1em" aria-hidden />
        <b>{disks.types[type]}</b> <Size view={view} was={was?.storage} />
      </span>
      <Files view={view} was={was?.storage} />
      <Status now={placeOf(nodes)} was={was?.storage && placeOf(was.storage.nodes)} isGone={isGone} />
    </Card>
  );
}

export function ChainRow({ drawn }: { readonly drawn: DrawnChain }): ReactNode {
  const { chain, was, changes } = drawn;
  const mounts =
    changes.storage === "gone"
      ? []
      : (chain.storage?.mounts.filter(({ uid }) => chain.pods.includes(uid)) ?? []);
  const earlier = new Set(was?.storage?.mounts.map(({ uid }) => uid));
  const isNew = (was !== undefined || changes.claim === "new") && mounts.some(({ uid }) => !earlier.has(uid));
  return (
    <li className="chain">
      <Pods {...drawn} />
      {/* Only the claim is a button, not the whole item. */}
      <div className="contents">
        <Claim {...drawn} />
      </div>
      <Volume {...drawn} />
      <Storage {...drawn} />
      {mounts.length > 0 && (
        <b data-mount data-new={isNew || undefined}>
          {objectsMessages().disks.lines.mounted(pathsOf(mounts))}
        </b>
      )}
    </li>
  );
}
