/** Mounts a `?figure` page, and connects its inputs from outside: visibility and the parent's messages. */
import { StrictMode, type ComponentType } from "react";
import { assertDefined } from "../../../../shared/assert";
import { figureMessages } from "../../../i18n/figure";
import { initLanguage } from "../../core/actions/language";
import { mountPage } from "../../core/components/mount-page";
import { applyTheme } from "../../core/settings/ui-store";
import { FigureAddressError, parseFigureAddress, type Figure } from "../../core/navigation/figure-address";
import { runCommand, type StepControls } from "./commands";
import { figureStopped, visibilityChanged } from "./figure-store";
import { text } from "../../../i18n/text";
import { pageLocation } from "../../core/navigation/page-source";

interface FigurePlayer extends StepControls {
  readonly run: (figure: Figure) => Promise<void>;
  readonly Page: ComponentType<{ readonly figure: Figure }>;
}

/** A smaller share, such as the edge of the next slide, does not count as visible. */
const MIN_VISIBLE_SHARE = 0.05;

/** Without a root, the observer measures against the top page's viewport, also from another origin. */
function observeVisibility(element: Element): void {
  let isOnScreen = false;
  const report = (): void => visibilityChanged(isOnScreen && !document.hidden);
  const onChange = (entries: readonly IntersectionObserverEntry[]): void => {
    const { intersectionRatio = 0, intersectionRect } = entries.at(-1) ?? {};
    isOnScreen = intersectionRatio >= MIN_VISIBLE_SHARE && intersectionRect?.height !== 0;
    report();
  };
  new IntersectionObserver(onChange, { threshold: MIN_VISIBLE_SHARE }).observe(element);
  document.addEventListener("visibilitychange", report);
}

function followSystemTheme(): void {
  matchMedia("(prefers-color-scheme: light)").addEventListener("change", ({ matches }) =>
    applyTheme(matches ? "light" : "dark"),
  );
}

function explain({ value, problem }: FigureAddressError): string {
  const { address } = figureMessages();
  switch (problem.kind) {
    case "unknown-parameter":
      return address.unknown(problem.near);
    case "move":
      return address.move(value, problem.near);
    case "choice":
      return address.choice(value, problem.choices.join(", "));
    case "conflict":
      return text.scenario.conflicts[problem.field];
    case "range":
    case "too-many":
      return address[problem.kind](value, problem.max);
    default:
      return address[problem.kind](value);
  }
}

/** @param early the messages that arrived while this module was loading */
export async function mountFigure(early: readonly MessageEvent[], player: FigurePlayer): Promise<void> {
  await initLanguage();
  document.documentElement.removeAttribute("data-system-fonts");
  const root = assertDefined(document.getElementById("root"), "index.html has no #root");
  const parsed = parseFigureAddress(pageLocation().search, pageLocation().hash);
  const isValid = !(parsed instanceof FigureAddressError);
  if (isValid) void player.run(parsed);
  else figureStopped({ title: figureMessages().address.title(parsed.parameter), detail: explain(parsed) });
  if (!isValid || parsed.theme === undefined) followSystemTheme();
  await mountPage(
    root,
    <StrictMode>
      <player.Page figure={isValid ? parsed : {}} />
    </StrictMode>,
  );
  // Any origin may send commands, since they reveal nothing and do no more than the figure's own buttons.
  const onMessage = ({ source, data }: MessageEvent<unknown>): void => {
    if (source === window.parent) runCommand(data, player);
  };
  for (const message of early) onMessage(message);
  window.onmessage = onMessage;
  observeVisibility(root);
}
