/** Images of programs that work on the API. What else such a program does, a stand-in does. */
import type { RestClient } from "./client";
import { debian, type Entry } from "./entry";
import type { Task } from "./kernel";
import { podClient } from "./pod-client";
import { MIB, type Call, type Executable } from "./runtime";
import { standIn, UNKNOWN } from "./stand-in";

/** What a controller does, in the name of its pod's account. */
export type Controller = (client: RestClient, call: Call) => Task;

export function startController(call: Call, controller: Controller): void {
  const client = call.context.isMain ? podClient(call, "operator") : undefined;
  if (client !== undefined) call.process.spawn("operator", controller(client, call));
}

/** An image that runs one program, by whatever name it is called. */
export const imageRunning = (names: string, mebibytes: number, anything: Executable): Entry => ({
  ...UNKNOWN,
  names,
  tags: "any",
  base: [debian],
  size: mebibytes * MIB,
  anything,
});

export const controllerImage = (names: string, controller: Controller, mebibytes = 40): Entry => ({
  ...imageRunning(names, mebibytes, function* run(call) {
    startController(call, controller);
    return yield* standIn(call);
  }),
  asksApi: true,
});
