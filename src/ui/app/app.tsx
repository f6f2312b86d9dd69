/** The page layout: top and bottom bars, the stage, and overlays. */
import { lazy, useEffect } from "react";
import type { ReactNode } from "react";
import { Loading } from "../components/loading";
import { Staggered } from "../components/staggered";
import { LazyBoundary } from "../components/lazy-boundary";
import { useMedia } from "../hooks/use-media";
import { useStateAbove } from "../stage/camera/use-state-above";
import { clockText, text } from "../../i18n/text";
import { useClasses } from "../store/classes";
import { useCluster } from "../store/cluster-store";
import type { ClusterState } from "../store/cluster-store";
import { useSandboxPrompt } from "../store/code-consent";
import { useController } from "../store/controller";
import { leaveInside, useInside } from "../store/inside";
import { embedded, openPanel, toast, useUi } from "../store/ui-store";
import { useViewState } from "../store/view";
import { FloatingActions } from "../stage/selection/floating-actions";
import { PhoneStage } from "../stage/phone-stage";
import { SideBelow } from "../stage/panels/side";
import { Caption } from "../story/caption";
import { Offers } from "../story/offers";
import { PastNote } from "../timeline/past-note";
import { TransportBar } from "../timeline/transport-bar";
import { installBackNavigation } from "./back-navigation";
import { ConnectMark } from "./connect-mark";
import { ContextMenu } from "./context-menu";
import { CrashScreen } from "./crash-screen";
import { Dock } from "./dock";
import { ConfirmShortcut } from "./confirm-shortcut";
import { Health } from "./health";
import { PresentLayer } from "./present-layer";
import { onPartError } from "./part-error";
import { PromptField } from "./prompt-field";
import { UnresponsiveNote } from "./unresponsive-note";
import { Starting } from "./starting";
import { Toasts } from "./toasts";
import { TopBar } from "./top-bar";
import { useKeys } from "./use-keys";
import { ExportMenu, ViewBar } from "./view-bar";
import { lazyExtra } from "../components/lazy-extra";

/** A phone in either orientation. */
const SMALL = "(width < 640px), (height < 480px) and (width < 1000px)";

/** Phones have their own stage, so the large one is preloaded only on larger screens. */
const loadStage = () => import("../stage/stage");
export const stagePreloaded: Promise<unknown> =
  typeof matchMedia === "function" && !matchMedia(SMALL).matches
    ? loadStage().catch(() => undefined)
    : Promise.resolve();
const Stage = lazy(() => loadStage().then((m) => ({ default: m.Stage })));

const Inspector = lazy(() => import("../inspector/inspector").then((m) => ({ default: m.Inspector })));
const BrowserPanel = lazy(() =>
  import("../browser/browser-panel").then((m) => ({ default: m.BrowserPanel })),
);
const Outline = lazy(() => import("../outline/outline").then((m) => ({ default: m.Outline })));
const Legend = lazy(() => import("../help/legend").then((m) => ({ default: m.Legend })));
const HelpOverlay = lazy(() => import("../help/help-overlay").then((m) => ({ default: m.HelpOverlay })));
const Compare = lazy(() => import("../stage/panels/compare").then((m) => ({ default: m.Compare })));
const Inside = lazy(() => import("../inside/inside").then((m) => ({ default: m.Inside })));
const Tour = lazy(() => import("../inside/tour/tour").then((m) => ({ default: m.Tour })));
const Diagram = lazy(() => import("./diagram").then((m) => ({ default: m.Diagram })));
const WhatIf = lazy(() => import("../scenarios/what-if").then((m) => ({ default: m.WhatIf })));
const loadEditor = () => import("../controller/controller-pane");
const ControllerPane = lazy(() => loadEditor().then((m) => ({ default: m.ControllerPane })));
const TestResults = lazy(() => loadEditor().then((m) => ({ default: m.PaneTestResults })));
const TestRunBar = lazy(() => loadEditor().then((m) => ({ default: m.TestRunBar })));
const TwinRow = lazy(() => import("./twin-mark").then((m) => ({ default: m.TwinRow })));
const LessonPanel = lazy(() => import("../lessons/lesson-panel").then((m) => ({ default: m.LessonPanel })));
const ChecklistPanel = lazy(() =>
  import("../checklist/checklist-panel").then((m) => ({ default: m.ChecklistPanel })),
);
/** The stage starts leading the class once this module has loaded. */
const ClassButtons = lazy(async () => {
  const { beginLeading, ClassButtons } = await import("../classroom/class-buttons");
  beginLeading();
  return { default: ClassButtons };
});
const KeepDialog = lazy(() =>
  import("../persistence/share-dialog").then((m) => ({ default: m.ShareDialog })),
);
const ConnectDialog = lazy(() => import("./connect-dialog").then((m) => ({ default: m.ConnectDialog })));
const NewClusterDialog = lazy(() =>
  import("./new-cluster-form").then((m) => ({ default: m.NewClusterDialog })),
);
const ReadingNote = lazy(() =>
  import("../persistence/import-progress").then((m) => ({ default: m.DumpImportProgress })),
);
const KeptOffer = lazy(() =>
  import("../persistence/restore-prompt").then((m) => ({ default: m.RestorePrompt })),
);
const LessonSearch = lazy(() =>
  import("../lessons/lesson-search").then((m) => ({ default: m.LessonSearch })),
);
const CommandPalette = lazy(() =>
  import("../help/command-palette").then((m) => ({ default: m.CommandPalette })),
);
const SandboxDialog = lazy(() => import("./sandbox-dialog").then((m) => ({ default: m.SandboxDialog })));
const SymbolTooltip = lazyExtra<object>(async () => (await import("../help/symbol-tooltip")).SymbolTooltip);

