/** The panel of a lab: its tasks and their results, beside Files and the view. */
import { ChevronDown, ChevronRight, Ellipsis } from "lucide-react";
import { useDeferredValue, type ReactNode } from "react";
import type { ManifestFile } from "../../../../shared/contracts/manifests";
import { labMessages } from "../../../i18n/labs";
import { learningMessages } from "../../../i18n/learning";
import { findLab } from "../../../lessons/units/labs";
import { attempt } from "../../core/actions/requests";
import { Button } from "../../core/components/button";
import { Loading } from "../../core/components/loading";
import { MenuItem } from "../../core/components/menu";
import { MenuButton } from "../../core/components/menu-button";
import { useFolders } from "../../core/files/folder-store";
import { labFolderIn, openLabFolder } from "../../core/labs/lab-folder";
import type { LoadedLab } from "../../core/labs/lab-source";
import { closeLayer, useLayer } from "../../core/navigation/navigation";
import { useCluster } from "../../core/scene/cluster-store";
import { pickResult } from "../homework/pick-result";
import { lessonMessages } from "../lessons/messages";
import { StorageWarning } from "../lessons/storage-warning";
import { Panel } from "../panel/panel";
import { Progress } from "../panel/parts";
import { toCourse, toHomework } from "../panel/way-back";
import { LinkItem } from "./link-item";
import { prepareCluster, useLabCluster } from "./lab-cluster";
import { LabFoot } from "./lab-foot";
import { LabChoice } from "./lab-list";
import { ClusterNotice, FileNotes, FolderNotice, Rejection } from "./lab-notices";
import { chooseLab, openTask, openTaskOf, showIntroduction, useLab } from "./lab-store";
import { taskStateOf, useLabTests, wasTested } from "./lab-tests";
import { LabText } from "./lab-text";
import { NextStep, useLabPlace } from "./next-step";
import { TaskItem } from "./task-item";
import { useWatchedEdits } from "./watched-edits";
import "./three-columns.css";

const NO_FILES: readonly never[] = [];

async function download(loaded: LoadedLab): Promise<void> {
  const { downloadLab } = await import("../../core/labs/download-lab");
  await downloadLab(loaded, await openLabFolder(loaded));
}

function LabMenu({ loaded }: { readonly loaded: LoadedLab }): ReactNode {
  const words = labMessages();
  const trigger = (
    <Button tone="plain" icon label={words.menu} data-menu="lab">
      <Ellipsis size="1.2em" />
    </Button>
  );
  return (
    <MenuButton trigger={trigger} align="start">
      <MenuItem
        data-action="download-lab"
        hint={words.downloadHint}
        onSelect={() => attempt(words.download, download(loaded))}
      >
        {words.download}
      </MenuItem>
      <MenuItem data-action="pick-result" onSelect={pickResult}>
        {learningMessages().continued.pick}
      </MenuItem>
      <MenuItem
        data-action="reset-lab-cluster"
        hint={words.resetHint}
        onSelect={() => attempt(words.resetCluster, prepareCluster(loaded))}
      >
        {words.resetCluster}
      </MenuItem>
      {loaded.file && <LinkItem file={loaded.file} />}
    </MenuButton>
  );
}

function Introduction({ text }: { readonly text: string }): ReactNode {
  const words = labMessages();
  const isShown = useLab((state) => state.showsIntroduction);
  const Chevron = isShown ? ChevronDown : ChevronRight;
  return (
    <section className="text-smaller leading-[1.35]" data-lab-introduction>
      <button
        type="button"
        className="flex min-h-6 items-center gap-1 text-mut hover:text-ink"
        aria-expanded={isShown}
        onClick={() => showIntroduction(!isShown)}
      >
        <Chevron size="1em" aria-hidden />
        {words.about}
      </button>
      {isShown && <LabText text={text} />}
    </section>
  );
}

interface LabProps {
  readonly loaded: LoadedLab;
  readonly files: readonly ManifestFile[];
}

