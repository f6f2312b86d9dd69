/** The top bar: logo, cluster menu, health and view toggles. */
import { clsx } from "clsx";
import { GraduationCap, List, Mail, Network, Scissors, Search, Shapes, Share2, Split } from "lucide-react";
import { lazy } from "react";
import type { ReactNode } from "react";
import { ChevronDown, Eye, EyeOff } from "lucide-react";
import { labelWithKey } from "../actions/keys";
import { perform } from "../actions/registry";
import { whatIfAction } from "../actions/what-if";
import { Button } from "../components/button";
import { Logo } from "../components/glyphs";
import { Choice, MenuButton } from "../components/menu";
import { text } from "../../i18n/text";
import { keyText } from "../../i18n/views";
import { LazyBoundary } from "../components/lazy-boundary";
import { useCluster } from "../store/cluster-store";
import { openPanel, setDensity, toggleUi, useUi } from "../store/ui-store";
import type { Density } from "../store/ui-store";
import { ConnectMenu } from "./connect-menu";
import { HealthInBar } from "./health";
import { onPartError } from "./part-error";
import { PresentMenu } from "./present-menu";
import { ScenarioMenu } from "./scenario-menu";
import { ThemeAndHelp } from "./theme-and-help";

const DENSITIES = ["follow", "important", "everything"] as const;

function DensityMenu(): ReactNode {
  const density = useUi((state) => state.density);
  const trigger = (
    <Button className="max-[1100px]:hidden" label={`${text.top.density}: ${text.top.densities[density]}`}>
      <Mail size={15} aria-hidden />
      <span className="max-[1700px]:hidden [header:has([data-twin])_&]:hidden">
        {text.top.densities[density]}
      </span>
      <ChevronDown size={13} aria-hidden />
    </Button>
  );
  return (
    <MenuButton trigger={trigger} align="end">
      <Choice<Density>
        value={density}
        options={DENSITIES.map((value) => ({ value, label: text.top.densities[value] }))}
        onChoose={(chosen) => setDensity(chosen)}
      />
    </MenuButton>
  );
}

function Switches(): ReactNode {
  const { truth, cutting, legend } = useUi();
  return (
    <>
      <Button
        icon
        label={labelWithKey(text.top.truth, "truth")}
        aria-pressed={truth}
        onClick={() => toggleUi("truth")}
      >
        {truth ? <Eye size={15} /> : <EyeOff size={15} />}
      </Button>
      <Button
        icon
        label={labelWithKey(text.top.cut, "cutting")}
        aria-pressed={cutting}
        onClick={() => toggleUi("cutting")}
      >
        <Scissors size={15} />
      </Button>
      <Button
        icon
        label={labelWithKey(text.top.legend, "legend")}
        aria-pressed={legend}
        onClick={() => toggleUi("legend")}
      >
        <Shapes size={15} />
      </Button>
    </>
  );
}

function ListButton(): ReactNode {
  const list = useUi((state) => state.list);
  return (
    <Button
      icon
      label={labelWithKey(list ? text.top.graph : text.top.list, "list")}
      aria-pressed={list}
      onClick={() => toggleUi("list")}
    >
      {list ? <Network size={15} /> : <List size={15} />}
    </Button>
  );
}

interface TopBarProps {
  readonly forcedList: boolean;
  /** Phone layout, which omits controls that do not fit. */
  readonly small: boolean;
}

/** Gaps shrink on the narrowest phones. */
const BAR = clsx(
  "relative z-30 flex h-[44px] flex-none items-center gap-2.5 border-b border-line bg-bg2 px-3.5",
  "max-[1500px]:gap-1 max-sm:px-1.5 max-[410px]:gap-0",
);

const TwinMark = lazy(() => import("./twin-mark").then((m) => ({ default: m.TwinMark })));

export function TopBar({ forcedList, small }: TopBarProps): ReactNode {
  const { list, learning } = useUi();
  const isTwin = useCluster((state) => state.twin !== null);
  return (
    <header className={BAR}>
      <h1 className="flex items-center gap-2 text-[15px] font-[640] tracking-[-0.01em] max-[410px]:sr-only">
        <Logo />
        <span className={isTwin ? "max-[1500px]:sr-only" : "max-[1350px]:sr-only"}>{text.appName}</span>
      </h1>
      <div className="h-5 w-px bg-line max-sm:hidden" />
      <ScenarioMenu />
      {isTwin && !small && (
        <LazyBoundary failed={onPartError}>
          <TwinMark />
        </LazyBoundary>
      )}
      <Button
        aria-pressed={learning}
        onClick={() => toggleUi("learning")}
        {...(small ? { icon: true, label: text.top.lessons } : {})}
      >
        <GraduationCap size={15} aria-hidden />
        {!small && text.top.lessons}
      </Button>
      {!(small && isTwin) && (
        <Button
          icon={small}
          label={labelWithKey(text.top.whatIf, "what-if")}
          onClick={() => perform(whatIfAction)}
        >
          <Split size={15} aria-hidden />
          {!small && <span className="max-[1270px]:hidden">{text.top.whatIf}</span>}
        </Button>
      )}
      <HealthInBar listed={list || forcedList} />
      <Button className="max-lg:hidden" label={text.top.search} onClick={() => openPanel("palette")}>
        <Search size={14} aria-hidden />
        <kbd className="max-[1400px]:hidden">{keyText("Ctrl K")}</kbd>
      </Button>
      <DensityMenu />
      <div className="flex gap-1">
        {!small && <Switches />}
        {!forcedList && <ListButton />}
      </div>
      <Button icon label={text.keep.title} aria-haspopup="dialog" onClick={() => openPanel("sharing")}>
        <Share2 size={15} />
      </Button>
      {!small && (
        <>
          <ConnectMenu />
          <PresentMenu />
        </>
      )}
      <ThemeAndHelp />
    </header>
  );
}