/** Warns when a session saved by another build replays differently. */
function useDivergenceToast(): void {
  const time = useCluster(({ differsFrom, folded }) =>
    differsFrom === null ? null : Math.max(0, differsFrom - (folded?.scene.openedAt ?? 0)),
  );
  useEffect(() => {
    if (time !== null) toast("info", text.story.differs(clockText(time)), "");
  }, [time]);
  // Keyed by epoch, so that the toast appears for each such run.
  const unsure = useCluster(({ mayDiffer, differsFrom, epoch }) =>
    mayDiffer && differsFrom === null ? epoch : null,
  );
  useEffect(() => {
    if (unsure !== null) toast("info", text.keep.mayDiffer, "");
  }, [unsure]);
}

/** One error boundary per child, so that a failed load does not affect the others. */
const part = (child: ReactNode, fallback?: ReactNode): ReactNode => (
  <LazyBoundary failed={onPartError} fallback={fallback}>
    {child}
  </LazyBoundary>
);
const area = (child: ReactNode): ReactNode => part(child, <Loading />);
const overlay = (child: ReactNode): ReactNode => part(child, <Loading floating />);

function Floating(): ReactNode {
  // "What if" takes up the whole stage area.
  const inspecting = useUi((state) => state.inspecting && !state.wondering);
  const selected = useUi((state) => state.selected);
  const legend = useUi((state) => state.legend);
  return (
    <>
      <WhenStatus status="running">
        <SymbolTooltip />
      </WhenStatus>
      {legend && overlay(<Legend />)}
      {inspecting &&
        selected &&
        selected.kind !== "link" &&
        overlay(<Inspector key={`${selected.kind}:${selected.id}`} entity={selected} />)}
    </>
  );
}

function Overlays(): ReactNode {
  const help = useUi((state) => state.help);
  const palette = useUi((state) => state.palette);
  const sharing = useUi((state) => state.sharing);
  const connect = useUi((state) => state.connect);
  const newCluster = useUi((state) => state.newCluster);
  const reading = useUi((state) => state.reading);
  const { prompt } = useSandboxPrompt();
  return (
    <>
      {help && overlay(<HelpOverlay />)}
      {palette && overlay(<CommandPalette>{part(<LessonSearch />)}</CommandPalette>)}
      {sharing && overlay(<KeepDialog />)}
      {connect && overlay(<ConnectDialog />)}
      {newCluster && overlay(<NewClusterDialog />)}
      {reading && overlay(<ReadingNote />)}
      {prompt && overlay(<SandboxDialog prompt={prompt} />)}
    </>
  );
}

/** An embedded frame needs page width for two columns. */
const FRAMED = "(width < 1000px)";
/** An ordinary window at 400% zoom. No phone is this small. */
const ENLARGED = "(width < 340px) and (height < 400px)";

interface ClusterAreaProps {
  readonly small: boolean;
  /** True if a lesson, the checklist or the controller editor is shown beside the stage. */
  readonly taught: boolean;
}

function ClusterArea({ small, taught }: ClusterAreaProps): ReactNode {
  const docked = useUi((state) => state.dock !== null);
  const present = useUi((state) => state.present);
  const stated = useStateAbove();
  const running = useCluster((state) => state.status === "running");
  const isTwin = useCluster((state) => state.twin !== null);
  const comparing = useUi((state) => state.comparing);
  const wondering = useUi((state) => state.wondering);
  const inside = useInside((state) => state.place);
  const view = useViewState((state) => state.view);
  const known = useCluster(
    ({ branches }) => branches.current !== comparing && branches.branches.some(({ id }) => id === comparing),
  );
  if (running && comparing !== null && known) {
    return (
      <LazyBoundary failed={onPartError} fallback={<Loading />}>
        <Compare branch={comparing} />
      </LazyBoundary>
    );
  }
  if (running && wondering)
    return (
      <LazyBoundary failed={onPartError} fallback={<Loading />}>
        <WhatIf />
      </LazyBoundary>
    );
  if (running && inside) return area(<Inside place={inside} tools={<ExportMenu />} />);
  if (running && view !== "machines") return area(<Diagram small={small} />);
  if (!small) {
    return (
      <Stage alone={taught}>
        {stated && running && (
          <div className="state-line">
            <Health />
          </div>
        )}
        {running && (present || !docked) && <Caption />}
        {running && (present || !docked) && <Offers />}
      </Stage>
    );
  }
  const captions = (
    <>
      {/* Reserve the caption's space to avoid a layout shift. */}
      {running ? <Caption /> : <div className="caption" />}
      <Health />
    </>
  );
  return (
    <PhoneStage told={captions} first={isTwin && !embedded && part(<TwinRow />)}>
      {running && <Offers />}
    </PhoneStage>
  );
}

