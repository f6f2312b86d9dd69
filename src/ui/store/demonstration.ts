/** Passes the commands that a lesson demonstrates to the terminal. Buffers them until it has loaded. */

export type Demonstrated =
  /** Starts a new group of lines. */
  { readonly t: "begin" } | { readonly t: "line" | "answer"; readonly text: string };

let early: Demonstrated[] = [];
let listener: ((news: Demonstrated) => void) | undefined;

export function demonstrate(news: Demonstrated): void {
  if (listener) listener(news);
  else if (news.t === "begin") early = [news];
  else early.push(news);
}

/** Registers the terminal and flushes the buffer. */
export function onDemonstration(show: (news: Demonstrated) => void): void {
  listener = show;
  for (const news of early.splice(0)) show(news);
}
