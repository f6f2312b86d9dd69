/** Playback and view actions, which do not depend on the selection. */
import { step as stepTrack } from "../playback/tracks";
import type { Pace, StepKind } from "../../../worker/protocol/protocol";
import { spanText, text } from "../../../i18n/text";
import { userActionText } from "../../../i18n/views";
import { EMPTY_CONFIG } from "../navigation/build-address";
import { openHomework } from "../navigation/lesson-request";
import { followsClass, ownConsoleOpened } from "../session/classes";
import { playbackOf, useCluster } from "../scene/cluster-store";
import type { ClusterState } from "../scene/cluster-store";
import { startSession } from "../session/stage";
import { goBack, isAtPin, lookAtNextCaption, toggleRecordingPlayback } from "../playback/time-navigation";
import {
  browse,
  closeTopLayer,
  getDockTab,
  isLayerOpen,
  openLayer,
  select,
  setLayerOpen,
  toggleLayer,
  useNavigation,
} from "../navigation/navigation";
import { viewOf, type DockTab } from "../navigation/layers";
import {
  embedded,
  recentre,
  setSingleKeys,
  setTheme,
  toast,
  showSystemPods,
  togglePresenting,
  toggleTruth,
  useUi,
} from "../settings/ui-store";
import { capacityAction } from "./capacity-action";
import { followItAction } from "./inside-actions";
import { cancelBurst, hasBurst } from "./burst";
import { attempt } from "./requests";
import { setDock } from "../navigation/navigation";
import { notifyPlayPressed } from "../playback/clock";
import { choosePace, pause, play, runToNext } from "../playback/controls";
import type { Action } from "./types";
import { whatIfAction } from "./what-if";
import { writeController } from "./write-controller";

export function togglePlay(): void {
  const { clock, looking } = useCluster.getState();
  if (looking && !isAtPin()) {
    toggleRecordingPlayback();
    return;
  }
  const { playing } = clock;
  if (!playing) notifyPlayPressed();
  attempt(
    playing ? text.transport.pause : text.transport.play,
    playing ? pause({ keepsBeat: true }) : play(),
  );
}

export const setPace = (pace: Pace): void => attempt(text.transport.pace, choosePace(pace));

function notifyIdle(waited: number | undefined): void {
  if (waited) toast("info", text.transport.quiet(spanText(waited)), text.transport.quietHint);
}

function step(kind: StepKind): void {
  if (useCluster.getState().looking && !isAtPin()) lookAtNextCaption();
  else attempt(text.transport.step, runToNext(kind).then(notifyIdle));
}

const toggleDock = (tab: DockTab): void => setDock(getDockTab() === tab ? null : tab);

/** Opens the presenter console. It controls this stage even if another stage detects it first. */
function openConsole(): void {
  const { lang } = document.documentElement;
  const opened = window.open(`?console&lang=${lang}`, "kubarium.console", "popup,width=1280,height=800");
  if (opened) ownConsoleOpened();
  else toast("bad", text.top.consoleBlocked, text.top.consoleBlockedHint);
}

/** Names the action that would be undone, and its age. */
export function undoLabel({ clock, pinned }: ClusterState): string {
  const action = clock.marks.at(-1);
  return action && !action.setup && !pinned
    ? text.transport.undoOf(userActionText(action.deed), spanText(clock.time - action.at))
    : text.transport.undo;
}

export const undoAction: Action = {
  id: "undo",
  group: "time",
  keys: ["Z", "Ctrl+Z"],
  discards: true,
  label: () => (isLayerOpen("terminal") ? text.transport.undo : undoLabel(useCluster.getState())),
  enabled: () => {
    const { clock, rewinding, pinned } = useCluster.getState();
    return (
      hasBurst() || (!pinned && clock.marks.length > rewinding && !clock.marks.at(-1 - rewinding)?.setup)
    );
  },
  perform: () => {
    if (!cancelBurst()) attempt(text.transport.undo, goBack("undo"));
  },
};

export const restartAction: Action = {
  id: "restart",
  group: "time",
  keys: ["Home"],
  discards: true,
  label: () => text.transport.restart,
  perform: () => attempt(text.transport.restart, goBack("restart")),
};

export const playAction: Action = {
  id: "play",
  group: "time",
  keys: ["Space"],
  label: () => (playbackOf(useCluster.getState()).playing ? text.transport.pause : text.transport.play),
  perform: togglePlay,
};

const stepBackAction: Action = {
  id: "step-back",
  group: "time",
  keys: ["←"],
  label: () => text.help.previousBeat,
  perform: () => void stepTrack(-1),
};

export const stepAction: Action = {
  id: "step",
  group: "time",
  keys: ["→"],
  label: () => text.transport.step,
  perform: () => step("message"),
};

export const nextAction: Action = {
  id: "next",
  group: "time",
  keys: ["F", "Shift+→"],
  label: () => text.transport.next,
  perform: () => step("decision"),
};

/** Steps one kernel event, which may have no visible effect. */
const eventAction: Action = {
  id: "step-event",
  group: "time",
  keys: ["."],
  label: () => text.help.stepEvent,
  perform: () => step("event"),
};

