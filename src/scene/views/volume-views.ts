import { claimKeysOf, hasClaims } from "../../kubernetes/api/objects/pod-claims";
import type { PersistentVolume, PersistentVolumeClaim, Pod } from "../../kubernetes/api/types";
import type { Recorded } from "../../cluster/recorded";
import type { Fact } from "../../machine/kernel/trace";
import type { CaptionView } from "../model/captions";
import type { PodView } from "../model/pods";
import type { VolumeView } from "../model/workloads";

/** The pod and node that last used a volume, and the previous node if it moved. */
interface LastUse {
  readonly pod: string;
  readonly node: string;
  readonly from: string;
}

interface Place {
  readonly node: string;
  readonly slot: number;
}

const NONE: ReadonlyMap<string, VolumeView> = new Map();
const HOSTNAME = "kubernetes.io/hostname";

/** The id of a claim's volume on the stage. */
const idOf = (namespace: string, claim: string): string => `Volume/${namespace}/${claim}`;

/** The ids of a pod's persistent volumes. */
export const volumesOf = (pod: Pod): readonly string[] => claimKeysOf(pod).map((key) => `Volume/${key}`);

/** Builds views of claims and their volumes, placed next to the pod that uses or last used them. */
export class VolumeViews {
  readonly #lastUses = new Map<string, LastUse>();
  #views: ReadonlyMap<string, VolumeView> = NONE;
  readonly #places = new Map<string, Place>();
  #revision = -1;

  /** Records which pod and node use each volume. */
  observe(fact: Fact): void {
    if (fact.kind !== "object" || !fact.subject.startsWith("pods/")) return;
    const pod = fact.data.next as Pod | undefined;
    const node = pod?.spec.nodeName ?? "";
    if (pod === undefined || node === "" || !hasClaims(pod)) return;
    for (const id of volumesOf(pod)) {
      const before = this.#lastUses.get(id);
      const { uid } = pod.metadata;
      if (before?.pod === uid) continue;
      const from = before === undefined || before.node === node ? "" : before.node;
      this.#lastUses.set(id, { pod: uid, node, from });
    }
  }

  /** Adds volume details to a caption: claim names, and whether volumes followed their pod. */
  enrichCaption(caption: CaptionView, recorded: Recorded): CaptionView {
    if (caption.key === "volumes-attached" || caption.key === "volumes-detached") {
      recorded.refresh();
      const claims = caption.values.claims.map(
        (name) => recorded.persistentVolumes.get(name)?.spec.claimRef?.name ?? name,
      );
      return { ...caption, values: { ...caption.values, claims } };
    }
    if (caption.key !== "pods-ready" || this.#lastUses.size === 0) return caption;
    const { pods, nodes } = caption.values;
    const brought = [...this.#lastUses].filter(
      ([, { pod, from }]) => from !== "" && caption.about.includes(pod),
    );
    const [[, home] = []] = brought;
    if (home === undefined) return caption;
    for (const [id, { pod, node }] of brought) this.#lastUses.set(id, { pod, node, from: "" });
    const about = [...caption.about, ...brought.map(([id]) => id)];
    return { ...caption, key: "pods-back", values: { pods, nodes, from: home.from }, weight: 2, about };
  }

  /** Returns the volume views by ID. */
  build(recorded: Recorded, pods: ReadonlyMap<string, PodView>): ReadonlyMap<string, VolumeView> {
    if (recorded.persistentVolumeClaims.size === 0) return (this.#views = NONE);
    if (recorded.revision === this.#revision) return this.#views;
    this.#revision = recorded.revision;
    const users = new Map<string, Pod>();
    for (const pod of recorded.pods.values()) {
      for (const id of volumesOf(pod)) if (takesPrecedence(pod, users.get(id))) users.set(id, pod);
    }
    const views = new Map<string, VolumeView>();
    for (const claim of recorded.persistentVolumeClaims.values()) {
      const { namespace, name } = claim.metadata;
      const id = idOf(namespace, name);
      views.set(id, this.#view(id, claim, recorded, users.get(id), pods));
    }
    return (this.#views = views);
  }

  #view(
    id: string,
    claim: PersistentVolumeClaim,
    recorded: Recorded,
    user: Pod | undefined,
    pods: ReadonlyMap<string, PodView>,
  ): VolumeView {
    const { metadata, spec, status } = claim;
    const volume = recorded.persistentVolumes.get(spec.volumeName ?? "");
    const view = pods.get(user?.metadata.uid ?? "");
    const wanted = view !== undefined && view.node !== "";
    const tied = pinnedNodeOf(volume);
    const attached = volume?.spec.csi === undefined ? undefined : attachedTo(recorded, volume);
    // A disk keeps its position until it is attached to the next pod's node.
    const used = wanted && (attached === undefined || attached === view.node);
    const before = this.#places.get(id);
    if (used || (wanted && before === undefined)) this.#places.set(id, { node: view.node, slot: view.slot });
    const place = this.#places.get(id) ?? { node: tied ?? attached ?? "", slot: -1 };
    const phase = status.phase ?? "Pending";
    const moved = used && before !== undefined && before.node !== place.node ? before : undefined;
    const from = moved ?? this.#views.get(id)?.from;
    return {
      id,
      namespace: metadata.namespace,
      name: metadata.name,
      size: status.capacity?.["storage"] ?? spec.resources?.requests?.["storage"] ?? "",
      state:
        phase === "Bound"
          ? used
            ? "used"
            : wanted
              ? "attaching"
              : "free"
          : phase === "Lost"
            ? "lost"
            : "waiting",
      ...place,
      pod: view?.uid ?? "",
      tied: tied !== undefined,
      why: phase === "Bound" ? "" : latestEventMessage(recorded, claim),
      ...(from === undefined ? {} : { from }),
    };
  }
}

/** Ranks non-terminating pods first, then scheduled ones. */
function takesPrecedence(pod: Pod, other: Pod | undefined): boolean {
  const rank = ({ metadata, spec }: Pod): number =>
    (metadata.deletionTimestamp === undefined ? 2 : 0) + (spec.nodeName ? 1 : 0);
  return other === undefined || rank(pod) > rank(other);
}

/** The single node that a volume is pinned to, if any. */
function pinnedNodeOf(volume: PersistentVolume | undefined): string | undefined {
  const terms = volume?.spec.nodeAffinity?.required?.nodeSelectorTerms ?? [];
  const [only] = terms.flatMap(({ matchExpressions = [] }) =>
    matchExpressions.filter((e) => e.key === HOSTNAME),
  );
  return terms.length === 1 && only?.values?.length === 1 ? only.values[0] : undefined;
}

function attachedTo(recorded: Recorded, volume: PersistentVolume | undefined): string {
  const { driver = "", volumeHandle = "" } = volume?.spec.csi ?? {};
  const name = `kubernetes.io/csi/${driver}^${volumeHandle}`;
  for (const { metadata, status } of recorded.nodes.values()) {
    if (status.volumesAttached?.some((one) => one.name === name) === true) return metadata.name;
  }
  return "";
}

function latestEventMessage(recorded: Recorded, { metadata }: PersistentVolumeClaim): string {
  let newest: { readonly at: string; readonly message: string } | undefined;
  for (const { involvedObject, lastTimestamp = "", message = "" } of recorded.events.values()) {
    if (involvedObject.uid === metadata.uid && (newest === undefined || lastTimestamp >= newest.at))
      newest = { at: lastTimestamp, message };
  }
  return newest?.message ?? "";
}
