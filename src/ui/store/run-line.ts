/** Runs a command line on the workstation, outside the page's terminal. */
import { noteKubectl } from "./kubectl-log";
import { send } from "./session-transport";
import { onTerminalEvent } from "./terminal-events";

const WIDTH = 200;

/** The id of the running line, by shell session. */
const running = new Map<string, string>();

/** Interrupts a line that still runs in this session. `output` has both streams. */
export async function runLine(
  session: string,
  line: string,
): Promise<{ readonly code: number; readonly output: string }> {
  let output = "";
  let id: string | undefined;
  const unsubscribe = onTerminalEvent((event) => {
    if (event.session !== session) return;
    if (event.t === "started") running.set(session, (id ??= event.id));
    if (event.t === "output" && event.id === id) output += event.text;
  });
  noteKubectl(line);
  const { code } = await send({ t: "shell", session, line, width: WIDTH }).finally(unsubscribe);
  return { code, output };
}

/** Like Ctrl+C. */
export async function interruptLine(session: string): Promise<void> {
  const id = running.get(session);
  if (id !== undefined) await send({ t: "shell-input", id, input: { kind: "interrupt" } });
}
