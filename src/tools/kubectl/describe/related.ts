import type { ApiObject } from "../../../kubernetes/api/types";
import type { Task } from "../../../machine/kernel/task";

/** The client that describers use to fetch related objects. */
export interface Related {
  /** The current simulated time in microseconds, used to compute ages. */
  readonly nowUs: number;
  readonly showEvents: boolean;
  /** Fetches an object. Returns undefined if it is missing or the request fails. */
  get<T extends ApiObject>(path: string): Task<T | undefined>;
  /** Lists a collection with pagination. Returns undefined if the request fails. */
  list<T extends ApiObject>(path: string, query?: Readonly<Record<string, string>>): Task<T[] | undefined>;
}

/** Describes an object of one kind. */
export type Describer<T extends ApiObject = ApiObject> = (object: T, related: Related) => Task<string>;