const view = (id: string, key: string, label: () => string, perform: () => void): Action => ({
  id,
  group: "view",
  keys: [key],
  label,
  perform,
});

/** Toggles the terminal. Its shortcut is the only one that an open terminal passes to the page. */
export const terminalAction: Action = {
  ...view(
    "terminal",
    "`",
    () => text.transport.terminal,
    () => toggleDock("kubectl"),
  ),
  // Offered on the workstation, drawn as a laptop at the edge of the stage.
  shown: ({ entity }) => entity?.kind === "host" && entity.id === "workstation",
  main: () => text.transport.terminal,
};

export const closeAction: Action = view("close", "Esc", () => text.inspector.close, closeTopLayer);

const timeActions = [
  playAction,
  stepBackAction,
  stepAction,
  nextAction,
  eventAction,
  undoAction,
  restartAction,
  whatIfAction,
];

const pageActions: readonly Action[] = [
  {
    id: "system-pods",
    group: "view",
    label: () => text.top.systemPods,
    perform: () => showSystemPods(!useUi.getState().systemPods),
  },
  capacityAction,
  {
    id: "new-cluster",
    group: "cluster",
    label: () => `${text.scenario.title}…`,
    perform: () => openLayer({ name: "new-cluster" }),
  },
  {
    id: "build-cluster",
    group: "cluster",
    label: () => text.scenario.build,
    discards: true,
    perform: () => {
      select(null);
      recentre();
      attempt(text.scenario.build, startSession(EMPTY_CONFIG));
    },
  },
  view("truth", "H", () => text.top.truth, toggleTruth),
  view(
    "legend",
    "L",
    () => text.top.legend,
    () => toggleLayer({ name: "legend" }),
  ),
  view(
    "list",
    "V",
    () => text.top.list,
    () => setLayerOpen({ name: "list" }, viewOf(useNavigation.getState()).name !== "list"),
  ),
  view(
    "story",
    "S",
    () => text.transport.story,
    () => toggleDock("story"),
  ),
  { id: "gap", group: "view", label: () => text.transport.showGap, perform: () => toggleDock("gap") },
  terminalAction,
  {
    id: "files",
    group: "view",
    label: () => text.transport.files,
    enabled: () => !embedded,
    perform: () => toggleLayer({ name: "files" }),
  },
  {
    id: "browser",
    group: "view",
    label: () => text.terminal.browse,
    perform: () => browse(),
  },
  view(
    "cutting",
    "C",
    () => text.top.cut,
    () => toggleLayer({ name: "cutting" }),
  ),
  view("present", "P", () => text.top.present, togglePresenting),
  view("console", "N", () => text.top.console, openConsole),
  view("centre", "0", () => text.stage.centre, recentre),
  view(
    "help",
    "?",
    () => text.top.help,
    () => toggleLayer({ name: "help" }),
  ),
  view(
    "palette",
    "Ctrl+K",
    () => text.top.search,
    () => toggleLayer({ name: "palette" }),
  ),
  view(
    "theme",
    "T",
    () => `${text.top.toLight} / ${text.top.toDark}`,
    () => setTheme(useUi.getState().theme === "dark" ? "light" : "dark"),
  ),
  {
    id: "single-keys",
    group: "view",
    label: () => (useUi.getState().singleKeys ? text.help.singleKeysOff : text.help.singleKeysOn),
    perform: () => setSingleKeys(!useUi.getState().singleKeys),
  },
  {
    id: "lessons",
    group: "view",
    label: () => text.top.lessons,
    enabled: () => !followsClass(),
    perform: () => openLayer({ name: "lesson" }),
  },
  ...(["course", "homework"] as const).map((name): Action => ({
    id: name,
    group: "view",
    label: () => text.top[name],
    enabled: () => !followsClass(),
    perform: () => openLayer({ name }),
  })),
  {
    id: "my-homework",
    group: "view",
    label: () => text.top.myHomework,
    enabled: () => !followsClass(),
    perform: openHomework,
  },
  { id: "controller", group: "view", label: () => text.top.controller, perform: () => writeController() },
  {
    id: "share",
    group: "view",
    label: () => text.keep.title,
    perform: () => openLayer({ name: "share" }),
  },
  {
    id: "one-file",
    group: "view",
    label: () => text.top.oneFile,
    perform: () => openLayer({ name: "one-file" }),
  },
  { id: "embed", group: "view", label: () => text.top.embed, perform: () => openLayer({ name: "embed" }) },
  {
    id: "connect",
    group: "view",
    label: () => text.connect.title,
    enabled: () => !followsClass(),
    perform: () => openLayer({ name: "connect" }),
  },
  closeAction,
];

const viewActions: Action[] = [];

/** Adds an action of a higher layer, such as a diagram's in `pages/app-frame/views.tsx`. */
export const registerViewAction = (action: Action): void => void viewActions.push(action);

export const globalActions = (): readonly Action[] => [
  ...timeActions,
  followItAction,
  ...viewActions,
  ...pageActions,
];

export function globalAction(id: string): Action {
  const action = globalActions().find((candidate) => candidate.id === id);
  if (!action) throw new Error(`Unknown action: ${id}`);
  return action;
}
