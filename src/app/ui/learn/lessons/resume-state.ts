/** Saves the lesson state in sessionStorage, so that a reload resumes it. */
import { useCluster } from "../../core/scene/cluster-store";
import { send } from "../../core/session/session-transport";
import type { SavedStep } from "./player-reducer";
import { usePlayer, type PlayerState } from "./player-state";
import type { Milestone } from "./lesson-navigator";

const KEY = "kubarium.left";
/** Changes are polled for in wall time. Elapsed virtual time alone counts as a change every `SAVE_INTERVAL` µs. */
const POLL_MS = 500;
const SAVE_INTERVAL = 5_000_000;

/** The stored format. Its member names must not change. */
export interface ResumeState extends Omit<SavedStep, "questionId"> {
  /** The question's id. */
  readonly asked: string;
  /** The lesson's id. */
  readonly id: string;
  readonly road: readonly Milestone[];
  /** The serialized session. */
  readonly session: string;
  readonly plays: boolean;
}

/** The saved state of a step after a reload or history navigation. A fresh navigation restarts the step. */
export function loadResumeState(id: string, step: number): ResumeState | undefined {
  const [visit] = performance.getEntriesByType("navigation");
  if (visit === undefined || !("type" in visit) || visit.type === "navigate") return undefined;
  try {
    const state = JSON.parse(sessionStorage.getItem(KEY) ?? "null") as ResumeState | null;
    return state?.id === id && state.step === step ? state : undefined;
  } catch {
    return undefined;
  }
}

function store(state: ResumeState | null): void {
  try {
    if (state === null) sessionStorage.removeItem(KEY);
    else sessionStorage.setItem(KEY, JSON.stringify(state));
  } catch {
    // If storage is full, a reload restarts the step.
  }
}

const isAtStep = ({ ready, astray, showing }: PlayerState): boolean => ready && !astray && !showing;

export type StepState = Omit<ResumeState, "session">;

/** Undefined while the step is being set up or demonstrated, or its cluster is gone. */
export function currentStepState(getMilestones: () => readonly Milestone[]): StepState | undefined {
  const { playing, step, phase, questionId: asked, answer, names } = usePlayer.getState();
  if (playing === null || !isAtStep(usePlayer.getState())) return undefined;
  const plays = useCluster.getState().clock.playing;
  return { step, phase, asked, answer, names, id: playing.id, road: getMilestones(), plays };
}

/**
 * @param getMilestones returns the milestones that led to the current step
 * @returns a function that stops saving
 */
export function persistResumeState(getMilestones: () => readonly Milestone[]): () => void {
  let last = "";
  const saveIfChanged = async (): Promise<void> => {
    const { playing, phase, questionId, answer } = usePlayer.getState();
    const { clock, status, session: number } = useCluster.getState();
    if (status !== "running") return;
    // A custom lesson cannot be reopened from the URL.
    const isResumable = playing !== null && playing.source === undefined && isAtStep(usePlayer.getState());
    const passed = Math.floor(clock.time / SAVE_INTERVAL);
    const now = isResumable
      ? [number, questionId, phase, answer, clock.done, clock.playing, passed].join(" ")
      : "";
    if (now === last) return;
    last = now;
    const state = isResumable && currentStepState(getMilestones);
    if (!state) return store(null);
    const session = await send({ t: "save", brief: true });
    if (now === last) store({ ...state, session });
  };
  const soon = (): void => queueMicrotask(() => void saveIfChanged().catch(() => undefined));
  const timer = setInterval(soon, POLL_MS);
  // Save the learner's actions immediately, since a reload may follow.
  const stops = [
    usePlayer.subscribe(({ ready }) => ready && soon()),
    useCluster.subscribe(({ clock }, before) => clock.done > before.clock.done && soon()),
  ];
  return () => {
    clearInterval(timer);
    for (const stop of stops) stop();
  };
}
