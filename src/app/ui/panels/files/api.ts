/** `kubarium.files`. */
import { isRecord } from "../../../../shared/data/record";
import { loadFolders, type Folder } from "../../core/files/folder-store";
import { labFolderId } from "../../core/files/limits";
import { openNewFolder } from "../../core/files/open-in-files";
import { useLastApply } from "../../core/files/workstation/apply-folder";
import { inputOf } from "../../core/files/workstation/folder-input";
import type { EditorProblem } from "../../core/manifest-editor/editor-problem";
import { checkFiles } from "../../core/manifest-editor/use-report";
import { getLayer } from "../../core/navigation/navigation";
import { currentScene } from "../../core/scene/cluster-store";
import { send } from "../../core/session/session-transport";
import { chartProblems, checkChart, sentResults } from "./chart/chart-problems";
import { shownPreviewOf } from "./shown-preview";
import { folderProblems, sentFiles, storedForRejections } from "./cluster-problems";
import { applyOpenFolder, requireOpenFolder } from "./panel-store";

type Texts = Readonly<Record<string, string>>;

export interface FilesApi {
  /** Opens Files with a new folder of these files, by name. In a lab, they replace those of its folder. */
  open(files: Texts): Promise<void>;
  /** The files of the open folder. */
  read(): Promise<Texts>;
  /** The problems of the open folder's current text. Lines count from 1. */
  problems(): Promise<readonly Pick<EditorProblem, "file" | "line" | "severity" | "message">[]>;
  /** Applies the open folder, and resolves with the exit code of kubectl or Helm. */
  apply(): Promise<{ readonly code: number }>;
}

const currentFolder = (): Promise<Folder> => loadFolders().then(requireOpenFolder);

export async function problemsOf(folder: Folder): Promise<readonly EditorProblem[]> {
  const { id, files } = folder;
  const { chart } = inputOf(folder);
  const checked = chart
    ? await checkChart(await shownPreviewOf(chart, true))
    : { files, report: await checkFiles(files) };
  const applied = useLastApply.getState()[id];
  const stored = await storedForRejections(applied);
  const entries = await send({ t: "applied-entries" });
  const cluster = { problems: currentScene()?.problems ?? [], applied, stored };
  if (!("chart" in checked))
    return folderProblems(checked, { ...cluster, sent: sentFiles(id, entries) }, true);
  const revisions = await send({ t: "release-manifest", release: checked.chart.input.release });
  return chartProblems(checked, { ...cluster, sent: sentResults(entries, applied, revisions) }, true);
}

export const filesApi: FilesApi = {
  async open(texts) {
    if (!isRecord(texts) || !Object.values(texts).every((text) => typeof text === "string"))
      throw new Error('files.open takes the texts by their names, such as { "web.yaml": text }');
    const files = Object.entries(texts).map(([name, text]) => ({ name, text }));
    const key = getLayer("lab")?.key;
    await (key ? openNewFolder(`lab-${key}`, files, labFolderId(key)) : openNewFolder("app", files));
  },
  read: async () => Object.fromEntries((await currentFolder()).files.map(({ name, text }) => [name, text])),
  async problems() {
    return (await problemsOf(await currentFolder()))
      .filter(({ origin }) => origin !== "earlier")
      .map(({ file, line, severity, message }) => ({
        file,
        line,
        severity,
        message,
      }));
  },
  async apply() {
    await loadFolders();
    return { code: (await applyOpenFolder()).code };
  },
};
