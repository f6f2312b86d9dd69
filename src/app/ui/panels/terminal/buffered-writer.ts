import type { Terminal } from "@xterm/xterm";

/** Waits for each write to complete, since xterm discards data once 50 MB are pending. */
export function createBufferedWriter(terminal: Pick<Terminal, "write">): (text: string) => void {
  let waiting = "";
  let busy = false;
  const next = (): void => {
    const text = waiting;
    waiting = "";
    busy = text !== "";
    // After a key press, xterm calls back synchronously.
    if (busy) terminal.write(text, next);
  };
  return (text) => {
    waiting += text;
    if (!busy) next();
  };
}
