import { describe, expect, it } from "vitest";
import type { WorkerApiResponse } from "../../../worker/protocol/protocol";
import { cordonRequest, deletePodRequest, failureOf, isScalable, scaleRequest } from "./requests";

const response = (status: number, body: unknown = null, error = ""): WorkerApiResponse => ({
  status,
  headers: {},
  body,
  error,
});

describe("requests", () => {
  it.each([
    ["Deployment", "/apis/apps/v1/namespaces/default/deployments/web/scale"],
    ["ReplicaSet", "/apis/apps/v1/namespaces/default/replicasets/web/scale"],
    ["StatefulSet", "/apis/apps/v1/namespaces/default/statefulsets/web/scale"],
    ["ReplicationController", "/api/v1/namespaces/default/replicationcontrollers/web/scale"],
  ])("builds a PATCH of the scale subresource for a %s", (kind, path) => {
    const request = scaleRequest({ kind, namespace: "default", name: "web" }, 7);
    expect(request).toMatchObject({ method: "PATCH", path, body: { spec: { replicas: 7 } } });
    expect(isScalable(kind)).toBe(true);
  });

  it.each(["Pod", "DaemonSet", "Job"])("reports a %s as not scalable", (kind) =>
    expect(isScalable(kind)).toBe(false),
  );

  it("builds the requests that cordon a node and delete a pod", () => {
    expect(cordonRequest("worker-1", true).body).toEqual({ spec: { unschedulable: true } });
    expect(deletePodRequest("shop", "web-1").path).toBe("/api/v1/namespaces/shop/pods/web-1");
  });
});

describe("failureOf", () => {
  it.each([
    [response(200), undefined],
    [response(201), undefined],
    [response(0, null, "connection refused"), "connection refused"],
    [response(403, { message: "forbidden: no" }), "forbidden: no (403)"],
    [response(500, "boom"), "error (500)"],
  ])("returns an error message only for a failed response (case %#)", (input, expected) =>
    expect(failureOf(input)).toBe(expected),
  );
});
