import { resolve } from "./resolver";
import type { ShellIo } from "./shell-io";

/** What a foreign program is given that finds its server by a name. */
export const withNames = (io: ShellIo): ShellIo => ({
  ...io,
  *resolve(name) {
    const found = yield* resolve(io.process, name, io.place.system.names);
    return found.ok ? found.value.address : undefined;
  },
});
