import { describe, expect, it } from "vitest";
import { ClientTime } from "./client-time";
import { RequestTime } from "./request-time";

/** A cluster time, and the same instant on a client clock that is a year ahead. */
const AT = "2026-01-01T00:00:10Z";
const TOLD = "2027-01-01T00:00:10Z";

const request = (method: string, path: string): RequestTime => {
  const clock = new ClientTime(() => Date.parse("2027-01-01T00:01:00Z"));
  return new RequestTime(clock, () => 60_000_000, method, path, new Headers());
};
const json = (text: string): unknown => JSON.parse(text);

describe("RequestTime", () => {
  it("translates time fields, and leaves timestamps in string fields unchanged", () => {
    const lease = (renewTime: string) => ({
      apiVersion: "coordination.k8s.io/v1",
      kind: "Lease",
      metadata: { annotations: { at: TOLD } },
      spec: { holderIdentity: TOLD, renewTime },
    });
    const posted = request("POST", "/apis/coordination.k8s.io/v1/namespaces/default/leases");
    expect(posted.toCluster(lease(TOLD))).toEqual(lease(AT));
    expect(json(posted.toClient(lease(AT)))).toEqual(lease(TOLD));
  });

  it("round-trips an object's times even after the clocks have drifted", () => {
    let cluster = 60_000_000;
    const clock = new ClientTime(() => Date.parse("2027-01-01T00:01:00Z"));
    const path = "/apis/coordination.k8s.io/v1/namespaces/default/leases";
    const asked = (method: string, at: string) =>
      new RequestTime(clock, () => cluster, method, at, new Headers());
    const lease = { metadata: { uid: "u", creationTimestamp: AT }, spec: { acquireTime: AT, renewTime: AT } };
    const list = { apiVersion: "coordination.k8s.io/v1", kind: "LeaseList", metadata: {}, items: [lease] };
    const [told] = (json(asked("GET", path).toClient(list)) as typeof list).items;
    expect(told?.spec.renewTime).toBe(TOLD);
    cluster += 3_600_000_000;
    asked("GET", path).toClient(list);
    expect(asked("PUT", `${path}/a`).toCluster(told)).toEqual(lease);
  });

  it("finds time fields in a patch from the patched resource type", () => {
    const patched = request("PATCH", "/api/v1/nodes/a/status?fieldManager=x");
    const taint = (timeAdded: string) => ({ key: TOLD, timeAdded });
    expect(patched.toCluster({ spec: { taints: [taint(TOLD)] } })).toEqual({ spec: { taints: [taint(AT)] } });
    const add = (value: object) => [{ op: "add", path: "/spec/taints/-", value }];
    expect(patched.toCluster(add(taint(TOLD)))).toEqual(add(taint(AT)));
  });

  it("translates watch events passed as objects or as text", () => {
    const event = (creationTimestamp: string) => ({
      type: "ADDED",
      object: { apiVersion: "x.io/v1", kind: "Menu", metadata: { creationTimestamp }, object: AT },
    });
    const watch = request("GET", "/apis/x.io/v1/menus?watch=true");
    expect(json(watch.toClient(event(AT)))).toEqual(event(TOLD));
    const line = `${JSON.stringify(event(AT))}\n`;
    expect(watch.toClient(line)).toBe(line.replace(AT, TOLD));
  });

  it("leaves invalid JSON unchanged", () => {
    expect(request("GET", "/api/v1/pods").toClient(`{"a":"${AT}"`)).toBe(`{"a":"${AT}"`);
  });

  it("translates only the log timestamps that the server added", () => {
    const log = "/api/v1/namespaces/default/pods/a/log";
    const lines = `${AT} ${AT} a\n${AT} b\n`;
    expect(request("GET", log).logToClient(lines)).toBe(lines);
    expect(request("GET", `${log}?timestamps=true`).logToClient(lines)).toBe(`${TOLD} ${AT} a\n${TOLD} b\n`);
    const since = encodeURIComponent(AT);
    expect(request("GET", `${log}?sinceTime=${encodeURIComponent(TOLD)}&x=1`).path).toBe(
      `${log}?sinceTime=${since}&x=1`,
    );
  });
});
