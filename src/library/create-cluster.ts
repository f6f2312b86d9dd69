import { Cluster } from "../lazy/whole";
import { gapLogOf } from "../scene/gap/recorder";
import { serveCluster } from "../server/serve";
import { isRecord } from "../shared/data/record";
import { faultText, readConfig } from "../sim/cluster/config";
import { sessionOf, writeSession } from "../sim/cluster/history/saved-session";
import { MINUTE, SECOND, type Micros } from "../sim/kernel/time";
import { reportFault } from "../worker/report-fault";
import type * as api from "./api";
import { checkArgument, checkOptions, checkTime } from "./arguments";
import { Driver } from "./driver";

/** Runs `action` now, and turns an exception into a rejection. */
const attempt = <T>(action: () => T | Promise<T>): Promise<T> => new Promise((resolve) => resolve(action()));

function limitOf(options: api.WaitOptions = {}, fallback: Micros = 10 * MINUTE): Micros {
  checkOptions(options, ["limit"]);
  const { limit = fallback } = options;
  checkTime("limit", limit);
  return limit;
}

export function createCluster(options: api.ClusterOptions = {}): Promise<api.SimulatedCluster> {
  return attempt(() => {
    checkArgument(isRecord(options), "options", "an object", options);
    const { config, faults } = readConfig(structuredClone(options));
    if (faults.length > 0) throw new TypeError(faults.map(faultText).join("; "));
    const cluster = new Cluster(config, { onFault: reportFault, onOpen: gapLogOf });
    cluster.boot();
    return facadeOf(cluster, new Driver(cluster));
  });
}

function facadeOf(cluster: Cluster, driver: Driver): api.SimulatedCluster {
  return {
    scene: () => driver.scene(),
    run: (command) => attempt(() => driver.run(command)),
    shell: (line, options) =>
      attempt(() => {
        checkArgument(typeof line === "string", "the command line", "a string", line);
        return driver.shell(line, limitOf(options));
      }),
    request: (request, options) => attempt(() => driver.request(request, limitOf(options))),
    advance: (seconds) =>
      attempt(() => {
        checkTime("seconds", seconds);
        driver.waitFor(() => false, seconds * SECOND);
        return driver.scene();
      }),
    runUntil: (until, options) =>
      attempt(() => {
        const limit = limitOf(options, 60 * MINUTE);
        if (typeof until !== "function") {
          checkTime("the time", until);
          driver.waitFor(() => false, until - cluster.kernel.now);
        } else if (!driver.waitFor(() => isTrue(until(driver.scene())), limit))
          throw new Error(`the predicate was still false after ${limit / SECOND} virtual seconds`);
        return driver.scene();
      }),
    save: () => attempt(() => writeSession(sessionOf(cluster.history, cluster.kernel.now))),
    serve: (options = {}) => startServer(cluster, driver, options),
  };
}

function isTrue(result: unknown): boolean {
  if (result instanceof Promise) throw new TypeError("the predicate must not be async");
  return Boolean(result);
}

async function startServer(cluster: Cluster, driver: Driver, options: api.ServeOptions): Promise<api.Server> {
  checkOptions(options, ["port", "speed"]);
  const { port = 0, speed = 1 } = options;
  checkArgument(Number.isInteger(port) && port >= 0 && port <= 65_535, "port", "from 0 to 65535", port);
  checkArgument(Number.isFinite(speed) && speed > 0, "speed", "a positive number", speed);
  let crash: Error | undefined;
  let closed: Promise<void> | undefined;
  const onCrash = (cause: unknown): void => {
    crash ??= new Error("a bug in Kubarium stopped the simulation", { cause });
    closed ??= server.close();
  };
  const server = await serveCluster(
    cluster,
    (request, sink) => driver.stream(request, sink, onCrash),
    { port, speed },
    onCrash,
  );
  return {
    url: server.url,
    token: server.token,
    kubeconfig: server.kubeconfig,
    async close() {
      await (closed ??= server.close());
      if (crash !== undefined) throw crash;
    },
  };
}
