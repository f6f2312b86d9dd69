/** Tracks whether a class or teacher's console is attached. Their code is loaded only if so. */
import { create } from "zustand";
import { onConsole } from "../../../class/window-discovery";
import { CLASS_META, type ClassOffer } from "../../../../shared/contracts/class-offer";
import { pageLocation } from "../navigation/page-source";

export interface Classes {
  /** The class that other devices can join; null: there is none. */
  readonly offer: ClassOffer | null;
  /** A teacher's console is open in another window of this browser. */
  readonly console: boolean;
  /** The console was just opened from this page, and controls only this stage. */
  readonly ours: boolean;
}

export const useClasses = create<Classes>()(() => ({ offer: null, console: false, ours: false }));

export const classOffered = (offer: ClassOffer | null): void => useClasses.setState({ offer });
export const ownConsoleOpened = (): void => useClasses.setState({ console: true, ours: true });
export const ownConsoleHandled = (): void => useClasses.setState({ ours: false });
export const awaitConsole = (): void => onConsole(() => useClasses.setState({ console: true }));

/** A link to the course, a lesson, a lab or an incident opens it, also from a class server. */
const opensLesson = /[?&](?:lesson|lab|assign|incident|learn)(?:[=&]|$)/.test(pageLocation().search);

/** True on a student's page, which the class server marks with a meta tag. */
export const followsClass = (): boolean =>
  !opensLesson && document.querySelector(`meta[name="${CLASS_META}"]`) !== null;
