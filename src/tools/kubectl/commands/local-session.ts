import type { Exchange } from "../../../machine/kernel/connection";
import type { Task } from "../../../machine/kernel/task";
import type { ProgramIo } from "../../../machine/userland/io";
import { Failure } from "../cli/failure";
import { Stream } from "../rest/client";
import { relayStream } from "./exec";

/** Relays input and output of a session with a container on this machine, and returns its exit code. */
export function* relayLocalSession(
  io: ProgramIo,
  exchange: Exchange,
  session: { readonly stdin: boolean; readonly tty: boolean },
): Task<number> {
  const speaker = { io, out: (text: string) => io.out(text), err: (text: string) => io.err(text) };
  // Piped input is available immediately, so wait for the session to open before sending it.
  yield* exchange.response;
  try {
    return yield* relayStream(speaker, new Stream(exchange), session);
  } catch (error) {
    if (!(error instanceof Failure)) throw error;
    // A program that exited has printed its own error; any other error comes from the runtime.
    if (!error.message.includes("exit code")) io.err(`${error.message}\n`);
    return error.code === 1 && !error.message.includes("exit code") ? 126 : error.code;
  }
}
