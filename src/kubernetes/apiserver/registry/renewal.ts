/**
 * Fast path for writes that set a Lease's `renewTime`, which are nearly all writes in an idle cluster. Skips
 * decoding, comparison and validation. `renewals.test` checks it against the full path.
 */
import { copyWith } from "../../api/copy";
import { has } from "../../api/fields/field-set";
import { isEntryOf, managersOf, setOfEntry } from "../../api/fields/managers";
import { leases } from "../../api/kinds/lease";
import { formatTime } from "../../../shared/time/time";
import { fits } from "../../api/schema/scalars";
import type { ApiObject, Lease } from "../../api/types";
import type { Micros } from "../../../machine/kernel/time";
import { isRecord } from "../../../shared/data/record";
import { managerOf, withManagers } from "./manage";
import type { Scope } from "./scope";

const RENEW_TIME = ["f:spec", "f:renewTime"];

/** Returns the Lease to store if its only manager changed nothing but `renewTime`. */
export function renewalOf(scope: Scope, body: unknown, known: ApiObject, now: Micros): ApiObject | undefined {
  if (scope.def !== leases || !scope.quiet || known.metadata.deletionTimestamp !== undefined)
    return undefined;
  // The resource was checked above, so this is a Lease.
  const { spec } = known as Lease;
  if (!differsIn("spec", body, known) || !differsIn("renewTime", body["spec"], spec)) return undefined;
  const { renewTime } = body["spec"];
  const managers = managersOf(known);
  const [entry] = managers;
  if (!fits(renewTime, "microTime") || entry === undefined || managers.length > 1) return undefined;
  if (!isEntryOf(entry, managerOf(scope, "", "Update")) || !has(setOfEntry(entry), RENEW_TIME))
    return undefined;
  if (entry.time === undefined) return undefined;
  return withManagers(copyWith(known, { spec: body["spec"] }), [copyWith(entry, { time: formatTime(now) })]);
}

/** Whether two objects differ in the field `name` and are otherwise shallowly equal. */
function differsIn(name: string, value: unknown, other: unknown): value is Readonly<Record<string, unknown>> {
  if (!isRecord(value) || !isRecord(other)) return false;
  let members = 0;
  for (const key in value) {
    if (other[key] === undefined || (value[key] === other[key]) === (key === name)) return false;
    members++;
  }
  return members === Object.keys(other).length && other[name] !== undefined;
}