function Summary({ loaded: { key, lab }, files }: LabProps): ReactNode {
  const words = labMessages();
  const tests = useLabTests();
  const states = lab.tasks.map(({ id }) => taskStateOf(tests, id, files));
  const passed = states.filter((state) => state === "passed").length;
  const hasVerdict =
    passed > 0 ||
    states.includes("untestable") ||
    lab.tasks.some(({ id }, at) => states[at] === "failed" && wasTested(tests.results.get(id)));
  return (
    <span>
      {words.lab(findLab(key)?.number)} ·{" "}
      {hasVerdict ? words.passing(passed, states.length) : lessonMessages().minutes(lab.minutes)}
    </span>
  );
}

function TaskProgress({
  loaded,
  files,
  openId,
}: LabProps & { readonly openId: string | undefined }): ReactNode {
  const words = labMessages();
  const tests = useLabTests();
  const steps = loaded.lab.tasks.map(({ id, title }) => ({
    label: `${title}: ${words.states[taskStateOf(tests, id, files)]}`,
    // Each keystroke makes a result outdated, which must not take the progress away.
    isDone: tests.results.get(id)?.passed === true,
    isCurrent: id === openId,
    onSelect: () => openTask(id),
  }));
  return <Progress label={words.tasks} steps={steps} />;
}

function Notices({ loaded, files }: LabProps): ReactNode {
  const folder = useFolders(({ folders }) => labFolderIn(folders, loaded.key));
  const hasNoticeInFiles = useFolders(({ storageError }) => storageError !== undefined);
  const isReady = useLabCluster((state) => state.prepared !== undefined);
  return (
    <>
      {!hasNoticeInFiles && <StorageWarning />}
      <ClusterNotice loaded={loaded} />
      <FolderNotice loaded={loaded} folder={folder} />
      <Rejection lab={loaded.lab} files={files} />
      {isReady && <NextStep loaded={loaded} files={files} />}
      <FileNotes files={files} />
    </>
  );
}

function Tasks({ loaded, files, openId }: LabProps & { readonly openId: string | undefined }): ReactNode {
  const words = labMessages();
  const { lab } = loaded;
  useWatchedEdits(loaded);
  return (
    <>
      {lab.introduction && <Introduction text={lab.introduction} />}
      <ol className="grid grid-cols-1" aria-label={words.tasks}>
        {lab.tasks.map((task) => (
          <TaskItem key={task.id} lab={lab} task={task} files={files} isOpen={task.id === openId} />
        ))}
      </ol>
      <div className="text-smaller leading-[1.35] text-mut">
        <LabText text={words.howTo} />
      </div>
      <LabFoot loaded={loaded} files={files} openId={openId} />
    </>
  );
}

export function LabPanel(): ReactNode {
  const words = labMessages();
  const { key = "", task } = useLayer("lab") ?? {};
  const { loaded: latest, isMissing, showsTasks } = useLab();
  // Deferred, so that the tasks are drawn in slices, and apart from Files.
  const loaded = useDeferredValue(latest);
  const openId = useLab((state) => openTaskOf(state, task));
  const files = useFolders(({ folders }) => labFolderIn(folders, loaded?.key ?? key))?.files ?? NO_FILES;
  const isReady = useLabCluster((state) => state.prepared !== undefined);
  // The controls that recover a failed worker are on the stage.
  const hasFailed = useCluster(({ status, silent }) => status === "broken" || silent);
  const { isHomework } = useLabPlace(key);
  const props = loaded && { loaded, files, openId };
  return (
    <Panel
      className="border-line sm:border-r"
      page={loaded?.key ?? ""}
      place={props && <Summary {...props} />}
      back={isHomework ? toHomework() : toCourse()}
      tools={loaded && <LabMenu loaded={loaded} />}
      close={{ label: words.close, action: "close-lab", onClick: () => closeLayer("lab") }}
      title={loaded?.lab.title ?? words.labs}
      progress={props && <TaskProgress {...props} />}
      notices={props && <Notices key={props.loaded.key} {...props} />}
      isPreparing={!isReady && !isMissing}
      data-lab={key}
      data-ready={isReady}
      data-shows-tasks={showsTasks && !hasFailed}
    >
      {props ? (
        <Tasks key={props.loaded.key} {...props} />
      ) : isMissing ? (
        <LabChoice onChoose={chooseLab} />
      ) : (
        <Loading />
      )}
    </Panel>
  );
}
