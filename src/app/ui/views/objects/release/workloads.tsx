/** A release's workloads and hooks with their pods, and its missing objects. */
import type { ReactNode } from "react";
import { useShallow } from "zustand/react/shallow";
import type { ReleaseObject } from "../../../../../scene/release/types";
import { objectsMessages } from "../../../../i18n/objects";
import type { PodView, Scene } from "../../../../worker/protocol/protocol";
import { currentScene, sceneOf, useCluster } from "../../../core/scene/cluster-store";
import { Card, Value } from "../../shared/kit/card";
import { useSceneBefore } from "../../shared/kit/changes";
import { Pod } from "../../shared/kit/pod";
import { byImportance } from "../../shared/kit/pod-ranking";
import { Name } from "../../shared/kit/text";
import { useTruth } from "../../shared/use-scene";
import { useDeletedPods } from "./use-deleted-pods";

/** With more pods in the picture, a workload names only a few, and draws the others as squares. */
const MAX_POD_CARDS = 12;
const NAMED_AMONG_SQUARES = 2;
const MAX_SQUARES = 60;

function summaryOf({ id, kind }: ReleaseObject, scene: Scene | null | undefined): string {
  const workload = scene?.workloads[id];
  const words = objectsMessages();
  if (!workload || kind === "Pod") return "";
  if (workload.cron) return workload.cron.schedule;
  if (kind !== "Job") return words.release.ready(workload.believedReady, workload.want);
  const { succeeded = 0, failed = 0, completions = 1 } = workload;
  return failed > 0 && succeeded < completions
    ? words.release.failed(failed)
    : words.succeeded(succeeded, completions);
}

const owns = (id: string, { workload }: PodView, scene: Scene | null): boolean =>
  workload === id || scene?.workloads[workload]?.cronJob === id;

interface Group {
  readonly object: ReleaseObject;
  readonly pods: readonly PodView[];
  readonly deleted: readonly PodView[];
}

function Pods({ pods, deleted, isDense }: Group & { readonly isDense: boolean }): ReactNode {
  const truth = useTruth();
  const all = [...(isDense ? byImportance(pods, truth) : pods), ...deleted];
  const named = isDense && all.length > NAMED_AMONG_SQUARES + 1 ? NAMED_AMONG_SQUARES : all.length;
  const shown = all.slice(0, named + MAX_SQUARES);
  return (
    <div className="release-pods">
      {shown.map((pod, index) => {
        const isGone = index >= pods.length;
        return (
          <Pod
            key={pod.uid}
            pod={pod}
            level={index < named ? "card" : "square"}
            isGone={isGone}
            isUnmarked={index >= named}
            isApartFromNode
            omitsLetter
          />
        );
      })}
      {all.length > shown.length && <small>{objectsMessages().more(all.length - shown.length)}</small>}
    </div>
  );
}

function Workload(props: Group & { readonly isDense: boolean }): ReactNode {
  const { object, pods, deleted } = props;
  const { id, kind, name, mark, declaredReplicas } = object;
  const words = objectsMessages().release;
  const summary = useCluster((state) => summaryOf(object, sceneOf(state)));
  const earlier = summaryOf(object, useSceneBefore());
  const isMissing = mark === "";
  const Title = isMissing ? "span" : "button";
  const title = isMissing ? {} : { type: "button" as const, "data-entity": mark };
  return (
    <li
      className="release-object"
      data-release-object={`${kind}/${name}`}
      data-workload={isMissing ? undefined : id}
      data-missing={isMissing || undefined}
    >
      <div className="release-object-head">
        <Title {...title}>
          <small>{kind}</small> <Name name={name} />
        </Title>
        {declaredReplicas !== undefined && <b>{words.declared(declaredReplicas)}</b>}
        {isMissing ? (
          <b>{words.missing}</b>
        ) : (
          <Value isChanged={earlier !== "" && earlier !== summary}>{summary}</Value>
        )}
      </div>
      {pods.length + deleted.length > 0 && <Pods {...props} />}
    </li>
  );
}

interface WorkloadsProps {
  readonly objects: readonly ReleaseObject[];
  readonly applied: number | undefined;
}

export function Workloads({ objects, applied }: WorkloadsProps): ReactNode {
  // The scene is updated in place, so only a selector notices a changed pod.
  const all = useCluster(
    useShallow((state) => {
      const scene = sceneOf(state);
      return Object.values(scene?.pods ?? {}).filter((pod) => objects.some(({ id }) => owns(id, pod, scene)));
    }),
  );
  const deleted = useDeletedPods(all);
  const words = objectsMessages().release;
  const sorted = all.toSorted((a, b) => a.name.localeCompare(b.name, "en", { numeric: true }));
  const groups = objects.map((object): Group => {
    const isOwn = (pod: PodView): boolean => owns(object.id, pod, currentScene());
    return { object, pods: sorted.filter(isOwn), deleted: deleted.filter(isOwn) };
  });
  const isDense = groups.reduce((sum, one) => sum + one.pods.length + one.deleted.length, 0) > MAX_POD_CARDS;
  const draw = (group: Group): ReactNode => <Workload key={group.object.id} {...group} isDense={isDense} />;
  const own = groups.filter(({ object }) => !object.hook);
  return (
    <div className="release-zones">
      {own.length > 0 && (
        <Card surface="zone" className="release-zone" data-from-revision={applied}>
          {applied !== undefined && <small className="sr-only">{words.from(applied)}</small>}
          <ul>{own.map(draw)}</ul>
        </Card>
      )}
      {groups.map((group) => {
        const { id, hook } = group.object;
        return (
          hook && (
            <Card
              key={id}
              surface="zone"
              className="release-zone"
              data-hook={hook.events.join()}
              data-from-revision={hook.version}
            >
              <b>{words.hook(hook.events.join(", "))}</b>
              <ul>{draw(group)}</ul>
            </Card>
          )
        );
      })}
    </div>
  );
}
