/** Finds mistakes in a pod's spec that no status or event names. */
import { podField } from "../../cluster/diagnosis/fields";
import { containerProblems } from "../../cluster/diagnosis/pod";
import type { Recorded } from "../../cluster/recorded";
import { storageClassOf } from "../../kubernetes/api/kinds/volume-parts";
import { conditionHolds, isPodActive, objectKey } from "../../kubernetes/api/objects/meta";
import { claimKeysOf } from "../../kubernetes/api/objects/pod-claims";
import { ownContainers } from "../../kubernetes/api/objects/restarts";
import type { Container, PersistentVolumeClaim, Pod } from "../../kubernetes/api/types";
import { compareText } from "../../shared/text/compare";
import type { Finding } from "../../shared/contracts/lab-findings";
import { shellLine } from "../../shared/text/shell-word";
import { shorten } from "../../shared/text/shorten";
import type { TestCluster } from "./test-cluster";

const MAX_LOG_CHARS = 200;

/** A whole argument, or an option's whole value. A longer text may be a script, which its shell expands. */
const REFERENCE = /^(?:-[\w-]+=)?(?<text>\$(?:\((?<name>\w+)\)|\{?(?<bare>[A-Z_][A-Z\d_]*)\}?))$/;
const SCRIPT_OPTION = /^-[a-z]*c$/;
/** The kubelet adds such variables for each Service. */
const SERVICE_VARIABLE = /_(?:SERVICE_HOST|PORT)(?:_|$)/;

/** The keys of `envFrom` are not looked up, so it may define any name. */
const mayDefine = ({ env = [], envFrom = [] }: Container, name: string): boolean =>
  envFrom.length > 0 || SERVICE_VARIABLE.test(name) || env.some((one) => one.name === name);

/** An argument that looks like a variable, but reaches the program as it is written. */
export function literalArgument({ spec }: Pick<Pod, "spec">): Finding | undefined {
  for (const container of ownContainers(spec)) {
    const words = [...(container.command ?? []), ...(container.args ?? [])];
    const script = words.findIndex((word) => SCRIPT_OPTION.test(word));
    for (const word of script < 0 ? words : words.slice(0, script)) {
      const { text, name, bare } = REFERENCE.exec(word)?.groups ?? {};
      const values = { container: container.name, text: text ?? "" };
      if (bare) return { type: "no-parentheses", ...values, variable: bare };
      if (name && !mayDefine(container, name))
        return { type: "undefined-variable", ...values, variable: name };
    }
  }
  return undefined;
}

/** The runtime's error quotes the program that it could not execute. */
function replacedProgram(recorded: Recorded, pod: Pod): Finding | undefined {
  for (const { message, container, isInit } of containerProblems(pod)) {
    const list = isInit ? "initContainers" : "containers";
    const containers = pod.spec[list] ?? [];
    const index = containers.findIndex(({ name }) => name === container);
    const [program] = containers[index]?.command ?? [];
    if (program !== undefined && message.includes(`exec: "${program}"`))
      return { type: "command", program, check: podField(recorded, pod, `${list}[${index}].command`) };
  }
  return undefined;
}

/** A class needs no object if its volumes are created by hand. */
function unknownClass(recorded: Recorded, claim: PersistentVolumeClaim): Finding | undefined {
  const name = storageClassOf(claim);
  if (!name || claim.status.phase !== "Pending" || recorded.storageClasses.get(name)) return undefined;
  if ([...recorded.persistentVolumes.values()].some((one) => storageClassOf(one) === name)) return undefined;
  const classes = [...recorded.storageClasses.values()].map(({ metadata }) => metadata.name);
  return { type: "unknown-class", claim: claim.metadata.name, name, classes: classes.toSorted(compareText) };
}

/** A pod has no sandbox until its volumes are mounted. */
const hasVolumes = ({ status }: Pod): boolean =>
  conditionHolds(status.conditions, "PodReadyToStartContainers");

function claimOnOtherNode(recorded: Recorded, pod: Pod, claim: PersistentVolumeClaim): Finding | undefined {
  const volume = recorded.persistentVolumes.get(claim.spec.volumeName ?? "");
  const isExclusive = volume?.spec.csi && volume.spec.accessModes?.every((mode) => mode === "ReadWriteOnce");
  if (!isExclusive || !pod.spec.nodeName || hasVolumes(pod)) return undefined;
  const holder = [...recorded.pods.values()].find(
    (other) =>
      other.spec.nodeName !== pod.spec.nodeName &&
      isPodActive(other) &&
      hasVolumes(other) &&
      claimKeysOf(other).includes(objectKey(claim)),
  );
  if (holder === undefined) return undefined;
  const names = { claim: claim.metadata.name, waiting: pod.metadata.name, pod: holder.metadata.name };
  return { type: "attached", ...names, node: holder.spec.nodeName ?? "" };
}

function lastLogLine({ outputOf }: TestCluster, pod: Pod): Finding | undefined {
  const { namespace, name } = pod.metadata;
  const { container } = containerProblems(pod).find(({ cause }) => cause === "crash") ?? {};
  if (container === undefined) return undefined;
  const line = shellLine(["kubectl", "logs", name, "-n", namespace, "-c", container, "--tail=1"]);
  const text = shorten(outputOf(`${line} 2>/dev/null`).trim(), MAX_LOG_CHARS);
  return text === "" ? undefined : { type: "last-log-line", container, text };
}

/** The reason for which a pod does not start or keeps failing. */
export function findingOfFailingPod(session: TestCluster, pod: Pod): Finding | undefined {
  const { recorded } = session.cluster;
  const ofClaims = claimKeysOf(pod)
    .flatMap((key) => recorded.persistentVolumeClaims.get(key) ?? [])
    .map((claim) => unknownClass(recorded, claim) ?? claimOnOtherNode(recorded, pod, claim));
  const crashes = containerProblems(pod).some(({ cause }) => cause === "crash");
  return (
    ofClaims.find(Boolean) ??
    replacedProgram(recorded, pod) ??
    (crashes ? (literalArgument(pod) ?? lastLogLine(session, pod)) : undefined)
  );
}
