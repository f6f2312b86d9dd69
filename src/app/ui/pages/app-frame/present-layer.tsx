/** Presenter overlays: blackout, and a spotlight at the pointer. Also keeps the display awake. */
import { useEffect, useRef, useState } from "react";
import type { PointerEvent as Move, ReactNode } from "react";
import { useRestoreFocus } from "../../core/hooks/focus";
import { keepDisplayAwake } from "../../core/hooks/wake-lock";
import { text } from "../../../i18n/text";
import { setBlackout, setSpotlight, useUi } from "../../core/settings/ui-store";

function Spotlight(): ReactNode {
  const shade = useRef<HTMLDivElement>(null);
  useEffect(() => {
    const follow = ({ clientX, clientY }: PointerEvent): void => {
      shade.current?.style.setProperty("--x", `${clientX}px`);
      shade.current?.style.setProperty("--y", `${clientY}px`);
    };
    const leave = (): void => setSpotlight(false);
    window.addEventListener("pointermove", follow);
    window.addEventListener("blur", leave);
    return () => {
      window.removeEventListener("pointermove", follow);
      window.removeEventListener("blur", leave);
    };
  }, []);
  return <div ref={shade} className="spotlight" aria-hidden />;
}

const endBlackout = (): void => setBlackout(false);

/** How long the exit hint is shown after the mouse moves. */
const HINT_MS = 2500;

/** Any click or key ends the blackout, and has no other effect. */
function Blackout(): ReactNode {
  const screen = useRef<HTMLButtonElement>(null);
  const [movedAt, setMovedAt] = useState(0);
  useRestoreFocus();
  useEffect(() => screen.current?.focus(), []);
  useEffect(() => {
    if (movedAt === 0) return;
    const timer = setTimeout(() => setMovedAt(0), HINT_MS);
    return () => clearTimeout(timer);
  }, [movedAt]);
  const onPointerMove = ({ movementX, movementY, timeStamp }: Move): void => {
    if (movementX !== 0 || movementY !== 0) setMovedAt(timeStamp);
  };
  return (
    <button
      ref={screen}
      type="button"
      // An open dialog would block the click, and close on it.
      className="blackout pointer-events-auto"
      onPointerDown={(event) => event.stopPropagation()}
      data-sought={movedAt > 0}
      onClick={endBlackout}
      onPointerMove={onPointerMove}
    >
      <span>{text.top.lighten}</span>
    </button>
  );
}

export function PresentLayer(): ReactNode {
  const { present, blackout, spotlight } = useUi();
  useEffect(() => (present ? keepDisplayAwake() : undefined), [present]);
  useEffect(() => {
    // This fails only if the browser has left full screen meanwhile.
    if (!present && document.fullscreenElement) document.exitFullscreen().catch(() => undefined);
  }, [present]);
  if (!present) return null;
  if (blackout) return <Blackout />;
  return spotlight ? <Spotlight /> : null;
}
