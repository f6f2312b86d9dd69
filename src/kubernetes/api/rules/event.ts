/** Validation of new-style Events, which have an `eventTime` (`pkg/apis/core/validation/events.go`). */
import { deepEqual } from "../../../shared/data/deep-equal";
import { addInvalidErrors, invalid, required, type FieldError } from "../field-error";
import type { EventDraft, LazyRules } from "../lazy-rules";
import { isDns1123Subdomain, isQualifiedName } from "../validation/names";
import { immutable } from "../validation/object-meta";

const LENGTHS = [
  ["reportingInstance", 128],
  ["action", 128],
  ["reason", 128],
  ["message", 1024],
] as const;
const FIXED = [
  "involvedObject",
  "reason",
  "message",
  "source",
  "firstTimestamp",
  "lastTimestamp",
  "count",
  "type",
  "eventTime",
  "action",
  "related",
  "reportingComponent",
  "reportingInstance",
] as const;

function validateNew(draft: EventDraft, errors: FieldError[]): void {
  const { metadata, eventTime, type = "", firstTimestamp, lastTimestamp, count, source } = draft;
  if (metadata.name)
    addInvalidErrors(isDns1123Subdomain(metadata.name, false), "metadata.name", metadata.name, errors);
  if (eventTime === undefined) errors.push(required("eventTime"));
  if (type !== "Normal" && type !== "Warning") errors.push(invalid("type", "", `has invalid value: ${type}`));
  const old = { firstTimestamp, lastTimestamp, count, source: source?.component ?? source?.host };
  for (const [field, value] of Object.entries(old)) {
    if (value !== undefined) errors.push(invalid(field, "", "needs to be unset"));
  }
}

export const event: LazyRules["event"] = {
  validate(draft) {
    const { reportingComponent: reporter = "" } = draft;
    const errors = reporter === "" ? [required("reportingComponent")] : [];
    addInvalidErrors(isQualifiedName(reporter), "reportingComponent", reporter, errors);
    for (const [field, max] of LENGTHS) {
      const { length } = draft[field] ?? "";
      if (length === 0 && field !== "message") errors.push(required(field));
      if (length > max) errors.push(invalid(field, "", `can have at most ${max} characters`));
    }
    return errors;
  },
  validateV1(ofHub, next, prev) {
    const errors = [...ofHub];
    const { series } = next;
    if (series !== undefined && !deepEqual(series, prev?.series)) {
      if ((series.count ?? 0) < 2) errors.push(invalid("series.count", "", "should be at least 2"));
      if (series.lastObservedTime === undefined) errors.push(required("series.lastObservedTime"));
    }
    if (prev === undefined) validateNew(next, errors);
    else for (const field of FIXED) immutable(next[field], prev[field], field, errors);
    return errors.map((one) =>
      one.field === "reportingComponent" ? { ...one, field: "reportingController" } : one,
    );
  },
};
