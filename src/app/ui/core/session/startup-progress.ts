/** State shown while a cluster starts: its machines, and the user actions that wait for it. */
import { create } from "zustand";
import type { ClusterConfig } from "../../../worker/protocol/protocol";

/** A starting cluster's configuration, or the saved session that contains it; null while unknown. */
export type UpcomingCluster = ClusterConfig | string | null;

interface StartupProgress {
  readonly upcoming: UpcomingCluster;
  /** Number of pending operations that will replace the running cluster. The stage is covered meanwhile. */
  readonly replacements: number;
  /** Actions that the worker has not begun yet, oldest first. */
  readonly queued: readonly Promise<unknown>[];
}

export const useStartupProgress = create<StartupProgress>()(() => ({
  upcoming: null,
  replacements: 0,
  queued: [],
}));

export const setUpcomingCluster = (upcoming: UpcomingCluster): void =>
  useStartupProgress.setState({ upcoming });

/** Covers the stage until `work` settles, so that a cluster that is about to be replaced is never seen. */
export function coverStageDuring<T>(work: Promise<T>): Promise<T> {
  const count = (by: number): void =>
    useStartupProgress.setState(({ replacements }) => ({ replacements: replacements + by }));
  count(1);
  return work.finally(() => count(-1));
}

/** Counts an action as queued until its reply arrives or `dequeueActions` removes it. */
export function trackQueuedAction(reply: Promise<unknown>): void {
  const remove = (): void =>
    useStartupProgress.setState(({ queued }) => ({ queued: queued.filter((other) => other !== reply) }));
  useStartupProgress.setState(({ queued }) => ({ queued: [...queued, reply] }));
  reply.then(remove, remove);
}

const deferred: (() => void)[] = [];

/** Holds an action on the page until `flushDeferredActions`, and counts it as queued. */
export function deferAction(action: () => void): void {
  trackQueuedAction(new Promise<void>((resolve) => deferred.push(action, resolve)));
}

let held: (() => void) | undefined;

/** Holds an action that further input may still change. It is sent before any other action or change of time. */
export const holdAction = (action: (() => void) | undefined): void => void (held = action);

export function flushHeldAction(): void {
  const action = held;
  held = undefined;
  action?.();
}

export function flushDeferredActions(): void {
  flushHeldAction();
  for (const action of deferred.splice(0)) action();
}

/** Call when actions enter the history: their replies may take much longer. */
export const dequeueActions = (count: number): void =>
  useStartupProgress.setState(({ queued }) => ({ queued: queued.slice(count) }));
