/**
 * One class as its teacher holds it: its id, timers and consent. It belongs to the teacher's tab, so it outlasts a
 * reload and a restart of the server, and is the same for a whole room. Import this from lazy code only.
 */
import { create } from "zustand";
import { randomId } from "../../../class/random-id";

interface DeckRun {
  /** The start of the console's timer, in wall time. */
  readonly began: number;
  /** The teacher has gone beyond the first slide. */
  readonly hasAdvanced: boolean;
}

interface ClassRun {
  /** Part of the id of each question, so that a vote counts in no other class. */
  readonly id: string;
  /** The wall time of the latest activity. */
  readonly activeAt: number;
  /** The deck that was presented last; "" before the first. */
  readonly deck: string;
  readonly decks: Readonly<Record<string, DeckRun>>;
  /** Whether the class may receive the teacher's own secret values; null until the teacher is asked. */
  readonly sharesSecrets: boolean | null;
}

const STORAGE_KEY = "kubarium.class.run";
/** After this long without any activity, the class is over. */
const MAX_IDLE_MS = 3_600_000;
const ACTIVITY_PRECISION_MS = 60_000;

function newRun(deck = ""): ClassRun {
  const now = Date.now();
  const decks = { [deck]: { began: now, hasAdvanced: false } };
  return { id: randomId(), activeAt: now, deck, decks, sharesSecrets: null };
}

const isOver = ({ activeAt }: ClassRun): boolean => Math.abs(Date.now() - activeAt) > MAX_IDLE_MS;

function storedRun(): ClassRun | undefined {
  try {
    const run: ClassRun | null = JSON.parse(sessionStorage.getItem(STORAGE_KEY) ?? "null");
    return run === null || isOver(run) ? undefined : run;
  } catch {
    return undefined;
  }
}

function store(run: ClassRun): void {
  try {
    sessionStorage.setItem(STORAGE_KEY, JSON.stringify(run));
  } catch {}
}

export const useClassRun = create<ClassRun>()(() => storedRun() ?? newRun());
const { getState: get, setState: set } = useClassRun;
store(get());
useClassRun.subscribe(store);

/** Earlier votes no longer count, the timer restarts, and secret values need a new consent. */
export const startNewClass = (): void => set(newRun(get().deck));

/** Continues the class that another page leads. The consent was given for this page's class. */
export function adoptClass(id: string): void {
  if (id !== get().id) set({ id, sharesSecrets: null });
}

export function endClassIfIdle(): void {
  if (isOver(get())) startNewClass();
}

export function noteClassActivity(): void {
  endClassIfIdle();
  if (Date.now() - get().activeAt > ACTIVITY_PRECISION_MS) set({ activeAt: Date.now() });
}

function updateDeck(deck: string, changes: Partial<DeckRun>): void {
  const { decks } = get();
  set({
    deck,
    decks: { ...decks, [deck]: { began: Date.now(), hasAdvanced: false, ...decks[deck], ...changes } },
  });
}

/**
 * Each deck has its own timer. Presenting one again from its first slide, as after a rehearsal, starts a new class.
 * @param isOpening the presentation starts with this slide
 */
export function slidePresented(deck: string, index: number, isOpening: boolean): void {
  const hasAdvanced = get().decks[deck]?.hasAdvanced === true;
  if (isOpening && index === 0 && hasAdvanced) set(newRun(deck));
  else if (deck !== get().deck || (index > 0 && !hasAdvanced))
    updateDeck(deck, { hasAdvanced: hasAdvanced || index > 0 });
}

export const restartTimer = (): void => updateDeck(get().deck, { began: Date.now() });

export const elapsedInClass = (): number => Date.now() - (get().decks[get().deck]?.began ?? Date.now());

export const shareSecrets = (sharesSecrets: boolean): void => set({ sharesSecrets });
export const clearSecretsDecision = (): void => set({ sharesSecrets: null });
