import { Lazy } from "../../../../shared/lazy";
import type { prepareDevices, releaseDevices } from "./prepare";

export const devices = new Lazy<{
  readonly prepare: typeof prepareDevices;
  readonly release: typeof releaseDevices;
}>("how devices get to containers");
