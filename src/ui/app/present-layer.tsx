/** Presenter overlays: blackout, and a spotlight at the pointer. */
import { useEffect, useRef, useState } from "react";
import type { PointerEvent as Move, ReactNode } from "react";
import { useFocusBack } from "../hooks/focus";
import { text } from "../i18n/text";
import { useUi } from "../store/ui-store";

function Spotlight(): ReactNode {
  const shade = useRef<HTMLDivElement>(null);
  useEffect(() => {
    const follow = ({ clientX, clientY }: PointerEvent): void => {
      shade.current?.style.setProperty("--x", `${clientX}px`);
      shade.current?.style.setProperty("--y", `${clientY}px`);
    };
    const end = ({ key }: KeyboardEvent): void => {
      if (key.toLowerCase() === "s") useUi.setState({ spotlight: false });
    };
    const leave = (): void => useUi.setState({ spotlight: false });
    window.addEventListener("pointermove", follow);
    window.addEventListener("keyup", end);
    window.addEventListener("blur", leave);
    return () => {
      window.removeEventListener("pointermove", follow);
      window.removeEventListener("keyup", end);
      window.removeEventListener("blur", leave);
    };
  }, []);
  return <div ref={shade} className="spotlight" aria-hidden />;
}

const lighten = (): void => useUi.setState({ blackout: false });

/** Modifier and volume keys do not end a blackout. */
const IDLE_KEY = /^(?:Shift|Control|Alt|AltGraph|Meta|Fn|CapsLock|Audio\w+|Unidentified)$/;

/** How long the exit hint is shown after the mouse moves. */
const SOUGHT_MS = 2500;

function onKeyInTheDark(event: KeyboardEvent): void {
  const { key, ctrlKey, metaKey, altKey, repeat } = event;
  if (ctrlKey || metaKey || altKey || IDLE_KEY.test(key)) return;
  event.preventDefault();
  event.stopPropagation();
  // The key that started the blackout may still be held.
  if (!repeat) lighten();
}

/** Any click or key ends the blackout, and has no other effect. */
function Darkness(): ReactNode {
  const screen = useRef<HTMLButtonElement>(null);
  const [sought, setSought] = useState(0);
  useFocusBack();
  useEffect(() => {
    screen.current?.focus();
    // Capture keys regardless of focus, so that they do not act on the hidden page.
    window.addEventListener("keydown", onKeyInTheDark, { capture: true });
    return () => window.removeEventListener("keydown", onKeyInTheDark, { capture: true });
  }, []);
  useEffect(() => {
    if (sought === 0) return;
    const timer = setTimeout(() => setSought(0), SOUGHT_MS);
    return () => clearTimeout(timer);
  }, [sought]);
  const onPointerMove = ({ movementX, movementY, timeStamp }: Move): void => {
    if (movementX !== 0 || movementY !== 0) setSought(timeStamp);
  };
  return (
    <button
      ref={screen}
      type="button"
      // An open dialog would block the click, and close on it.
      className="blackout pointer-events-auto"
      onPointerDown={(event) => event.stopPropagation()}
      data-sought={sought > 0}
      onClick={lighten}
      onPointerMove={onPointerMove}
    >
      <span>{text.top.lighten}</span>
    </button>
  );
}

export function PresentLayer(): ReactNode {
  const { present, blackout, spotlight } = useUi();
  if (!present) return null;
  if (blackout) return <Darkness />;
  return spotlight ? <Spotlight /> : null;
}
