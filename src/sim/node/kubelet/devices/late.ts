import { Late } from "../../../../shared/late";
import type { prepareDevices, releaseDevices } from "./prepare";

export const devices = new Late<{
  readonly prepare: typeof prepareDevices;
  readonly release: typeof releaseDevices;
}>("how devices get to containers");
