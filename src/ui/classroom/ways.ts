/**
 * This stage's channels to viewers: the class server, and other windows of this browser. Only one stage leads on
 * each.
 */
import { create } from "zustand";
import { announceOtherLeader } from "../../class/bell";
import type { ClassLogs } from "../../class/log";
import { openLogs } from "../../class/open-logs";
import { useBoard } from "../store/board";
import { useClasses } from "../store/classes";
import { toast, useUi } from "../store/ui-store";
import { carryOut } from "./deeds";
import { beginCounting, deskNow, roll, useTeaching } from "./teaching";
import { beginTelling, told } from "./telling";
import { Way, type Teller } from "./way";
import { words } from "./words";

/** The longest interval between console updates. */
const DESK_MS = 10_000;
/** Connecting takes a moment, so only longer outages are reported. */
const PATIENCE_MS = 4000;

interface Ways {
  /** Another stage leads. This one may request a handover. */
  readonly elsewhere: boolean;
  /** A handover is in progress. */
  readonly taking: boolean;
  /** The class server is reachable. */
  readonly connected: boolean;
  /** The reason the class log rejects the next entry; "" if it does not. */
  readonly stuck: string;
}

export const useWays = create<Ways>()(() => ({
  elsewhere: false,
  taking: false,
  connected: true,
  stuck: "",
}));

let losing: ReturnType<typeof setTimeout> | undefined;

function noticeConnection(connected: boolean): void {
  clearTimeout(losing);
  if (connected) useWays.setState({ connected });
  else if (useWays.getState().connected)
    losing = setTimeout(() => {
      useWays.setState({ connected });
      find();
      toast("bad", words().unconnected, words().unconnectedHint);
    }, PATIENCE_MS);
}

const ways = new Map<"class" | "console", Way>();

/** The console must control the stage that leads the class, if a class is reachable. */
function mayAnswerConsole(): boolean {
  const state = ways.get("class")?.state ?? "leads";
  return state === "leads" || (state === "tries" && !useWays.getState().connected);
}

let stopTurningAway: (() => void) | undefined;

/** While another stage leads, a console in this browser would wait for this one forever. */
function answerWhoWaits(): void {
  const inVain = useClasses.getState().console && ways.get("class")?.state === "elsewhere";
  if (inVain) stopTurningAway ??= announceOtherLeader();
  else {
    stopTurningAway?.();
    stopTurningAway = undefined;
  }
}

function lookAround(): void {
  const desk = ways.get("console");
  if (desk && ways.get("class")?.state === "elsewhere") {
    ways.delete("console");
    desk.leave();
  }
  const all = [...ways.values()];
  useWays.setState(({ taking }) => ({
    elsewhere: all.some(({ state }) => state === "elsewhere"),
    taking: taking && all.some(({ state }) => state === "tries"),
    stuck: all.find(({ stuck }) => stuck !== "")?.stuck ?? "",
  }));
}

/** Retries the entries that were rejected. */
export function goOn(): void {
  for (const way of ways.values()) if (way.stuck !== "") way.goOn();
}

/** Takes over the class from the current leader. */
export function leadFromHere(): void {
  useWays.setState({ taking: true });
  for (const way of ways.values()) way.lead(true);
  lookAround();
}

const tellDesks = (): void => {
  for (const way of ways.values()) way.tellDesk();
};

const teller: Teller = {
  told,
  desk: deskNow,
  hearStudent: (entry) => roll.hear(entry, performance.now()),
  carryOut,
  connected: noticeConnection,
  changed: () => {
    lookAround();
    find();
  },
};

function take(name: "class" | "console", open: () => ClassLogs, instead = false): void {
  // The windows of one browser need no server.
  const way = new Way(open, name === "class" ? teller : { ...teller, connected: () => undefined });
  ways.set(name, way);
  way.lead(instead);
  lookAround();
}

let joined = "";

/** Opens channels for a new class offer or console. A restarted server makes a new offer. */
function find(): void {
  const { offer, console, ours } = useClasses.getState();
  const now = offer === null ? "" : JSON.stringify(offer);
  if (offer !== null && now !== joined) {
    joined = now;
    ways.get("class")?.leave();
    take("class", () => openLogs(offer));
  }
  if (ours) useClasses.setState({ ours: false });
  answerWhoWaits();
  if (!console || !mayAnswerConsole()) return;
  const desk = ways.get("console");
  if (desk === undefined) take("console", () => openLogs(), ours);
  else if (ours) desk.lead(true);
}

/** Starts broadcasting this page to remote viewers. */
export function beginLeading(): void {
  beginTelling();
  beginCounting();
  find();
  useClasses.subscribe(find);
  for (const store of [useTeaching, useBoard]) store.subscribe(tellDesks);
  useUi.subscribe((now, before) => {
    if (now.blackout !== before.blackout || now.present !== before.present) tellDesks();
  });
  setInterval(tellDesks, DESK_MS);
  window.addEventListener("beforeunload", (event) => {
    const { follow, alone } = useTeaching.getState();
    // Confirm first: an accidental unload would restart the lesson for all students.
    if (follow + alone > 0) event.preventDefault();
  });
}
