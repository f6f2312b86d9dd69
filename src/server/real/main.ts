/** `npm run real`. */
import { parseArgs } from "node:util";
import { runMain } from "../main";
import { findBinaries } from "./binaries";
import { RealTarget } from "./real-target";
import { recordRequests } from "./requests/record";

runMain(async () => {
  const { values } = parseArgs({ allowPositionals: true, options: { programs: { type: "string" } } });
  const target = await RealTarget.start(findBinaries(values.programs), { workers: 3 });
  await recordRequests(target);
  target.close();
});
