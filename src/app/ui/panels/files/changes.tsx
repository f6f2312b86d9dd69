/** Show changes: the diff of the folder against the cluster. */
import { useEffect, useState, type ReactNode } from "react";
import { chartMessages, fileMessages } from "../../../i18n/files";
import { Loading } from "../../core/components/loading";
import type { Folder } from "../../core/files/folder-store";
import { folderChanges, type FolderChanges } from "../../core/files/workstation/folder-changes";
import type { FolderInput } from "../../core/files/workstation/folder-input";
import { useCluster } from "../../core/scene/cluster-store";
import { objectLabel } from "./object-label";

const COLOURS: Readonly<Record<string, string | undefined>> = {
  "+": "text-good",
  "-": "text-bad",
  "@": "text-mut",
};

function Diff({ diff }: { readonly diff: string }): ReactNode {
  // One element for each run of similar lines, since a new file may have thousands.
  const runs = diff.match(/^(.).*\n?(?:\1.*\n?)*/gm) ?? [];
  return (
    <pre translate="no" className="mono text-smaller whitespace-pre-wrap wrap-anywhere">
      {runs.map((run, index) => (
        <span key={index} className={COLOURS[run.charAt(0)]}>
          {run}
        </span>
      ))}
    </pre>
  );
}

interface Props {
  readonly folder: Folder;
  readonly input: FolderInput;
}

function useChanges({ folder, input }: Props): FolderChanges | undefined {
  const [changes, setChanges] = useState<FolderChanges>();
  const cluster = useCluster(({ epoch, clock }) => `${epoch} ${clock.done}`);
  useEffect(() => {
    let isCancelled = false;
    void folderChanges(folder, input)
      .catch((error: unknown) => ({
        diffs: [],
        errors: error instanceof Error ? error.message : String(error),
      }))
      .then((result) => isCancelled || setChanges(result));
    return () => void (isCancelled = true);
    // oxlint-disable-next-line react/exhaustive-effect-dependencies -- each command may change the diff
  }, [folder, input, cluster]);
  return changes;
}

export function Changes(props: Props): ReactNode {
  const words = fileMessages();
  const changes = useChanges(props);
  return (
    <div
      className="grid flex-1 content-start gap-[0.8em] overflow-auto px-[0.8em] py-[0.4em] -outline-offset-2"
      role="region"
      aria-label={words.changes}
      tabIndex={0}
      data-files-changes
    >
      {!changes && <Loading />}
      {changes?.errors && (
        <pre translate="no" className="mono text-smaller whitespace-pre-wrap text-bad wrap-anywhere">
          {changes.errors}
        </pre>
      )}
      {changes?.errors === "" && changes.diffs.length === 0 && (
        <p role="status">{props.input.chart ? chartMessages().noChanges : words.noChanges}</p>
      )}
      {changes?.diffs.map((one, index) => (
        <section key={index} className="[contain-intrinsic-size:auto_12em] [content-visibility:auto]">
          <h2 className="font-semibold wrap-anywhere">
            <span translate="no">{objectLabel(one)}</span>{" "}
            {one.isNew && <span className="text-good">({words.isNew})</span>}
            {one.isDeleted && <span className="text-bad">({chartMessages().isDeleted})</span>}
          </h2>
          <Diff diff={one.diff} />
        </section>
      ))}
    </div>
  );
}
