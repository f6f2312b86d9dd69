/** The panel of a lesson, a lab or an incident: a pinned head, a scrolling body and a pinned foot. */
import { clsx } from "clsx";
import { ChevronLeft } from "lucide-react";
import {
  createContext,
  use,
  useLayoutEffect,
  useRef,
  useState,
  type ComponentProps,
  type ReactNode,
} from "react";
import { createPortal } from "react-dom";
import { Button, CloseButton } from "../../core/components/button";
import { useWorkFlags } from "../../core/hooks/use-work-flags";
import { useCluster } from "../../core/scene/cluster-store";
import { usePanelFocus } from "./use-panel-focus";
import "./panel.css";

export interface HeadAction {
  readonly label: string;
  readonly onClick: () => void;
  /** The button's `data-action`. */
  readonly action?: string;
}

interface HeadProps {
  /** Such as "Architecture · lesson 1 of 10". With `back`, it is the text of that link. */
  readonly place?: ReactNode;
  readonly back?: HeadAction | undefined;
  readonly tools?: ReactNode;
  readonly close?: HeadAction | undefined;
  readonly title: ReactNode;
  readonly titleLang?: string | undefined;
  readonly progress?: ReactNode;
}

function Head({ place, back, tools, close, title, titleLang, progress }: HeadProps): ReactNode {
  return (
    <header
      className={clsx(
        "flex-none border-b border-line px-(--inset) pt-2 pb-3",
        "phone:pt-0 phone:pb-1.5 present:pt-1 present:pb-2",
      )}
    >
      <div
        className={clsx(
          "flex min-h-7 items-center gap-1 text-smaller text-mut",
          "phone:-mb-3 present:text-smallest",
        )}
      >
        {back ? (
          <Button
            tone="plain"
            className={clsx(
              "mr-auto -ml-1.5 h-auto min-h-7 shrink gap-0.5 pr-1 pl-0 phone:min-h-11",
              "text-left leading-tight text-balance whitespace-normal",
            )}
            title={back.label}
            data-action={back.action}
            onClick={back.onClick}
          >
            <ChevronLeft size="1.1em" className="flex-none" aria-hidden />
            {place ? <span className="sr-only">{back.label}: </span> : null}
            {place || back.label}
          </Button>
        ) : (
          <div className="mr-auto min-w-0">{place}</div>
        )}
        {tools}
        {close && (
          <CloseButton
            className="-mr-1.5 flex-none"
            label={close.label}
            data-action={close.action}
            onClick={close.onClick}
          />
        )}
      </div>
      <h2
        id="panel-title"
        tabIndex={-1}
        lang={titleLang}
        className="text-larger/tight font-semibold wrap-anywhere phone:text-[1em] present:text-larger"
      >
        {title}
      </h2>
      {progress}
    </header>
  );
}

/** Disables the cluster's controls during a setup. Those that recover a failed worker stay usable. */
function usePreparing(isPreparing: boolean): void {
  const hasFailed = useCluster(({ status, silent }) => status === "broken" || silent);
  const isBlocked = isPreparing && !hasFailed;
  useLayoutEffect(() => {
    if (!isBlocked) return undefined;
    document.body.toggleAttribute("data-preparing", true);
    return () => document.body.removeAttribute("data-preparing");
  }, [isBlocked]);
}

const FootElement = createContext<HTMLElement | null>(null);

interface PanelProps extends HeadProps, Omit<ComponentProps<"aside">, "title" | "ref"> {
  /** Identifies what is shown. When it changes, the body scrolls to its top and the title takes the focus. */
  readonly page: string;
  /** Whether the title takes the focus even from a user who is typing. */
  readonly interrupts?: boolean;
  readonly isPreparing?: boolean;
  /** Sets `data-phase`, and tells the stage's layout on a phone. */
  readonly phase?: "prepare" | "predict" | "work" | "why";
  /** Pinned between the body and the foot. */
  readonly notices?: ReactNode;
}

export function Panel(props: PanelProps): ReactNode {
  const { place, back, tools, close, title, titleLang, progress, ...frame } = props;
  const {
    page,
    interrupts = false,
    isPreparing = false,
    phase,
    notices,
    className,
    children,
    ...rest
  } = frame;
  const panel = useRef<HTMLElement>(null);
  const [foot, setFoot] = useState<HTMLElement | null>(null);
  const flags = useWorkFlags(phase ? ["has-lesson-panel", `in-${phase}-phase`] : []);
  usePanelFocus(panel, page, interrupts);
  usePreparing(isPreparing);
  return (
    <aside
      ref={panel}
      className={clsx("lesson flex min-h-0 flex-auto flex-col bg-bg2", className)}
      aria-labelledby="panel-title"
      data-phase={phase}
      {...rest}
    >
      <Head
        place={place}
        back={back}
        tools={tools}
        close={close}
        title={title}
        titleLang={titleLang}
        progress={progress}
      />
      <FootElement value={foot}>
        <div ref={flags} className="lesson-body">
          {children}
        </div>
        <div className="grid max-h-[36%] flex-none gap-2 overflow-auto px-(--inset) py-2 empty:hidden">
          {notices}
        </div>
      </FootElement>
      <footer
        ref={setFoot}
        className={clsx(
          "flex flex-none flex-wrap items-center gap-y-1 border-t border-line px-(--inset) py-3 empty:hidden",
          "phone:py-1 present:py-1.5",
        )}
      />
    </aside>
  );
}

/** Renders its buttons in the foot, from anywhere in the panel: the quiet ones first, then the main one. */
export function PanelFoot({ children }: { readonly children: ReactNode }): ReactNode {
  const foot = use(FootElement);
  return foot && createPortal(children, foot);
}
