/** The contract between the sandbox for users' controllers and the real-time watchdog of Node programs. */
import { UserError } from "./user-error";

/** Runs users' code. Past the real-time limit it terminates the code and throws a `ControllerTimeout`. */
export type TimeGuard = <T>(action: () => T) => T;

export class ControllerTimeout extends UserError {
  readonly code = "ERR_CONTROLLER_TIMEOUT";
  /** `namespace/name`. */
  readonly pod: string;

  constructor(pod: string, seconds: number) {
    super(
      `the controller in pod ${pod} exceeded the limit of ${seconds} s of real time, so the simulation was stopped. ` +
        "Look for a loop around slow work, such as includes or indexOf on a long array or string.",
    );
    this.pod = pod;
  }
}
