/** Contents of the top bar's menus. */
import { DropdownMenu } from "radix-ui";
import { lazy } from "react";
import type { ReactNode } from "react";
import { embedMessages } from "../../i18n/embed";
import { text } from "../../i18n/text";
import { globalAction } from "../actions/global-actions";
import { addWorkerAction } from "../actions/host-actions";
import { addMasterAction } from "../actions/master-actions";
import { keyOf } from "../actions/keys";
import { addAction } from "../actions/object-actions";
import { contextOf, perform } from "../actions/registry";
import { SITUATION_IDS, beginSituation } from "../actions/situations";
import { LazyBoundary } from "../components/lazy-boundary";
import { Choice, MenuItem, MenuLoading, Submenu } from "../components/menu";
import { DeckItems } from "../deck/menu-items";
import { useCapacitySetting } from "../store/capacity";
import { listsOf, useCluster } from "../store/cluster-store";
import { select, useDockTab, useIsOpen, useViewName } from "../store/navigation";
import { isDiagram } from "../store/navigation/layers";
import { DENSITIES, recentre, setDensity, useUi } from "../store/ui-store";
import { continueLearning, useCourseLabel } from "../story/course-offer";
import { onPartError } from "./part-error";
import { ExportItems } from "./export-menu";
import { isManaged } from "../store/map-details";
import { LectureItem, ArticleItem } from "../lecture/menu-items";

const CourseItems = lazy(() => import("../lessons/course-items").then((m) => ({ default: m.CourseItems })));

interface Layout {
  /** The bar is too narrow for its commands, so the menus list them. */
  readonly compact: boolean;
  readonly small: boolean;
  readonly forcedList: boolean;
}

const SEPARATOR = <DropdownMenu.Separator className="menu-line" />;

function item(
  id: string,
  { label, hint }: { readonly label?: string; readonly hint?: string } = {},
): ReactNode {
  const action = globalAction(id);
  return (
    <MenuItem data-action={id} shortcut={keyOf(action)} hint={hint} onSelect={() => perform(action)}>
      {label ?? action.label(contextOf())}
    </MenuItem>
  );
}

function toggle(id: string, checked: boolean, label?: string): ReactNode {
  const action = globalAction(id);
  return (
    <DropdownMenu.CheckboxItem
      className="menu-item"
      data-action={id}
      checked={checked}
      onSelect={() => perform(action)}
    >
      {label ?? action.label(contextOf())}
      <kbd>{keyOf(action)}</kbd>
    </DropdownMenu.CheckboxItem>
  );
}

function LearnItems(): ReactNode {
  const learning = useIsOpen("lesson");
  const { label, hint } = useCourseLabel();
  return (
    <>
      {!learning && (
        <>
          <MenuItem hint={hint} onSelect={continueLearning}>
            {label}
          </MenuItem>
          {SEPARATOR}
        </>
      )}
      <LectureItem />
      <ArticleItem />
      {SEPARATOR}
      <LazyBoundary failed={onPartError} fallback={<MenuLoading />}>
        <CourseItems />
      </LazyBoundary>
      {SEPARATOR}
      {item("progress")}
      {item("homework")}

      {item("controller")}
    </>
  );
}

