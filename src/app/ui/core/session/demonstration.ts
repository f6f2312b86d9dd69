/** Passes the commands that a lesson demonstrates to the terminal. Buffers them until it has loaded. */

export type DemonstrationEvent =
  | { readonly t: "clear" }
  /** Starts a new group of lines. */
  | { readonly t: "begin" }
  | { readonly t: "line" | "answer"; readonly text: string };

let buffered: DemonstrationEvent[] = [];
let listener: ((event: DemonstrationEvent) => void) | undefined;

export function demonstrate(event: DemonstrationEvent): void {
  if (listener) listener(event);
  else if (event.t === "clear") buffered = [];
  else if (event.t === "begin") buffered = [event];
  else buffered.push(event);
}

export const clearDemonstration = (): void => void buffered.splice(0);

/** Registers the terminal and flushes the buffer. */
export function onDemonstration(show: (event: DemonstrationEvent) => void): void {
  listener = show;
  for (const event of buffered.splice(0)) show(event);
}
