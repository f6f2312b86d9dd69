import { expect, test } from "vitest";
import { BOOTSTRAP_BINDINGS, BOOTSTRAP_ROLES } from "../../kubernetes/apiserver/auth/bootstrap-policy";
import { PORTS } from "../../shared/kubernetes/ports";
import { SECOND } from "../../machine/kernel/time";
import { Cluster } from "../cluster";

test("API servers that start together share the creation of the default RBAC objects", () => {
  const config = { seed: 1, masters: 3, workers: 1, cloud: false, workload: "none", traffic: 0 } as const;
  const { kernel } = new Cluster(config, { traceMessages: 100_000 });
  kernel.runUntil(12 * SECOND);
  const writes = kernel.trace.messagesSince(0).filter(({ kind, port, payload }) => {
    const isWrite = kind === "request" && port === PORTS.etcd.port;
    return isWrite && /"put","key":"\/registry\/(cluster)?role(binding)?s\//.test(JSON.stringify(payload));
  });
  const wanted = BOOTSTRAP_ROLES.length + BOOTSTRAP_BINDINGS.length;
  expect(writes.length).toBeGreaterThanOrEqual(wanted);
  expect(writes.length).toBeLessThan(1.5 * wanted);
});
