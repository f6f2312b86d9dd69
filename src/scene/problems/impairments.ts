/** Finds the fault or cut link behind a symptom on machines that still run. */
import { runsWorkloads } from "../../shared/contracts/machine-roles";
import type { HostView } from "../model/hosts";
import type { ActiveFault, Problem } from "../model/problems";
import type { ProblemInput } from "./input";

type Problems = readonly Problem[];

const BAD_LINKS: readonly ActiveFault[] = ["slow-link", "lossy-link"];

export const faultOn = (all: Problems, host: string, faults: readonly ActiveFault[]): Problem | undefined =>
  all.find(({ key, values }) => key === "fault" && values.target === host && faults.includes(values.fault));

/** The problem under which a cut between the host and one of these peers is listed. */
export function cutOf(
  { links, hosts }: ProblemInput,
  all: Problems,
  host: string,
  isPeer: (peer: HostView) => boolean,
): Problem | undefined {
  const peers = [...links.values()]
    .filter(({ a, b, cutAB, cutBA }) => (cutAB || cutBA) && (a === host || b === host))
    .flatMap(({ a, b }) => hosts.get(a === host ? b : a) ?? [])
    .filter(isPeer);
  const cuts = all.filter((problem) => problem.key === "link-cut");
  const ofPeer = cuts.find(({ subject }) => peers.some(({ id }) => id === subject.id));
  return ofPeer ?? (peers.length > 0 ? cuts.find(({ subject }) => subject.id === host) : undefined);
}

/** The problem that keeps a master's etcd from committing in time. */
export const etcdImpairmentOf = (input: ProblemInput, all: Problems, host: string): Problem | undefined =>
  cutOf(input, all, host, ({ kind }) => kind === "master") ?? faultOn(all, host, ["slow-disk", ...BAD_LINKS]);

/** The problem that delays the writes of all clients. */
export const writeImpairmentOf = (input: ProblemInput, all: Problems): Problem | undefined =>
  input.cluster.machines.masters.map(({ name }) => etcdImpairmentOf(input, all, name)).find(Boolean);

/** The slow or lossy link of a node that forwards users' requests. */
export const forwardingImpairmentOf = (
  { hosts, cluster }: ProblemInput,
  all: Problems,
): Problem | undefined =>
  [...hosts.values()]
    .filter(({ kind }) => runsWorkloads(kind, cluster.config.controlPlane))
    .map(({ id }) => faultOn(all, id, BAD_LINKS))
    .find(Boolean);
