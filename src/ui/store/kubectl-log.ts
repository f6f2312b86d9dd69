/** Passes the kubectl equivalents of stage actions to the terminal's history. */

type Listener = (line: string) => void;

/** Lines buffered until the terminal opens; the oldest are dropped. */
const KEPT = 200;

const early: string[] = [];
let listener: Listener | null = null;

/** Records the kubectl equivalent of a stage action. */
export function noteKubectl(line: string): void {
  if (!line.startsWith("kubectl ")) return;
  if (listener) listener(line);
  else if (early.push(line) > KEPT) early.shift();
}

/** Sets the listener and flushes the buffer to it. */
export function onKubectlNotes(tell: Listener): void {
  listener = tell;
  for (const line of early.splice(0)) tell(line);
}
