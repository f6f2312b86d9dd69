import { parseTime } from "../../shared/time/time";
import type { ApiObject, Event } from "../../kubernetes/api/types";
import type { Records } from "./archive";

export const timeOf = (e: Event): number =>
  parseTime(e.lastTimestamp ?? e.firstTimestamp ?? e.metadata.creationTimestamp);

/** The Events about an object, newest first. */
export function eventsOf(records: Records, object: ApiObject): readonly Event[] {
  const { name, namespace } = object.metadata;
  return records
    .events()
    .filter(
      ({ involvedObject: about }) =>
        about.kind === object.kind &&
        about.name === name &&
        (namespace === undefined || about.namespace === namespace),
    )
    .sort((a, b) => timeOf(b) - timeOf(a) || ((a.reason ?? "") < (b.reason ?? "") ? -1 : 1));
}

/** @param prefix the required start of the message */
export const newestEvent = (
  records: Records,
  object: ApiObject,
  reason: string,
  prefix = "",
): Event | undefined =>
  eventsOf(records, object).find(
    (event) => event.reason === reason && event.message?.startsWith(prefix) !== false,
  );
