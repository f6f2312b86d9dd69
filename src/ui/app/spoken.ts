/** The worker's views as scripts see them: with English text, whatever the page's language. */
import { text } from "../i18n/en/text";
import { story } from "../i18n/en/story";
import { views } from "../i18n/en/views";
import { healthSentence } from "../i18n/health";
import { tell, tellText } from "../i18n/tell";
import { deedText, detailText, heldText, troubleText } from "../i18n/views";
import type {
  BranchesView,
  BranchView,
  CaptionView,
  HostView,
  PodView,
  ProcessView,
  Scene,
  WorkloadView,
} from "../../worker/protocol/protocol";

type SpokenPod = Omit<PodView, "word"> & { readonly word: string };
type SpokenProcess = Omit<ProcessView, "detail"> & { readonly detail: string };
type SpokenHost = Omit<HostView, "processes"> & { readonly processes: readonly SpokenProcess[] };
type SpokenWorkload = Omit<WorkloadView, "blockedBy"> & { readonly blockedBy: string };
type SpokenCaption = CaptionView & { readonly subject: string; readonly text: string };

export interface SpokenScene extends Omit<Scene, "health" | "captions" | "pods" | "hosts" | "workloads"> {
  readonly health: Scene["health"] & { readonly sentence: string };
  readonly captions: readonly SpokenCaption[];
  readonly pods: Readonly<Record<string, SpokenPod>>;
  readonly hosts: Readonly<Record<string, SpokenHost>>;
  readonly workloads: Readonly<Record<string, SpokenWorkload>>;
}

export interface SpokenBranches extends Pick<BranchesView, "current"> {
  /** `label`: the first action after the branch point; "" if there is none. */
  readonly branches: readonly (BranchView & { readonly label: string })[];
}

/** Views are immutable, so each is converted once. */
function once<View extends object, Spoken>(speak: (view: View) => Spoken): (view: View) => Spoken {
  const known = new WeakMap<View, Spoken>();
  return (view) => {
    let spoken = known.get(view);
    if (spoken === undefined) known.set(view, (spoken = speak(view)));
    return spoken;
  };
}

const speakPod = once((pod: PodView): SpokenPod => ({
  ...pod,
  word: pod.unresponsive && pod.word === "ready" ? text.pod.unresponsive : text.pod.words[pod.word],
  why: troubleText(pod, text),
}));
const speakHost = once((host: HostView): SpokenHost => ({
  ...host,
  processes: host.processes.map((process) => ({ ...process, detail: detailText(process, views) })),
}));
const speakWorkload = once((workload: WorkloadView): SpokenWorkload => ({
  ...workload,
  blockedBy: heldText(workload, views),
}));
const speakCaption = once((caption: CaptionView): SpokenCaption => ({
  ...caption,
  subject: tell(caption, story).subject,
  text: tellText(caption, story),
}));

function each<View, Spoken>(
  views: Readonly<Record<string, View>>,
  speak: (view: View) => Spoken,
): Record<string, Spoken> {
  const spoken: Record<string, Spoken> = {};
  for (const [id, view] of Object.entries(views)) spoken[id] = speak(view);
  return spoken;
}

export const speakScene = (scene: Scene): SpokenScene => ({
  ...scene,
  health: { ...scene.health, sentence: healthSentence(scene, true, text) },
  captions: scene.captions.map(speakCaption),
  hosts: each(scene.hosts, speakHost),
  pods: each(scene.pods, speakPod),
  workloads: each(scene.workloads, speakWorkload),
  services: { ...scene.services },
  policies: { ...scene.policies },
  links: { ...scene.links },
  volumes: { ...scene.volumes },
});

export const speakBranches = ({ current, branches }: BranchesView): SpokenBranches => ({
  current,
  branches: branches.map((one) => ({ ...one, label: one.deed ? deedText(one.deed, views) : "" })),
});
