/** Collects the picture from a scene, with the page's own functions. */
import { captionToString } from "../../app/i18n/captions";
import { problemText, statusOf } from "../../app/i18n/problems";
import { followableIds } from "../../app/ui/views/loops/followable";
import { labelsOf } from "../../app/ui/views/loops/loop-text";
import { followedPods } from "../../app/ui/views/loops/worker-pods";
import { jobSummaryOf } from "../../app/ui/views/workload-cards/card-content";
import type { IndexedScene } from "../../app/ui/core/scene/indexed-scene";
import { tallyOf } from "../../app/ui/views/workload-cards/milestones";
import type { LoopsView } from "../../scene/loops/types";
import { highlightedWrite } from "../../app/ui/views/machines/cards/etcd-label";
import type { CaptionView } from "../../scene/model/captions";
import type { Scene } from "../../scene/model/scene";
import type { WorkloadView } from "../../scene/model/workloads";
import type { Card, LoopsPicture, Picture, ShownCaption } from "./picture";

/** Wide enough for a loop's longest name (em). */
const LOOP_WIDTH = 100;

/** The member on the machine at which a beat's path ends is highlighted. Others may lag behind it. */
const etcdLabelsOf = ({ hosts }: Scene, beat: CaptionView | undefined): Picture["etcdLabels"] =>
  Object.values(hosts)
    .filter(({ id }) => beat?.path?.at(-1)?.startsWith(`${id}/`))
    .flatMap(({ id, etcd }) => (etcd && highlightedWrite(id, beat)) ?? []);

export interface PictureSource {
  readonly moment: Picture["moment"];
  readonly shown: IndexedScene;
  readonly beat: CaptionView | undefined;
  readonly captions: readonly CaptionView[];
  readonly loopsOf: (workload: string) => LoopsView;
}

const withText = (caption: CaptionView): ShownCaption => ({ ...caption, text: captionToString(caption) });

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
    pods: Object.fromEntries(view.workers.map((host) => [host, podsOn(host)])),
  };
}

export function collectPicture({ moment, shown, beat, captions, loopsOf }: PictureSource): Picture {
  const { scene, lists } = shown;
  const { tone, title } = statusOf(scene.problems);
  return {
    moment,
    scene,
    status: { isHealthy: tone === "good", title },
    problems: scene.problems.map((problem) => ({ ...problem, text: problemText(problem) })),
    cards: Object.values(scene.workloads).map((workload) => cardOf(scene, workload)),
    map: Object.fromEntries(
      ["", ...lists.masters, ...lists.workers].map((host) => [
        host,
        (lists.podsOf[host] ?? []).map(({ uid }) => uid),
      ]),
    ),
    loops: followableIds(scene).map((id) => loopsPicture(shown, loopsOf(id))),
    etcdLabels: etcdLabelsOf(scene, beat),
    beat: beat && withText(beat),
    captions: captions.map(withText),
  };
}
