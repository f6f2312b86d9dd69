/** `npm run cluster`. */
import process from "node:process";
import { headless } from "./headless";
import { runMain } from "./main";

runMain(() => headless(process.argv.slice(2), "npm run cluster --"));
