/** Collects the picture from a scene, with the page's own functions. */
import { captionToString } from "../../app/i18n/captions";
import { problemMessage } from "../../app/i18n/closing-caption";
import { problems as germanProblems } from "../../app/i18n/de/problems";
import { story as germanStory } from "../../app/i18n/de/story";
import { reasonText } from "../../app/i18n/why";
import { isPodVisible } from "../../app/ui/views/shared/pod-visibility";
import type { Problem } from "../../scene/model/problems";
import type { Why } from "../../scene/why/reasons";
import { problemText, statusOf } from "../../app/i18n/problems";
import { drawingOf } from "../../app/ui/views/application/compose";
import type { ApplicationView } from "../../scene/application/types";
import { isInSystemNamespace } from "../../shared/kubernetes/system-namespace";
import { followableIds } from "../../app/ui/views/shared/followable";
import { labelsOf } from "../../app/ui/views/loops/loop-text";
import { followedPods } from "../../app/ui/views/loops/worker-pods";
import { jobSummaryOf } from "../../app/ui/views/workload-cards/card-content";
import type { IndexedScene } from "../../app/ui/core/scene/indexed-scene";
import { tallyOf } from "../../app/ui/views/workload-cards/milestones";
import type { LoopsView } from "../../scene/loops/types";
import { stepEntryOn } from "../../app/ui/views/machines/etcd/step-entry";
import { compareStorage } from "../../app/ui/views/machines/placement/storage/content";
import type { DisksView } from "../../scene/disks/types";
import type { CaptionView } from "../../scene/model/captions";
import type { Scene } from "../../scene/model/scene";
import type { WorkloadView } from "../../scene/model/workloads";
import type { Card, LoopsPicture, Picture, ShownCaption, ShownProblem } from "./picture";

/** Wide enough for a loop's longest name (em). */
const LOOP_WIDTH = 100;

/** The member on the machine at which a beat's path ends is highlighted. Others may lag behind it. */
const etcdLabelsOf = ({ hosts }: Scene, beat: CaptionView | undefined): Picture["etcdLabels"] =>
  Object.values(hosts)
    .filter(({ id }) => beat?.path?.at(-1)?.startsWith(`${id}/`))
    .flatMap(({ id }) => stepEntryOn(id, beat, hosts) ?? []);

export interface PictureSource {
  readonly moment: Picture["moment"];
  readonly shown: IndexedScene;
  readonly beat: CaptionView | undefined;
  readonly captions: readonly CaptionView[];
  readonly loopsOf: (workload: string) => LoopsView;
  readonly disks: DisksView;
  readonly applicationOf: (namespace: string) => ApplicationView;
  readonly whyOf: (pod: string) => Why;
  readonly earlierBeats: readonly ShownCaption[];
}

export const shownCaption = (caption: CaptionView): ShownCaption => ({
  ...caption,
  text: captionToString(caption),
  german: captionToString(caption, germanStory),
});

export const shownProblem = (problem: Problem): ShownProblem => ({
  ...problem,
  text: problemText(problem),
  german: problemMessage(germanProblems, problem),
});

const whyText = ({ really, reasons }: Why): string => [...really, ...reasons].map(reasonText).join(" ");

function cardOf(scene: Scene, workload: WorkloadView): Card {
  const pods = workload.pods.flatMap((uid) => scene.pods[uid] ?? []);
  return {
    workload: workload.id,
    actual: tallyOf(workload, pods, true).rows,
    reported: tallyOf(workload, pods, false).rows,
    ...((workload.kind === "Job" || workload.cron) && {
      summary: { actual: jobSummaryOf(workload, pods, true), reported: jobSummaryOf(workload, pods, false) },
    }),
  };
}

function loopsPicture({ lists }: IndexedScene, view: LoopsView): LoopsPicture {
  const podsOn = (host: string): string[] =>
    followedPods(view, lists.podsOf[host] ?? [], true).map(({ uid }) => uid);
  return {
    view,
    names: Object.fromEntries(view.loops.map((loop) => [loop.id, labelsOf(loop, LOOP_WIDTH).name])),
    notes: Object.fromEntries(view.loops.map((loop) => [loop.id, labelsOf(loop, LOOP_WIDTH).note])),
    pods: Object.fromEntries(view.workers.map((host) => [host, podsOn(host)])),
  };
}

function applicationPictures({ shown: { scene }, applicationOf }: PictureSource): Picture["applications"] {
  const views = [...Object.values(scene.workloads), ...Object.values(scene.services)];
  const problems = scene.problems.filter(({ link }) => link);
  const namespaces = new Set(views.flatMap((view) => (isInSystemNamespace(view) ? [] : view.namespace)));
  return [...namespaces].map((namespace) => {
    const { graph, responses } = applicationOf(namespace);
    return {
      namespace,
      responses,
      drawing: drawingOf({ graph, scene, problems, truth: true, hidesReasons: false }),
    };
  });
}

export function collectPicture(source: PictureSource): Picture {
  const { moment, shown, beat, captions, loopsOf, whyOf, earlierBeats } = source;
  const { scene, lists } = shown;
  const { tone, title } = statusOf(scene.problems);
  const narrated = { ...scene, beat: beat ?? null };
  const unplaced = beat ? [] : (lists.podsOf[""] ?? []);
  return {
    moment,
    scene,
    status: { isHealthy: tone === "good", title },
    problems: scene.problems.map(shownProblem),
    cards: Object.values(scene.workloads).map((workload) => cardOf(scene, workload)),
    map: Object.fromEntries(
      ["", ...lists.masters, ...lists.workers].map((host) => [
        host,
        (lists.podsOf[host] ?? []).map(({ uid }) => uid),
      ]),
    ),
    visiblePods: Object.values(lists.podsOf)
      .flat()
      .filter((pod) => isPodVisible(pod, narrated, { showsAll: false, selected: "", truth: true }))
      .map(({ uid }) => uid),
    storage: compareStorage(source.disks.storage, undefined, lists.workers),
    whys: Object.fromEntries(unplaced.map(({ uid }) => [uid, whyText(whyOf(uid))])),
    loops: followableIds(scene).map((id) => loopsPicture(shown, loopsOf(id))),
    applications: applicationPictures(source),
    etcdLabels: etcdLabelsOf(scene, beat),
    beat: beat && shownCaption(beat),
    earlierBeats,
    captions: captions.map(shownCaption),
  };
}
