import { resolve } from "./resolver";
import type { ShellIo } from "../shell/shell-io";

/** Adds name resolution for external programs that find their server by hostname. */
export const withNames = (io: ShellIo): ShellIo => ({
  ...io,
  *resolve(name) {
    const found = yield* resolve(io.process, name, io.place.system.names);
    return found.ok ? found.value.address : undefined;
  },
});
