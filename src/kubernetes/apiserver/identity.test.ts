/** Generated names, uids and addresses depend only on their object, not on other server activity. */
import { describe, expect, it } from "vitest";
import type { ApiObject, Service } from "../api/types";
import { configMap, CONFIG_MAPS, pod, PODS } from "../../testing/harness/api-samples";
import { ApiWorld } from "../../testing/harness/api-world";

const SERVICES = "/api/v1/namespaces/default/services";

function world(): ApiWorld {
  const made = new ApiWorld();
  made.create("/api/v1/namespaces/default/serviceaccounts", { metadata: { name: "default" } });
  return made;
}

const create = (on: ApiWorld, path: string, body: object): ApiObject =>
  on.create(path, body).body as ApiObject;
const service = (name: string): object => ({
  metadata: { name },
  spec: { type: "NodePort", ports: [{ port: 80 }] },
});

const remove = (on: ApiWorld, path: string): void => {
  expect(on.request("DELETE", path, { query: { gracePeriodSeconds: "0" } }).status).toBe(200);
};

/** The values generated for a few objects after running `before`. */
function generatedValues(before: (on: ApiWorld) => void): unknown {
  const on = world();
  before(on);
  const named = create(on, CONFIG_MAPS, configMap("made"));
  const pods = [1, 2, 3].map(() => create(on, PODS, pod({ generateName: "web-" })));
  const { metadata, spec } = create(on, SERVICES, service("web")) as Service;
  return {
    named: named.metadata.uid,
    pods: pods.map((p) => [p.metadata.name, p.metadata.uid, (p as { spec?: unknown }).spec]),
    service: [metadata.uid, spec.clusterIP, spec.ports?.[0]?.nodePort],
  };
}

describe("server-generated values", () => {
  const plain = generatedValues(() => {});

  it.each<[string, (on: ApiWorld) => void]>([
    ["other names", (on) => void create(on, PODS, pod({ generateName: "db-" }))],
    ["other objects", (on) => void create(on, CONFIG_MAPS, configMap("other"))],
    ["another Service", (on) => void create(on, SERVICES, service("other"))],
    [
      "the same in another namespace",
      (on) => {
        create(on, "/api/v1/namespaces", { metadata: { name: "far" } });
        create(on, "/api/v1/namespaces/far/configmaps", { metadata: { name: "made" } });
      },
    ],
    [
      "dry runs",
      (on) => {
        for (const [path, body] of [
          [PODS, pod({ generateName: "web-" })],
          [CONFIG_MAPS, configMap("made")],
          [SERVICES, service("web")],
        ] as const)
          expect(on.create(path, body, { query: { dryRun: "All" } }).status).toBe(201);
      },
    ],
    [
      "random number draws",
      (on) => void Array.from({ length: 9 }, () => on.kernel.rng("apiserver/master-1").next()),
    ],
  ])("are unchanged after %s", (_what, before) => {
    expect(generatedValues(before)).toEqual(plain);
  });
});

it("never reuses generated names or UIDs", () => {
  const on = world();
  const uids = new Set<string | undefined>();
  const names = new Set<string | undefined>();
  for (let i = 0; i < 5; i++) {
    const { metadata } = create(on, PODS, pod({ generateName: "web-" }));
    names.add(metadata.name);
    uids.add(metadata.uid);
    remove(on, `${PODS}/${metadata.name}`);
    // Recreate the pod under the same name, like `kubectl replace --force`.
    uids.add(create(on, PODS, pod({ generateName: "web-", name: metadata.name })).metadata.uid);
    remove(on, `${PODS}/${metadata.name}`);
    uids.add(create(on, CONFIG_MAPS, configMap("again")).metadata.uid);
    expect(on.create(CONFIG_MAPS, configMap("again")).status).toBe(409);
    remove(on, `${CONFIG_MAPS}/again`);
  }
  expect([names.size, uids.size]).toEqual([5, 15]);
});
