/** The top bar: five menus, the cluster's health and the most used commands. */
import { Menu } from "lucide-react";
import { lazy, useEffect, useState } from "react";
import type { KeyboardEvent, ReactNode } from "react";
import { globalAction } from "../../core/actions/global-actions";
import { labelWithKey, performMenuShortcut } from "../../core/actions/keys";
import { perform } from "../../core/actions/registry";
import { Button } from "../../core/components/button";
import { Bar } from "../../core/components/bar";
import { Logo } from "../../core/components/glyphs";
import { MenuButton } from "../../core/components/menu-button";
import { text } from "../../../i18n/text";
import { LazyBoundary } from "../../core/components/lazy-boundary";
import { useMedia } from "../../core/hooks/use-media";
import { useCluster } from "../../core/scene/cluster-store";
import { useIsOpen } from "../../core/navigation/navigation";
import { useUi } from "../../core/settings/ui-store";
import { ConnectMark } from "./connect-mark";
import { HealthInBar } from "../../views/status/health";
import { onPartError } from "../../core/lazy-parts/part-error";
import type { Menus } from "./top-menus";
import { trackWork } from "../../core/scheduling/pending-work";

const TwinMark = lazy(() => import("../../views/status/twin-mark").then((m) => ({ default: m.TwinMark })));

/** Loads the menus' contents after the first render, so that they neither delay it nor the first click. */
function useMenus(): Menus | undefined {
  const [menus, setMenus] = useState<Menus>();
  useEffect(
    () => void trackWork(import("./top-menus")).then(({ MENUS }) => setMenus(MENUS), onPartError),
    [],
  );
  return menus;
}

const command = (id: string, label: string): ReactNode => (
  <Button title={labelWithKey(label, id)} onClick={() => perform(globalAction(id))}>
    {label}
  </Button>
);

/** The narrow variants fit the six German labels on a phone. */
const BAR =
  "top-bar relative z-30 h-[calc(3em+2px)] border-b border-line " +
  "max-[400px]:*:px-[0.8vw]! max-[345px]:*:text-[12px]!";

interface TopBarProps {
  readonly forcedList: boolean;
  /** Phone layout. */
  readonly small: boolean;
}

export function TopBar({ forcedList, small }: TopBarProps): ReactNode {
  const list = useIsOpen("list");
  // Subscribe, since the tooltips include shortcuts.
  useUi((state) => state.singleKeys);
  const isTwin = useCluster((state) => state.twin !== null);
  const compact = useMedia(`(width < ${isTwin ? 1270 : 870}px)`) || small;
  const menus = useMenus();
  const menu = (name: Exclude<keyof Menus, "all">): ReactNode => {
    const Items = menus?.[name];
    const trigger = <Button data-menu={name}>{text.top[name]}</Button>;
    return (
      <MenuButton trigger={trigger} onKey={onMenuKey}>
        {({ MenuLoading }) =>
          Items ? <Items compact={compact} small={small} forcedList={forcedList} /> : <MenuLoading />
        }
      </MenuButton>
    );
  };
  return (
    <Bar className={BAR}>
      <h1 className="mr-[0.5em] max-[640px]:mr-1 flex items-center gap-2 text-[1.1em] font-[640] max-[440px]:sr-only">
        <Logo />
        <span className={isTwin ? "max-[1500px]:sr-only" : "max-[1200px]:sr-only"}>{text.appName}</span>
      </h1>
      {menu("learn")}
      {menu("teach")}
      {menu("cluster")}
      {isTwin && !small && (
        <LazyBoundary failed={onPartError}>
          <TwinMark />
        </LazyBoundary>
      )}
      <HealthInBar listed={list || forcedList} />
      {!small && <ConnectMark />}
      {menu("view")}
      {menu("share")}
      {!compact && command("present", text.top.projector)}
      {!compact && command("palette", text.top.search)}
      {command("help", text.help.title)}
    </Bar>
  );
}

/** Looks up the shortcut in the menu or submenu that has the focus. */
function onMenuKey(event: KeyboardEvent): boolean {
  const menu = event.target instanceof Element ? event.target.closest(".menu") : null;
  return performMenuShortcut({ ...event, currentTarget: menu ?? event.currentTarget });
}

/** Replaces the top bar while presenting. */
export function PresenterMenu({ forcedList }: Pick<TopBarProps, "forcedList">): ReactNode {
  const Items = useMenus()?.all;
  const trigger = (
    <Button data-menu="all">
      <Menu size="1.1em" aria-hidden />
      <span className="max-md:sr-only">{text.top.menu}</span>
    </Button>
  );
  return (
    <MenuButton trigger={trigger} side="top" align="end" onKey={onMenuKey}>
      {({ MenuLoading }) =>
        Items ? <Items compact={false} small={false} forcedList={forcedList} /> : <MenuLoading />
      }
    </MenuButton>
  );
}
