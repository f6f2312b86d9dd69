/** What a lesson types for somebody who watches, on its way to the terminal. It waits while that is not loaded. */

export type Demonstrated =
  /** The lines from here on belong together. */
  { readonly t: "begin" } | { readonly t: "line" | "answer"; readonly text: string };

let early: Demonstrated[] = [];
let listener: ((news: Demonstrated) => void) | undefined;

export function demonstrate(news: Demonstrated): void {
  if (listener) listener(news);
  else if (news.t === "begin") early = [news];
  else early.push(news);
}

/** The terminal is there. */
export function onDemonstration(show: (news: Demonstrated) => void): void {
  listener = show;
  for (const news of early.splice(0)) show(news);
}
