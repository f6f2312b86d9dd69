/** Leaves the clock's logs of commands out of a frame if they are unchanged, since they grow with the session. */
import type { ClockView, FromWorker } from "./protocol";

type Logs = Pick<ClockView, "outcomes" | "kubectlEvents">;

/** Between two snapshots, the logs only grow. */
const lengthOf = ({ outcomes = [], kubectlEvents = [] }: Logs): number =>
  outcomes.length + kubectlEvents.length;

export function createLogOmitter(): (message: FromWorker) => FromWorker {
  let sentLength = 0;
  return (message) => {
    if (message.t !== "snapshot" && message.t !== "frame") return message;
    const isUnchanged = message.t === "frame" && lengthOf(message.clock) === sentLength;
    sentLength = lengthOf(message.clock);
    const { outcomes: _outcomes, kubectlEvents: _events, ...clock } = message.clock;
    return isUnchanged ? { ...message, clock } : message;
  };
}

export function createLogRestorer(): (message: FromWorker) => FromWorker {
  let logs: Logs = {};
  return (message) => {
    if (message.t !== "snapshot" && message.t !== "frame") return message;
    if (message.t === "frame" && lengthOf(message.clock) === 0)
      return { ...message, clock: { ...message.clock, ...logs } };
    const { outcomes, kubectlEvents } = message.clock;
    logs = { ...(outcomes && { outcomes }), ...(kubectlEvents && { kubectlEvents }) };
    return message;
  };
}
