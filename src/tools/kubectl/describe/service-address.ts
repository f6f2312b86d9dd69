/** Describers for ServiceCIDRs and IPAddresses (kubectl `pkg/describe/describe.go`). */
import type { IpAddress, ServiceCidr } from "../../../kubernetes/api/types";
import type { Task } from "../../../machine/kernel/task";
import { describeEvents, eventsOf } from "./events";
import type { Related } from "./related";
import { rfc1123 } from "./time";
import { annotations, labels, Writer } from "./writer";

export function* describeServiceCidr(range: ServiceCidr, related: Related): Task<string> {
  const { metadata, spec, status } = range;
  const events = yield* eventsOf(related, range);
  const w = new Writer();
  w.line(0, `Name:\t${metadata.name}`);
  labels(w, "Labels", metadata.labels);
  annotations(w, "Annotations", metadata.annotations);
  w.line(0, `CIDRs:\t${(spec.cidrs ?? []).join(", ")}`);
  const conditions = status.conditions ?? [];
  if (conditions.length > 0) {
    w.line(0, "Status:");
    w.line(0, "Conditions:");
    w.line(1, "Type\tStatus\tLastTransitionTime\tReason\tMessage");
    w.line(1, "----\t------\t------------------\t------\t-------");
    for (const { type, status: state, lastTransitionTime, reason, message } of conditions)
      w.line(1, `${type}\t${state}\t${rfc1123(lastTransitionTime)}\t${reason ?? ""}\t${message ?? ""}`);
  }
  describeEvents(w, events, related.nowUs);
  return w.toString();
}

export function* describeIpAddress(address: IpAddress, related: Related): Task<string> {
  const { metadata, spec } = address;
  const events = yield* eventsOf(related, address);
  const w = new Writer();
  w.line(0, `Name:\t${metadata.name}`);
  labels(w, "Labels", metadata.labels);
  annotations(w, "Annotations", metadata.annotations);
  if (spec.parentRef !== undefined) {
    const { group = "", resource, namespace = "", name } = spec.parentRef;
    w.line(0, "Parent Reference:");
    w.line(1, `Group:\t${group}`);
    w.line(1, `Resource:\t${resource}`);
    w.line(1, `Namespace:\t${namespace}`);
    w.line(1, `Name:\t${name}`);
  }
  describeEvents(w, events, related.nowUs);
  return w.toString();
}
