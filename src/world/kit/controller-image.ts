/** Images that run a controller. A stand-in covers the program's other functions. */
import type { RestClient } from "./client";
import { debian, type Entry } from "./entry";
import type { Task } from "./kernel";
import { podClient } from "./pod-client";
import { MIB, type Call, type Executable } from "./runtime";
import { standIn, UNKNOWN } from "./stand-in";

/** A controller that runs with its pod's ServiceAccount. If it returns a task, the task is run. */
export type Controller = (client: RestClient, call: Call) => Task | void;

export function startController(call: Call, controller: Controller, userAgent = "operator"): void {
  const client = call.context.isMain ? podClient(call, userAgent) : undefined;
  const task = client && controller(client, call);
  if (task) call.process.spawn("operator", task);
}

/** An image that runs the same program for any command. */
export const imageRunning = (names: string, mebibytes: number, anything: Executable): Entry => ({
  ...UNKNOWN,
  names,
  tags: "any",
  base: [debian],
  size: mebibytes * MIB,
  anything,
});

export const controllerProgram = (controller: Controller, userAgent?: string): Executable =>
  function* run(call) {
    startController(call, controller, userAgent);
    return yield* standIn(call);
  };

export const controllerImage = (names: string, controller: Controller, mebibytes = 40): Entry => ({
  ...imageRunning(names, mebibytes, controllerProgram(controller)),
  callsApi: true,
});
