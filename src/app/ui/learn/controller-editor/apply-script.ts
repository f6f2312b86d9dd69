/** Builds the kubectl commands of Run as one script, so that one Undo reverts them all. */
import { SOURCE_FILE } from "../../../../shared/contracts/controller";
import {
  CONTROLLER_NAME,
  controllerManifests,
  type Manifest,
} from "../../../../shared/kubernetes/controller-manifests";
import { shellWord } from "../../../../shared/text/shell-word";

export interface RunObjects {
  /** Objects that are applied on every run. */
  readonly setup: readonly Manifest[];
  /** Sample objects. They are created only if absent, to preserve the user's changes. */
  readonly samples: readonly Manifest[];
}

function kubectl(command: string, items: readonly Manifest[]): string {
  const list = JSON.stringify({ apiVersion: "v1", kind: "List", items });
  return `kubectl ${command} -f - <<< ${shellWord(list)}`;
}

/** @param replacesPod starts a new pod even if the source is unchanged */
export function applyScript(source: string, { setup, samples }: RunObjects, replacesPod: boolean): string {
  const definitions = setup.filter(({ kind }) => kind === "CustomResourceDefinition");
  const others = setup.filter((object) => !definitions.includes(object));
  const names = definitions.map(({ metadata }) => shellWord(`crd/${metadata.name}`)).join(" ");
  const steps = [
    names && `${kubectl("apply", definitions)} && kubectl wait --for=condition=Established ${names}`,
    others.length > 0 && kubectl("apply", others),
    ...samples.map(
      (sample) => `{ ${kubectl("get", [sample])} 2>/dev/null || ${kubectl("create", [sample])}; }`,
    ),
    replacesPod && `kubectl delete pod -n default -l app=${CONTROLLER_NAME} --wait=false`,
    kubectl("apply", controllerManifests(source)),
  ];
  // The first line names the action in the timeline.
  return `# run ${SOURCE_FILE}\n${steps.filter(Boolean).join(" &&\n")}`;
}
