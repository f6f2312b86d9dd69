/**
 * Lives through a session again without a page: `node .ci/run-ts.mjs src/server/replay.ts` reads its text
 * (`replayed.ts`) from standard input and prints the hash of the run at that time. Equal runs have equal hashes, in
 * Node as in a browser. Where it goes differently than the run that was saved, it says so on standard error.
 */
import process from "node:process";
import { text } from "node:stream/consumers";
import { replayed } from "./replayed";

const session = replayed(await text(process.stdin), console.error);
if (session.ok) {
  console.log(session.value.hash());
} else {
  console.error(session.error);
  process.exitCode = 2;
}
