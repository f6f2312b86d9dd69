/** Explains the wrong output of a command by the pods that the test's requests have reached. */
import { objectKey } from "../../kubernetes/api/objects/meta";
import type { ApiObject, Pod } from "../../kubernetes/api/types";
import { shellLine } from "../../shared/text/shell-word";
import type { CheckContext } from "../lessons/judge/check-evaluator";
import { successfulOutput } from "../lessons/judge/command-result";
import { RELEASE_ANNOTATION } from "./submission/manifest";
import type { TestCluster } from "./test-cluster";
import type { Diagnosis } from "../../cluster/diagnosis/diagnosis";
import { containersOf } from "../../cluster/diagnosis/evidence";
import { literalArgument } from "../../cluster/diagnosis/container-exit";
import { configMapMount, lostData, type Mount } from "../../cluster/diagnosis/mounts";

/** A new file system has the directory `lost+found`. */
function isEmpty({ outputOf }: TestCluster, { metadata }: Pod, { container, path }: Mount): boolean {
  const exec = ["kubectl", "exec", metadata.name, "-n", metadata.namespace, "-c", container];
  const files = successfulOutput(shellLine([...exec, "--", "ls", "-A", path]), outputOf);
  return files === "" || files === "lost+found";
}

/** A test that names a release does not thereby mean its ConfigMap. */
const isNamedAfterRelease = ({ metadata }: ApiObject): boolean =>
  metadata.annotations?.[RELEASE_ANNOTATION] === metadata.name;

/** @param isNamed whether the test has named the object with this key */
export function findingOfServers(
  session: TestCluster,
  { begin }: CheckContext,
  isNamed: (key: string) => boolean,
): Diagnosis | undefined {
  const { recorded, traces } = session.cluster;
  const keys = new Set(traces.flatMap(({ hops }) => hops.findLast((hop) => hop.kind === "pod")?.pod ?? []));
  for (const pod of [...keys].flatMap((key) => recorded.pods.get(key) ?? [])) {
    const { namespace, uid } = pod.metadata;
    const configMap = [...recorded.configMaps.values()].find(
      (one) => one.metadata.namespace === namespace && isNamed(objectKey(one)) && !isNamedAfterRelease(one),
    );
    const finding =
      containersOf(recorded, pod).map(literalArgument).find(Boolean) ??
      (begin.pods[uid] === undefined
        ? lostData(recorded, pod, (mount) => isEmpty(session, pod, mount))
        : undefined) ??
      (configMap && configMapMount(recorded, pod, configMap.metadata.name));
    if (finding) return finding;
  }
  return undefined;
}
