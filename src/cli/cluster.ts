/** `npm run cluster`. */
import process from "node:process";
import { enableControllerWatchdog } from "./server/controller-watchdog";
import { headless } from "./headless";
import { runMain } from "./main";

enableControllerWatchdog();
runMain(() => headless(process.argv.slice(2), "npm run cluster --"));
