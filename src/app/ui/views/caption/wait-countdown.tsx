/** Names the timer that automatic speed is skipping, and counts down to it. */
import { useEffect, useLayoutEffect, useState, type ReactNode } from "react";
import { flushSync } from "react-dom";
import type { WaitReason } from "../../../../scene/model/timers";
import { text } from "../../../i18n/text";
import { OMIT_FROM_PICTURES } from "../../core/components/picture-role";
import { useCluster } from "../../core/scene/cluster-store";
import { onSlowPaint } from "../../core/scene/ticker";
import { Countdown } from "../shared/kit/backoff";

/** The countdowns that a view draws itself, if its form and size have room for them. */
const IN_VIEW: Readonly<Partial<Record<WaitReason, string>>> = {
  "not-ready": '[data-countdown="not-ready"]',
  eviction: '[data-countdown="eviction"]',
  restart: ".pod-retry",
  pull: ".pod-retry",
};

/** In a card that is too small, a line wraps out of sight. */
function isLegible(element: Element): boolean {
  const { left, top } = element.getBoundingClientRect();
  const area = element.parentElement?.getBoundingClientRect();
  return element.checkVisibility() && area !== undefined && left < area.right && top < area.bottom;
}

const isInView = (selector: string | undefined): boolean =>
  selector !== undefined && [...document.querySelectorAll(selector)].some(isLegible);

function Timer({ reason, end }: { readonly reason: WaitReason; readonly end: number }): ReactNode {
  const [isShown, setIsShown] = useState(!IN_VIEW[reason]);
  useEffect(() => onSlowPaint(() => setIsShown(!isInView(IN_VIEW[reason]))), [reason]);
  // A card's countdown can begin later than the wait. The row gives way before both are painted.
  useLayoutEffect(() => {
    if (!isShown || !IN_VIEW[reason]) return undefined;
    const observer = new MutationObserver(() => {
      if (isInView(IN_VIEW[reason])) flushSync(() => setIsShown(false));
    });
    observer.observe(document.body, { childList: true, subtree: true, attributeFilter: ["style"] });
    return () => observer.disconnect();
  }, [isShown, reason]);
  return (
    isShown && (
      <p role="timer" className="wait-countdown" data-wait={reason} {...OMIT_FROM_PICTURES}>
        {text.waits[reason]} <Countdown end={end} />
      </p>
    )
  );
}

export function WaitCountdown(): ReactNode {
  const reason = useCluster(({ clock, looking }) => (looking ? undefined : clock.wait?.reason));
  const end = useCluster(({ clock }) => clock.wait?.end ?? 0);
  return reason && <Timer key={reason} reason={reason} end={end} />;
}
