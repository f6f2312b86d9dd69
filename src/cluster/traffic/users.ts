import type { Network } from "../../machine/kernel/network";
import type { Program } from "../../machine/kernel/process";
import { SECOND, type Micros } from "../../machine/kernel/time";
import { usersProgram, type TrafficControl, type UsersView } from "../../kubernetes/node/traffic/users";
import { publishedSite } from "./published-site";
import type { Recorded } from "../recorded";

/** The default time window for request statistics. */
const WINDOW = 10 * SECOND;

/** Results of recent user requests. */
export interface TrafficOutcomes {
  readonly total: number;
  readonly ok: number;
  readonly lastError: string;
}

/** External users, who send requests to the sample site's published address. */
export class Users {
  readonly program: Program;
  readonly control: TrafficControl;
  readonly #network: Network;

  constructor(recorded: Recorded, network: Network, requestsPerSecond: number) {
    this.#network = network;
    this.control = { requestsPerSecond, target: () => publishedSite(recorded, network) };
    this.program = usersProgram(this.control);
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