/** Renders its children in one cluster status. A status change does not re-render the rest of the page. */
function WhenStatus(props: {
  readonly status: ClusterState["status"];
  readonly children: ReactNode;
}): ReactNode {
  const isSo = useCluster((state) => state.status === props.status);
  return isSo && props.children;
}

interface AppProps {
  /** Slots for the student page: above the stage, beside it, and beside the clock. */
  readonly top?: ReactNode;
  readonly beside?: ReactNode;
  readonly aside?: ReactNode;
  /** The teacher's test results, in place of the stage. */
  readonly results?: ReactNode;
}

export function App({ top, beside, aside, results }: AppProps): ReactNode {
  useKeys();
  useEffect(installBackNavigation, []);
  useDivergenceToast();
  const small = useMedia(embedded ? FRAMED : SMALL);
  const enlarged = useMedia(ENLARGED);
  const wondering = useUi((state) => state.wondering);
  const isInside = useInside((state) => state.place !== null);
  const following = useInside((state) => state.following);
  const list = (useUi((state) => state.list) || enlarged) && !wondering && !isInside;
  const present = useUi((state) => state.present);
  const learning = useUi((state) => state.learning);
  const browsing = useUi((state) => state.browser !== null);
  const stageHidden = useUi((state) => state.stageHidden);
  const writing = useController((state) => state.open) && !learning;
  const hasOwnResults = useController((state) => state.showsTests) && writing;
  const testing = (hasOwnResults || Boolean(results)) && !wondering;
  const hasStage = !list && !stageHidden && !testing;
  const startedEmpty = useCluster(({ config }) => config.empty === true);
  const hasLesson = learning || Boolean(beside);
  const building = startedEmpty && !hasLesson && !writing && !embedded && !wondering && !isInside;
  const taught = hasLesson || building;
  // In narrow windows the browser panel covers the stage, and the terminal stays visible.
  const isTight = useMedia(`(width < ${taught || writing ? 1500 : 900}px)`);
  const watched = useClasses(({ offer, console }) => offer !== null || console);
  return (
    <div
      className="flex h-full flex-col"
      data-present={present || undefined}
      data-touring={(following && !isInside) || undefined}
      data-small={small || undefined}
      data-stage-hidden={stageHidden || undefined}
    >
      <button
        type="button"
        className="btn skip"
        onClick={() => {
          leaveInside();
          openPanel("list");
          requestAnimationFrame(() => document.getElementById("outline")?.focus());
        }}
      >
        {text.skipToList}
      </button>
      {!present && !embedded && (top ?? <TopBar forcedList={enlarged} small={small} />)}
      <div className="work">
        {writing && overlay(<ControllerPane />)}
        <div className="relative flex min-w-0 flex-1 flex-col">
          {hasStage && !isInside && <ViewBar withExport={present || embedded || top !== undefined} />}
          {writing && part(<TestRunBar />)}
          <main className="relative min-h-0 flex-1">
            {testing && area(hasOwnResults ? <TestResults /> : results)}
            {list && !stageHidden && !testing && (
              <div className="listed">
                <WhenStatus status="running">
                  <Caption />
                  <Offers />
                </WhenStatus>
                <LazyBoundary failed={onPartError} fallback={<Loading />}>
                  <Outline />
                </LazyBoundary>
              </div>
            )}
            {hasStage && (
              <LazyBoundary failed={onPartError} fallback={<Loading />}>
                <ClusterArea small={small} taught={taught || writing} />
              </LazyBoundary>
            )}
            {!stageHidden && !testing && <Floating />}
            <Starting />
            <WhenStatus status="broken">
              <CrashScreen />
            </WhenStatus>
            <PastNote />
            <WhenStatus status="running">
              <Staggered>{part(<KeptOffer />)}</Staggered>
            </WhenStatus>
            <UnresponsiveNote />
            {browsing && isTight && overlay(<BrowserPanel />)}
          </main>
          {following && overlay(<Tour />)}
          <Dock captioned={hasStage && !small && !present && !isInside && !following} />
        </div>
        <div id="editor-place" className="editor-place">
          {browsing && !isTight && overlay(<BrowserPanel />)}
        </div>
        {taught && (
          <div className="taught">
            <Toasts />
            {beside}
            {learning && area(<LessonPanel />)}
            {building && area(<ChecklistPanel />)}
            {!small && hasStage && <SideBelow />}
          </div>
        )}
        {!small && hasStage && !isInside && <FloatingActions />}
      </div>
      {!taught && <Toasts />}
      <TransportBar>
        {(present || small) && !embedded && <ConnectMark />}
        {aside ?? (watched && !embedded && part(<ClassButtons />))}
      </TransportBar>
      <ContextMenu />
      <PromptField />
      <ConfirmShortcut />
      <Overlays />
      <PresentLayer />
    </div>
  );
}
