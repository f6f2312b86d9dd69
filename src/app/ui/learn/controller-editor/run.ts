/** Starts the user's controller in the page's cluster. */
import { editorMessages } from "../../../i18n/controller-editor";
import type { ControllerStatus } from "../../../worker/protocol/protocol";
import { allowUserCode } from "../../core/session/code-consent";
import { send } from "../../core/session/session-transport";
import { onTerminalEvent } from "../../core/session/terminal-events";
import { branchAtViewedInstant } from "../../core/playback/time-navigation";
import { pause, play, runToTime } from "../../core/playback/controls";
import { applyScript, type RunObjects } from "./apply-script";

const SESSION = "controller";
const SECOND = 1_000_000;
/** Virtual seconds to skip at most: enough for the old pod's grace period and an image pull. */
const MAX_STARTUP_SECONDS = 60;

export const queryStatus = (): Promise<ControllerStatus> => send({ t: "controller-status" });

async function runScript(line: string): Promise<void> {
  let errors = "";
  const unsubscribe = onTerminalEvent((event) => {
    if (event.session === SESSION && event.t === "output" && event.stream === "err") errors += event.text;
  });
  const { code } = await send({ t: "shell", session: SESSION, line, width: 200 }).finally(unsubscribe);
  if (code !== 0) throw new Error(`${editorMessages().applyFailed}\n${errors.trim()}`);
}

/** Skips the pod's startup, whose captions would delay the first reconcile by half a minute. */
async function skipStartup(source: string): Promise<void> {
  const { time } = await send({ t: "stand" });
  for (let seconds = 1; seconds <= MAX_STARTUP_SECONDS; seconds++) {
    const status = await queryStatus();
    // The last second lets the first reconciles finish.
    await runToTime(time + seconds * SECOND);
    if (status.source === source && status.state !== "starting") return;
  }
}

/** Rejects with kubectl's output if an object is refused. Leaves the cluster playing. */
export async function runController(source: string, objects: RunObjects): Promise<void> {
  allowUserCode(source);
  await branchAtViewedInstant();
  const before = await queryStatus();
  const isStuck = before.source === source && before.state !== "running";
  // A command in a paused cluster runs at full speed.
  await pause();
  try {
    await runScript(applyScript(source, objects, isStuck));
    await skipStartup(source);
  } finally {
    await play();
  }
}
