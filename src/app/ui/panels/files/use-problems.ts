/** Checks the open folder during typing, and joins its problems with those in the cluster. */
import { useCallback, useMemo } from "react";
import { shallow } from "zustand/shallow";
import type { SentRevision } from "../../../../shared/contracts/folders";
import type { ManifestReport } from "../../../../shared/contracts/manifests";
import type { Folder } from "../../core/files/folder-store";
import { useLastApply } from "../../core/files/workstation/apply-folder";
import type { ChartPreview } from "../../core/files/workstation/chart-preview";
import type { FolderChart } from "../../core/files/workstation/folder-input";
import type { EditorProblem } from "../../core/manifest-editor/editor-problem";
import type { TypedLines } from "../../core/manifest-editor/typed-lines";
import { PAUSE_MS, useResponse } from "../../core/manifest-editor/use-report";
import { useHeldLines, useShownReport } from "../../core/manifest-editor/use-shown-report";
import { useConcealsLinks } from "../../core/scene/concealed-links";
import { useProblems } from "../../core/scene/problems";
import { useQuery } from "../../core/scene/use-query";
import { send } from "../../core/session/session-transport";
import { chartProblems, checkChart, objectsInTemplates, sentResults } from "./chart/chart-problems";
import { shownPreviewOf } from "./shown-preview";
import { folderProblems, sentFiles, storedForRejections, type ClusterInput } from "./cluster-problems";

export interface CheckedFolder {
  /** For a chart, it holds only the objects of the result. */
  readonly report: ManifestReport | undefined;
  readonly problems: readonly EditorProblem[];
  /** The lines of the problems refer to the open file's current text. */
  readonly isCurrent: boolean;
  readonly onTyping: (lines: TypedLines | undefined) => void;
  /** A chart's newest rendering, which does not wait for a pause in typing. */
  readonly preview?: ChartPreview | undefined;
}

interface Sent {
  readonly entries: Readonly<Record<string, number>>;
  /** Of the chart's release. */
  readonly revisions: readonly SentRevision[];
}

const NONE: readonly never[] = [];
const NOTHING_SENT: Sent = { entries: {}, revisions: NONE };

/** An equal result keeps its reference, so that a playing cluster does not render the panel again and again. */
function sentQuery(release: string | undefined): () => Promise<Sent> {
  let last = NOTHING_SENT;
  return async () => {
    const entries = await send({ t: "applied-entries" });
    if (shallow(entries, last.entries)) return last;
    const revisions = release === undefined ? NONE : await send({ t: "release-manifest", release });
    return (last = { entries, revisions });
  };
}

function useClusterInput(folderId: string, release: string | undefined): ClusterInput {
  const all = useProblems();
  // A line of the manifest would give away the answer to a question or an incident.
  const problems = (useConcealsLinks() ? undefined : all) ?? NONE;
  const applied = useLastApply((state) => state[folderId]);
  const response = useQuery(useCallback((at?: number) => storedForRejections(applied, at), [applied]));
  const stored = response instanceof Error ? NONE : (response ?? NONE);
  const queried = useQuery(useMemo(() => sentQuery(release), [release]));
  const { entries, revisions } = queried instanceof Error ? NOTHING_SENT : (queried ?? NOTHING_SENT);
  return useMemo(() => {
    const sent =
      release === undefined ? sentFiles(folderId, entries) : sentResults(entries, applied, revisions);
    return { problems, applied, sent, stored };
  }, [problems, applied, stored, entries, revisions, folderId, release]);
}

function useManifests(
  files: Folder["files"] | undefined,
  open: string,
  cluster: ClusterInput,
): CheckedFolder {
  const { checked, onTyping } = useShownReport(files, open);
  const problems = useMemo(() => (checked ? folderProblems(checked, cluster) : NONE), [checked, cluster]);
  const textIn = (all: typeof files): string | undefined => all?.find(({ name }) => name === open)?.text;
  return { report: checked?.report, problems, isCurrent: textIn(checked?.files) === textIn(files), onTyping };
}

function useChart(chart: FolderChart | undefined, open: string, cluster: ClusterInput): CheckedFolder {
  const preview = useResponse(chart, shownPreviewOf, 0);
  const checked = useResponse(preview, checkChart, PAUSE_MS);
  const isCurrent = checked?.chart === chart;
  const [held, onTyping] = useHeldLines(isCurrent);
  const all = useMemo(() => (checked ? chartProblems(checked, cluster) : NONE), [checked, cluster]);
  const failure = checked?.render.error;
  const problems = useMemo(() => {
    if (!held) return all;
    // Half an action or half a key breaks other lines and other files too.
    const isHeld = ({ origin, file, line }: EditorProblem): boolean =>
      origin === "file" &&
      (failure !== undefined || (file === open && line >= held.first && line <= held.last));
    return all.filter((problem) => !isHeld(problem));
  }, [all, held, failure, open]);
  const report = useMemo(
    () => checked && { objects: objectsInTemplates(checked), problems: NONE, toolInputs: NONE },
    [checked],
  );
  return { report, problems, isCurrent, onTyping, preview };
}

/** @param chart must be referentially stable */
export function useCheckedFolder(
  folder: Folder,
  chart: FolderChart | undefined,
  open: string,
): CheckedFolder {
  const cluster = useClusterInput(folder.id, chart?.input.release);
  const ofManifests = useManifests(chart ? undefined : folder.files, open, cluster);
  const ofChart = useChart(chart, open, cluster);
  return chart ? ofChart : ofManifests;
}
