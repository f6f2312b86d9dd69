/**
 * Replays a session headlessly. `node .ci/run-ts.mjs src/cli/replay.ts` reads a session (see `replaySession`) from
 * stdin and prints the run's hash at the saved time. Equal runs have equal hashes in Node and in browsers.
 * Divergence from the saved run is reported on stderr.
 */
import process from "node:process";
import { text } from "node:stream/consumers";
import { enableControllerWatchdog } from "./server/controller-watchdog";
import { replaySession } from "./replay-session";

enableControllerWatchdog();
const session = replaySession(await text(process.stdin), console.error);
if (session.ok) {
  console.log(session.value.hash());
} else {
  console.error(session.error);
  process.exitCode = 2;
}