function ClusterItems({ compact, small }: Layout): ReactNode {
  const cutting = useIsOpen("cutting");
  const addMasterHint = useCluster(() => addMasterAction.disabledReason?.(contextOf()));
  const size = useCluster((state) => {
    const { masters, workers } = listsOf(state);
    if (isManaged(state)) return text.scenario.managedLabel(workers.length);
    // During boot, only the configured counts are known.
    return masters.length === 0
      ? text.scenario.label(state.config.masters, state.config.workers)
      : text.scenario.label(masters.length, workers.length);
  });
  return (
    <>
      <DropdownMenu.Label className="menu-title">{size}</DropdownMenu.Label>
      {item("new-cluster")}
      {item("build-cluster", { hint: text.scenario.buildHint })}
      <MenuItem onSelect={() => perform(addWorkerAction)}>{text.menu.addWorker}</MenuItem>
      <MenuItem
        {...(addMasterHint && { disabled: true, hint: addMasterHint })}
        onSelect={() => perform(addMasterAction)}
      >
        {text.masters.add}
      </MenuItem>
      <MenuItem onSelect={() => perform(addAction)}>{text.menu.addObject}</MenuItem>
      {item("restart", { label: text.scenario.reset })}
      {item("connect")}
      {!small && toggle("cutting", cutting)}
      {compact && item("what-if")}
      {SEPARATOR}
      <DropdownMenu.Label className="menu-title">{text.situations.title}</DropdownMenu.Label>
      {SITUATION_IDS.map((id) => (
        <MenuItem
          key={id}
          data-situation={id}
          hint={text.situations[id].about}
          onSelect={() => {
            select(null);
            recentre();
            beginSituation(id);
          }}
        >
          {text.situations[id].label}
        </MenuItem>
      ))}
    </>
  );
}

function ViewItems({ compact, small, forcedList }: Layout): ReactNode {
  const { systemPods, truth, density, theme } = useUi();
  const capacity = useCapacitySetting((state) => state.isOn);
  const legend = useIsOpen("legend");
  const view = useViewName();
  const dock = useDockTab();
  return (
    <>
      {toggle("system-pods", systemPods)}
      {toggle("capacity", capacity)}
      {toggle("truth", truth)}
      {toggle("legend", legend)}
      {!forcedList && toggle("list", view === "list")}
      {view !== "terminal" && toggle("story", dock === "story")}
      {view !== "terminal" && toggle("gap", dock === "gap", text.transport.gap)}
      {toggle("theme", theme === "dark", text.top.toDark)}
      {compact && !small && item("present", { hint: text.top.presentHint })}
      {compact && item("palette")}
      {!small && (
        <>
          {SEPARATOR}
          <DropdownMenu.Label className="menu-title">{text.top.density}</DropdownMenu.Label>
          <Choice
            value={density}
            options={DENSITIES.map((value) => ({ value, label: text.top.densities[value] }))}
            onChoose={setDensity}
          />
        </>
      )}
    </>
  );
}

function ShareItems({ small, forcedList }: Layout): ReactNode {
  const view = useViewName();
  const hasPicture = view === "inside" || isDiagram(view);
  return (
    <>
      {item("share", { hint: text.top.shareHint })}
      {item("embed", { hint: embedMessages().hint })}
      {!small && item("console", { hint: text.top.consoleHint })}
      {SEPARATOR}
      {item("keep-moment")}
      <DeckItems />
      <LazyBoundary failed={onPartError} fallback={<MenuLoading />}>
        {SEPARATOR}
        <ExportItems hasPicture={hasPicture && !forcedList} />
      </LazyBoundary>
    </>
  );
}

/** The whole top bar as one menu. */
function AllItems(layout: Layout): ReactNode {
  const submenu = (name: keyof Menus & keyof typeof text.top): ReactNode => {
    const Items = MENUS[name];
    return (
      <Submenu label={text.top[name]} data-menu={name}>
        <Items {...layout} />
      </Submenu>
    );
  };
  return (
    <>
      {submenu("learn")}
      {submenu("cluster")}
      {item("what-if")}
      {submenu("view")}
      {submenu("share")}
      {item("keep-moment")}
      {item("palette", { label: text.top.search })}
      {item("help", { label: text.help.title })}
    </>
  );
}

export type Menus = Readonly<
  Record<"learn" | "cluster" | "view" | "share" | "all", (layout: Layout) => ReactNode>
>;

export const MENUS: Menus = {
  learn: LearnItems,
  cluster: ClusterItems,
  view: ViewItems,
  share: ShareItems,
  all: AllItems,
};
