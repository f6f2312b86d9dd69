import type { Micros } from "./time";

/** Observes a run at instants of its own choice, in whatever steps the run is advanced. It must not change the run. */
export interface RunWatcher {
  /** `onStop` is called before the clock passes this time, and must increase it. */
  readonly nextStop: Micros;
  onStop(): void;
  /** Called after each event, and after each call of `external` between events. */
  afterEvent(isExternal: boolean): void;
}
