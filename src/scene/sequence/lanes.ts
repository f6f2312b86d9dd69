/** The participants of a sequence diagram and their left-to-right order. */
import { isComponent, USER_CONTROLLER } from "../../shared/contracts/components";
import { afterFirst, baseName, firstPart } from "../../shared/text/path";
import { at, textIn } from "../../shared/data/record";
import { RequestRound } from "../../kubernetes/apiserver/request-round";
import type { Cluster } from "../../cluster/cluster";
import type { Round } from "../../machine/kernel/round";
import type { Fact } from "../../machine/kernel/trace";
import { pathOf } from "../narration/path";
import { shortPodName } from "../pod-name";
import type { Lane } from "./types";

export const API_SERVER = "kube-apiserver";
export const YOU = "you";

/** A process, or one controller in it. Participants with the same `lane` are drawn as one. */
export interface Participant {
  readonly lane: string;
  readonly id: string;
  readonly host: string;
  readonly process: string;
  readonly loop: string;
}

/** The participant for a process id. Instances on different machines share a lane. */
export function participantOf(id: string, loop = ""): Participant {
  const [host, name] = [firstPart(id), afterFirst(id)];
  if (host === "workstation") return { lane: YOU, id, host, process: "", loop: "" };
  const process = isComponent(baseName(name)) ? baseName(name) : shortPodName(firstPart(name));
  return { lane: `${process}/${loop}`, id, host, process, loop };
}

/** A participant with its own lane. */
export function processParticipant(id: string): Participant {
  const party = participantOf(id);
  return party.lane === YOU ? party : { ...party, lane: id };
}

/** Identifies a controller by its calling round or User-Agent header. */
export function senderOf(id: string, request: unknown, caller: Round | undefined): Participant {
  if (!id.endsWith("controller-manager")) return participantOf(id);
  const [, named = ""] = textIn(at(request, "headers"), "user-agent").split("/");
  return participantOf(id, firstPart(caller?.loop ?? "") || (named.includes("controller") ? named : ""));
}

export function requestBehind({ kernel }: Cluster, { id }: Fact): RequestRound | undefined {
  const round = kernel.rounds?.roundByFact.get(id);
  return round instanceof RequestRound ? round : undefined;
}

export function writerOf(cluster: Cluster, fact: Fact<"object">): Participant {
  const round = requestBehind(cluster, fact);
  return round && round.user?.name === fact.data.user
    ? senderOf(round.client.id, round.request, round.caller)
    : participantOf(pathOf(cluster, fact)[0] ?? "");
}

const ORDER = [
  "",
  API_SERVER,
  "etcd",
  "kube-controller-manager",
  "cloud-controller-manager",
  "kube-scheduler",
  "kubelet",
  "containerd",
];

const rankOf = ({ process }: Lane): number =>
  ORDER.includes(process) ? ORDER.indexOf(process) : ORDER.length;

/** Orders controllers by first appearance, and instances of one process by host. */
export function lanesOf(parties: Iterable<Participant>): Lane[] {
  const found = new Map<string, { party: Participant; hosts: Set<string> }>();
  for (const party of parties)
    found.set(party.lane, {
      party,
      hosts: (found.get(party.lane)?.hosts ?? new Set<string>()).add(party.host),
    });
  const lanes = [...found.values()].map(({ party: { lane, process, loop, host }, hosts }): Lane => ({
    id: lane,
    process,
    loop,
    hosts: [...hosts],
    place: isComponent(process)
      ? { component: process, host, loop: loop || undefined }
      : process.startsWith(`${USER_CONTROLLER}-`)
        ? { component: USER_CONTROLLER }
        : null,
  }));
  const nameOf = ({ id, loop }: Lane): string => (loop === "" ? id : "~");
  return lanes.sort(
    (a, b) => rankOf(a) - rankOf(b) || Number(nameOf(a) > nameOf(b)) - Number(nameOf(a) < nameOf(b)),
  );
}
