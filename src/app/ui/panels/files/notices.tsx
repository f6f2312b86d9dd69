/** The messages below the problems: of the storage, of the last Apply, and of removed objects. */
import { clsx } from "clsx";
import type { ReactNode } from "react";
import type { ManifestObject, ManifestReport } from "../../../../shared/contracts/manifests";
import { fileMessages } from "../../../i18n/files";
import { text } from "../../../i18n/text";
import { installIngressAction } from "../../core/actions/installing";
import { contextOf, isEnabled, perform } from "../../core/actions/registry";
import { attempt } from "../../core/actions/requests";
import { Button } from "../../core/components/button";
import { styled } from "../../core/components/styled";
import { useFolders, type Folder } from "../../core/files/folder-store";
import { useLastApply } from "../../core/files/workstation/apply-folder";
import { deleteRemovedObject, useRemovedObjects } from "../../core/files/workstation/removed-objects";
import { isKustomization } from "../../core/files/workstation/kubectl-input";
import { useBrokenLinks } from "../../core/scene/broken-links";
import { useCluster } from "../../core/scene/cluster-store";
import { keyOf } from "./cluster-problems";
import { download } from "./folder-actions";
import { objectLabel } from "./object-label";
import { pressApply, usePanel } from "./panel-store";

const MAX_REMOVED = 50;

const Notice = styled(
  "p",
  "flex items-center justify-between gap-[0.6em] px-[0.8em] py-[0.3em] wrap-anywhere",
);

interface Props {
  readonly folder: Folder;
}

export function StorageNotice({ folder }: Props): ReactNode {
  const words = fileMessages();
  const error = useFolders((state) => state.storageError);
  return (
    error && (
      <Notice className="text-bad" role="alert">
        <span>{words.storage[error]}</span>
        <Button onClick={() => download(folder)}>{words.download}</Button>
      </Notice>
    )
  );
}

export function RemovedObjects({
  folder,
  report,
}: Props & { readonly report: ManifestReport | undefined }): ReactNode {
  const words = fileMessages();
  return useRemovedObjects(folder, report)
    .slice(0, MAX_REMOVED)
    .map((object) => {
      const label = objectLabel(object);
      return (
        <Notice key={`${object.resource} ${label}`} data-removed-object={object.kind}>
          <span>{words.removed(label)}</span>
          <Button
            aria-label={words.deleteObject(label)}
            onClick={() => attempt(words.deleteObject(label), deleteRemovedObject(object))}
          >
            {words.delete}
          </Button>
        </Notice>
      );
    });
}

/** The first Apply to an existing object prints a long warning, which would push the result out of view. */
const withWarningsLast = (output: string): string =>
  output
    .trimEnd()
    .split("\n")
    .toSorted((a, b) => Number(a.startsWith("Warning:")) - Number(b.startsWith("Warning:")))
    .join("\n");

/** The line that an Ingress without a controller points to is usually right. */
export function IngressOffer({ objects }: { readonly objects: readonly ManifestObject[] }): ReactNode {
  const isUnserved = useBrokenLinks().some(
    ({ key, link }) =>
      key === "no-controller" && objects.some((one) => one.kind === "Ingress" && keyOf(one) === link?.from),
  );
  const canInstall = useCluster(() => isUnserved && isEnabled(installIngressAction, contextOf()));
  return (
    canInstall && (
      <Notice>
        <Button onClick={() => perform(installIngressAction)}>{text.menu.installIngress}</Button>
      </Notice>
    )
  );
}

/** kubectl reads only some of a folder's files, unless a kustomization names them. */
export function SkippedNotice({ folder, file }: Props & { readonly file: string }): ReactNode {
  const isSkipped = !/\.(?:json|ya?ml)$/.test(file) && !isKustomization(folder);
  return (
    isSkipped && (
      <Notice className="text-mut" data-skipped>
        {fileMessages().skipped}
      </Notice>
    )
  );
}

/** kubectl's output stays until the next edit. */
export function ApplyOutput({ folder }: Props): ReactNode {
  const words = fileMessages();
  const applied = useLastApply((state) => state[folder.id]);
  const isRunning = usePanel((state) => state.runningApplies > 0);
  const failure = usePanel((state) => state.failure);
  const result = applied?.files === folder.files && !isRunning && !failure ? applied : undefined;
  return (
    <div role="status" data-apply-output>
      {isRunning && <Notice className="text-mut">{words.applying}</Notice>}
      {failure && <Notice className="text-bad">{failure}</Notice>}
      {result?.isOrderOnly && (
        <Notice>
          <span>{words.orderOnly}</span>
          <Button onClick={pressApply}>{words.applyAgain}</Button>
        </Notice>
      )}
      {result && (
        <pre
          translate="no"
          role="group"
          aria-label={words.output}
          tabIndex={0}
          className={clsx(
            "mono max-h-[calc(12lh+0.6em)] overflow-auto px-[0.93em] py-[0.3em] text-[0.86em] -outline-offset-2",
            "whitespace-pre-wrap wrap-anywhere in-data-slide:max-h-[calc(4lh+0.6em)]",
            result.code === 0 ? "text-mut" : "border-l-3 border-bad",
          )}
        >
          {withWarningsLast(result.output)}
        </pre>
      )}
    </div>
  );
}
