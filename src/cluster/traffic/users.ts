import type { Network } from "../../machine/kernel/network";
import type { Program } from "../../machine/kernel/process";
import { SECOND, type Micros } from "../../machine/kernel/time";
import { usersProgram, type TrafficControl, type UsersView } from "../../kubernetes/node/traffic/users";
import { DEFAULT_TARGET, serviceOf, siteOf, type TrafficTarget } from "./published-site";
import type { Recorded } from "../recorded";

/** The default time window for request statistics. */
const WINDOW = 10 * SECOND;

/** Results of recent user requests. */
export interface TrafficOutcomes {
  readonly total: number;
  readonly ok: number;
  readonly lastError: string;
}

/** External users, who send requests to the published address of one Service or Ingress. */
export class Users {
  readonly program: Program;
  readonly control: TrafficControl;
  readonly #recorded: Recorded;
  readonly #network: Network;
  #chosenTarget: TrafficTarget | undefined;

  constructor(recorded: Recorded, network: Network, requestsPerSecond: number) {
    this.#recorded = recorded;
    this.#network = network;
    this.control = {
      requestsPerSecond,
      target: () => siteOf(recorded, network, this.#chosenTarget ?? DEFAULT_TARGET),
    };
    this.program = usersProgram(this.control);
  }

  /** The target of the last `set-traffic-target` command. Without one, users call `DEFAULT_TARGET`. */
  get chosenTarget(): TrafficTarget | undefined {
    return this.#chosenTarget;
  }

  /** The Service that serves the users, as `namespace/name`; "" if their Ingress is gone or names no Service. */
  get service(): string {
    return serviceOf(this.#recorded, this.#chosenTarget ?? DEFAULT_TARGET) ?? "";
  }

  sendTo(target: TrafficTarget, now: Micros): void {
    this.#chosenTarget = target;
    this.control.retargetedAt = now;
  }

  /** The total number of failed requests. */
  get failures(): number {
    const { total = 0, succeeded = 0 } = this.#view ?? {};
    return total - succeeded;
  }

  outcomes(window: Micros = WINDOW): TrafficOutcomes {
    return this.#view?.recent(window) ?? { total: 0, ok: 0, lastError: "" };
  }

  /**
   * Returns recent outcomes. Once a request has succeeded, failures from before the address first worked are excluded.
   */
  outcomesSinceLaunch(): TrafficOutcomes {
    const counted = this.#view?.recent(WINDOW, true);
    return counted && counted.ok > 0 ? counted : this.outcomes();
  }

  hasReached(ip: string): boolean {
    return this.#view?.reached.has(ip) === true;
  }

  get #view(): UsersView | undefined {
    return this.#network.host("users").processes.get("users")?.view as UsersView | undefined;
  }
}
