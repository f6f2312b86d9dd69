import type { Traits } from "../kit/runtime";

const error =
  'plugin type="weave-net" name="weave" failed (add): unable to allocate IP address: ' +
  "dial tcp 127.0.0.1:6784: connect: connection refused";

export const TRAITS: Traits = { cniDaemons: { "10-weave.conflist": { process: "weave", error } } };
