import { text } from "../../../i18n/text";
import { editEntity, editsOnlyFiles } from "./file-editors";
import { attempt } from "./requests";
import type { Action, ActionContext } from "./types";

function isUserObject({ scene, entity }: ActionContext): boolean {
  const { kind = "", id = "" } = entity ?? {};
  const pod = kind === "pod" ? scene?.pods[id] : undefined;
  if (pod) return pod.recorded && pod.namespace !== "kube-system";
  return (
    /^(?:workload|service|policy|volume|object)$/.test(kind) && !/(?:^|\/)kube-system\/|^nodes\//.test(id)
  );
}

export const openInFilesAction: Action = {
  id: "open-in-files",
  group: "selected",
  label: () => text.menu.openInFiles,
  shown: isUserObject,
  perform({ entity }) {
    if (editsOnlyFiles()) editEntity(entity);
    else if (entity)
      attempt(
        text.menu.openInFiles,
        import("../files/open-object").then((files) => files.openObjectInFiles(entity)),
      );
  },
};
