import { describe, expect, it } from "vitest";
import { ClientTime } from "./client-time";
import { RequestTime } from "./request-time";

/** A cluster time, and the same instant on a client clock that is a year ahead. */
const CLUSTER_TIME = "2026-01-01T00:00:10Z";
const CLIENT_TIME = "2027-01-01T00:00:10Z";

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
      metadata: { annotations: { at: CLIENT_TIME } },
      spec: { holderIdentity: CLIENT_TIME, renewTime },
    });
    const posted = request("POST", "/apis/coordination.k8s.io/v1/namespaces/default/leases");
    expect(posted.toCluster(lease(CLIENT_TIME))).toEqual(lease(CLUSTER_TIME));
    expect(json(posted.toClient(lease(CLUSTER_TIME)))).toEqual(lease(CLIENT_TIME));
  });

  it("round-trips an object's times even after the clocks have drifted", () => {
    let cluster = 60_000_000;
    const clock = new ClientTime(() => Date.parse("2027-01-01T00:01:00Z"));
    const path = "/apis/coordination.k8s.io/v1/namespaces/default/leases";
    const requestFor = (method: string, at: string) =>
      new RequestTime(clock, () => cluster, method, at, new Headers());
    const lease = {
      metadata: { uid: "u", creationTimestamp: CLUSTER_TIME },
      spec: { acquireTime: CLUSTER_TIME, renewTime: CLUSTER_TIME },
    };
    const list = { apiVersion: "coordination.k8s.io/v1", kind: "LeaseList", metadata: {}, items: [lease] };
    const [told] = (json(requestFor("GET", path).toClient(list)) as typeof list).items;
    expect(told?.spec.renewTime).toBe(CLIENT_TIME);
    cluster += 3_600_000_000;
    requestFor("GET", path).toClient(list);
    expect(requestFor("PUT", `${path}/a`).toCluster(told)).toEqual(lease);
  });

  it("finds time fields in a patch from the patched resource type", () => {
    const patched = request("PATCH", "/api/v1/nodes/a/status?fieldManager=x");
    const taint = (timeAdded: string) => ({ key: CLIENT_TIME, timeAdded });
    expect(patched.toCluster({ spec: { taints: [taint(CLIENT_TIME)] } })).toEqual({
      spec: { taints: [taint(CLUSTER_TIME)] },
    });
    const add = (value: object) => [{ op: "add", path: "/spec/taints/-", value }];
    expect(patched.toCluster(add(taint(CLIENT_TIME)))).toEqual(add(taint(CLUSTER_TIME)));
  });

  it("translates watch events passed as objects or as text", () => {
    const event = (creationTimestamp: string) => ({
      type: "ADDED",
      object: { apiVersion: "x.io/v1", kind: "Menu", metadata: { creationTimestamp }, object: CLUSTER_TIME },
    });
    const watch = request("GET", "/apis/x.io/v1/menus?watch=true");
    expect(json(watch.toClient(event(CLUSTER_TIME)))).toEqual(event(CLIENT_TIME));
    const line = `${JSON.stringify(event(CLUSTER_TIME))}\n`;
    expect(watch.toClient(line)).toBe(line.replace(CLUSTER_TIME, CLIENT_TIME));
  });

  it("leaves invalid JSON unchanged", () => {
    expect(request("GET", "/api/v1/pods").toClient(`{"a":"${CLUSTER_TIME}"`)).toBe(`{"a":"${CLUSTER_TIME}"`);
  });

  it("translates only the log timestamps that the server added", () => {
    const log = "/api/v1/namespaces/default/pods/a/log";
    const lines = `${CLUSTER_TIME} ${CLUSTER_TIME} a\n${CLUSTER_TIME} b\n`;
    expect(request("GET", log).logToClient(lines)).toBe(lines);
    expect(request("GET", `${log}?timestamps=true`).logToClient(lines)).toBe(
      `${CLIENT_TIME} ${CLUSTER_TIME} a\n${CLIENT_TIME} b\n`,
    );
    const since = encodeURIComponent(CLUSTER_TIME);
    expect(request("GET", `${log}?sinceTime=${encodeURIComponent(CLIENT_TIME)}&x=1`).path).toBe(
      `${log}?sinceTime=${since}&x=1`,
    );
  });
});
