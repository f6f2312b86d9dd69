/** Labels and captions for lanes and rows. */
import { isProviderMachine } from "../../../../shared/contracts/machine-roles";
import type { Lane, Root, Row, SequenceView } from "../../../../scene/sequence/types";
import { capitalize } from "../../../../shared/text/capitalize";
import { controllerName } from "../../../i18n/controllers";
import { sequenceMessages } from "../../../i18n/sequence";
import { withShortNames } from "../../../i18n/short-names";
import { formatShortDuration } from "../../../i18n/span";
import { formatCaption, type CaptionText } from "../../../i18n/captions";
import { userActionText } from "../../../i18n/views";
import { decimalText } from "../../../i18n/units";
import { currentScene, useCluster } from "../../core/scene/cluster-store";

export interface LaneName {
  readonly title: string;
  readonly below: string;
  /** The form used within a sentence. */
  readonly spoken: string;
  /** True if `spoken` starts with a program's name, and not with an article. */
  readonly isProgram?: boolean;
}

const short = (words: string): string => withShortNames(useCluster.getState().config)(words);

const TITLES: ReadonlyMap<string, string> = new Map([
  ["kube-scheduler", "Scheduler"],
  ["kube-controller-manager", "Controllers"],
  ["cloud-controller-manager", "Cloud"],
  ["endpointslice-controller", "EndpointSlice"],
  ["cronjob-controller", "CronJob"],
  ["horizontal-pod-autoscaler-controller", "Autoscaler"],
]);

/** True for the lane that merges all API servers. */
export const isHub = ({ id }: Lane): boolean => id === "kube-apiserver/";

export function nameOf(lane: Lane): LaneName {
  const { process, loop, hosts } = lane;
  const words = sequenceMessages();
  if (process === "") return { title: words.you, below: "kubectl", spoken: "kubectl", isProgram: true };
  if (isHub(lane))
    return { title: words.apiServer, below: words.withEtcd, spoken: words.the(words.apiServer) };
  if (loop !== "") {
    const title = TITLES.get(loop) ?? capitalize(controllerName(loop));
    return { title, below: words.controller, spoken: words.theController(title) };
  }
  const title = process === "kube-apiserver" ? words.apiServer : (TITLES.get(process) ?? process);
  const isProgram = title === process && process !== "kubelet";
  const name = isProgram ? title : words.the(process.endsWith("manager") ? process : title);
  const scene = currentScene();
  // Where each instance has a lane of its own, the machine tells them apart.
  if (lane.id.endsWith("/") && isProviderMachine(scene?.hosts[hosts[0] ?? ""]?.kind, scene?.controlPlane))
    return { title, below: words.managed, spoken: name, isProgram };
  if (hosts.length > 1) return { title, below: words.machines(hosts.length), spoken: name, isProgram };
  const below = short(hosts[0] ?? "");
  return { title, below, spoken: words.on(name, below), isProgram };
}

export const fullName = (lane: Lane): string => `${nameOf(lane).title} ${nameOf(lane).below}`;

/** Formats a duration, such as 12 ms, 1.26 s or 346 s. */
export const timeText = (us: number): string =>
  us >= 1e6 && us < 1e7 ? `${decimalText(us / 1e6, 2)} s` : formatShortDuration(us);

export function rootText({
  label: { key, name, value, age },
  told: caption,
  deed: action,
}: Omit<Root, "id">): string {
  if (action) return short(userActionText(action));
  if (key === "told") return caption ? short(formatCaption(caption).sentence) : "";
  const { labels, ages } = sequenceMessages();
  return short(key === "raw" ? name : labels[key](age && key !== "added" ? ages[age](name) : name, value));
}

export function rowText(row: Row): string {
  const { youDid, again } = sequenceMessages();
  const what = rootText(row);
  if (row.span !== undefined) return `${timeText(row.span)}: ${what}`;
  if (row.kind === "note") return row.deed ? youDid(what) : what;
  return `${row.isRetry ? again(what) : what}${row.count > 1 ? ` ×${row.count}` : ""}`;
}

/** A row's caption. Uses the story's caption if the row has one. */
export function rowCaptionOf(row: Row, { lanes }: SequenceView): CaptionText {
  const words = sequenceMessages();
  const [from, to] = [row.from, row.to].map((id) => lanes.filter((lane) => lane.id === id).map(nameOf)[0]);
  const aside = row.isLost ? words.isLost(to?.spoken ?? "") : row.isRetry ? words.retried : undefined;
  if (row.told) {
    const { subject, sentence, more } = formatCaption(row.told);
    return { subject: short(subject), sentence: short(sentence), more: aside ?? short(more) };
  }
  const [sentence, more] = (words.byLabel[row.label.key] ?? words.byKind[row.kind])({
    from: from?.spoken ?? "",
    to: to?.spoken ?? "",
    what: rootText(row),
    name: short(row.label.name),
    value: row.span === undefined ? row.label.value : timeText(row.span),
  });
  const actor = row.kind === "watch" ? to : from;
  // Program names are not capitalized.
  const isName = actor?.isProgram === true && row.kind !== "note" && row.kind !== "wait";
  return {
    subject: actor?.title ?? "",
    sentence: isName ? sentence : capitalize(sentence),
    more: aside ?? more,
  };
}
