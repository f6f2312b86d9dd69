/** Runs the page's cluster without a browser and serves its API on loopback. */
import process from "node:process";
import { createInterface } from "node:readline";
import { hashAt } from "./hash-at";
import { stopOnSignal } from "./main";
import { parseOptions, usage } from "./options";
import { printableLines } from "./support/printable";
import { buildHelp, runBuildLine } from "./server/build-prompt";
import { serve } from "./server/serve";
import { ControllerTimeout } from "../shared/controller-timeout";
import { configOfTwin } from "./twin/config";

/** @param command the command name to show in usage */
export async function headless(args: readonly string[], command: string): Promise<void> {
  const options = parseOptions(args);
  if (!options.ok) {
    console.error(`${printableLines(options.error)}\n\n${usage(command)}`);
    process.exitCode = 2;
    return;
  }
  if (options.value === "help") {
    console.log(usage(command));
    return;
  }
  const { until, twin } = options.value;
  const config = twin === undefined ? options.value.config : await configOfTwin(twin, options.value.config);
  if (until !== undefined) {
    console.log(hashAt(config, until));
    return;
  }
  const server = await serve({ ...options.value, config }, (error) => {
    if (error instanceof ControllerTimeout) console.error(error.message);
    else console.error(`the simulation has a bug (${JSON.stringify(config)}):`, error);
    void server.close().finally(() => process.exit(1));
  });
  console.log(`ready ${server.url}`);
  console.log(`kubeconfig ${server.kubeconfig}`);
  stopOnSignal(server);
  if (config.empty !== true) return;
  console.log(buildHelp(server.cluster));
  for await (const line of createInterface(process.stdin))
    await runBuildLine(server.cluster, line, (text) => console.log(printableLines(text)));
}
