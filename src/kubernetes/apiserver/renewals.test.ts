/** The fast path for Lease renewals gives the same result as the full path. */
import { expect, it } from "vitest";
import { leases } from "../api/kinds/lease";
import { formatMicroTime } from "../../shared/time/time";
import type { Lease } from "../api/types";
import { SECOND } from "../../machine/kernel/time";
import { ApiWorld } from "../../testing/harness/api-world";
import { fc } from "../../testing/harness/property";
import { renewalOf } from "./registry/renewal";
import type { Scope } from "./registry/scope";

const LEASES = "/apis/coordination.k8s.io/v1/namespaces/default/leases";

type Change = (lease: Lease, now: string) => object;
const withSpec = (lease: Lease, more: object) => ({ ...lease, spec: { ...lease.spec, ...more } });
const renew: Change = (lease, renewTime) => withSpec(lease, { renewTime });

const CHANGES: Record<string, Change> = {
  renews: renew,
  "changes nothing": (lease) => withSpec(lease, {}),
  "takes over": (lease, now) => withSpec(lease, { renewTime: now, holderIdentity: now }),
  "adds a field": (lease, now) => withSpec(lease, { renewTime: now, leaseTransitions: 1 }),
  "adds what no Lease has": (lease, now) => withSpec(lease, { renewTime: now, colour: "red" }),
  "has nothing but the time": (lease, now) => ({ ...lease, spec: { renewTime: now } }),
  "has no time": (lease) => withSpec(lease, { renewTime: undefined }),
  "has another notation": (lease) => withSpec(lease, { renewTime: "2026-01-01T02:00:00+01:00" }),
  "has a wrong time": (lease) => withSpec(lease, { renewTime: "soon" }),
  "has a wrong duration": (lease, now) => withSpec(lease, { renewTime: now, leaseDurationSeconds: -1 }),
  "is out of date": (lease, now) => ({
    ...renew(lease, now),
    metadata: { ...lease.metadata, resourceVersion: "1" },
  }),
  labels: (lease, now) => ({ ...renew(lease, now), metadata: { ...lease.metadata, labels: { a: "b" } } }),
};

const steps = fc.array(
  fc.record({
    change: fc.oneof(fc.constant("renews"), fc.constantFrom(...Object.keys(CHANGES))),
    manager: fc.constantFrom("holder", "holder", "holder", "other"),
    dryRun: fc.constantFrom("", "", "", "All"),
  }),
  { minLength: 4, maxLength: 8 },
);

it("stores and returns the same Lease for a shared and a deep-copied body", async () => {
  const worlds = [(body: object) => body, structuredClone].map((send) => ({ send, world: new ApiWorld() }));
  let runs = 0;
  const sameInBoth = fc.property(steps, (taken) => {
    const name = `lease-${runs++}`;
    const [shared, copied] = worlds.map(({ world, send }) => {
      const spec = { holderIdentity: "a", leaseDurationSeconds: 15, renewTime: formatMicroTime(0) };
      world.create(LEASES, { metadata: { name }, spec }, { query: { fieldManager: "holder" } });
      return taken.map(({ change, manager, dryRun }) => {
        world.run(0.7 * SECOND);
        const stored = world.get(`${LEASES}/${name}`).body as Lease;
        const body = send(CHANGES[change]!(stored, formatMicroTime(world.kernel.now)));
        const query = { fieldManager: manager, ...(dryRun === "" ? {} : { dryRun }) };
        return JSON.stringify(world.request("PUT", `${LEASES}/${name}`, { body, query, quiet: true }));
      });
    });
    expect(shared).toEqual(copied);
  });
  await fc.assert(sameInBoth, { numRuns: 60 });
});

it("takes the fast path only for a pure renewal", () => {
  const spec = { holderIdentity: "a", renewTime: formatMicroTime(0) };
  const made = new ApiWorld().create(
    LEASES,
    { metadata: { name: "a" }, spec },
    { query: { fieldManager: "holder" } },
  );
  const stored = made.body as Lease;
  const scope = { def: leases, quiet: true, manager: "holder" } as unknown as Scope;
  const short = Object.entries(CHANGES).filter(([, change]) =>
    renewalOf(scope, change(stored, formatMicroTime(SECOND)), stored, SECOND),
  );
  expect(short.map(([name]) => name)).toEqual(["renews"]);
});
