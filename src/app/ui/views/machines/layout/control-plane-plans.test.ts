import { describe, expect, it } from "vitest";
import { machines, testStageGeometry } from "../testing/stage-geometry";
import { cutMarks } from "../wires/cut-marks";
import { createRouter } from "../wires/routes";
import { controlWires, serviceWires } from "../wires/wire-paths";
import { apiLink } from "./card-lines";
import { MASTER_PARTS, NODE_PARTS } from "./card-plans";
import { PROVIDER_CARD } from "./control-plane-plans";
import { crossesRect, expandRect } from "../../shared/kit/geometry";
import { processRect } from "./layout";

const managed = testStageGeometry({ masterCards: "provider" });
const SHARED = { masterCards: "shared", podsOnMasters: true } as const;
const oneMachine = testStageGeometry({ ...SHARED, masters: ["master-1"], workers: 0 });

it.each(
  Object.entries({
    managed,
    oneMachine,
    three: testStageGeometry(),
    five: testStageGeometry({ masters: machines("master", 5) }),
  }),
)("joins each component to the API server, past all others: %s", (_, { plans, masters }) => {
  const plan = plans.get(masters[0]!)!;
  for (const name of MASTER_PARTS.filter((one) => one !== "kube-apiserver")) {
    const touched = [...plan.parts].filter(([, box]) =>
      crossesRect(apiLink(plan, name)!, expandRect(box, 1, 1, 1)),
    );
    expect(new Set(touched.map(([part]) => part))).toEqual(new Set([name, "kube-apiserver"]));
  }
});

describe("a managed control plane", () => {
  it("draws all instances of a component in one place, and no message between them", () => {
    const route = createRouter(managed, () => []);
    expect(processRect(managed, "master-3", "etcd")).toEqual(processRect(managed, PROVIDER_CARD, "etcd"));
    expect(route("master-1/etcd", "master-2/etcd", [])).toBeUndefined();
    expect(route("worker-1/kubelet", "master-2/kube-apiserver", [])?.length).toBeGreaterThan(0);
  });

  it("moves no worker when its machines are shown", () => {
    expect(managed.hosts.get("worker-2")).toEqual(testStageGeometry().hosts.get("worker-2"));
  });

  it("offers no cut of its wire, and marks only the cuts that end at a worker", () => {
    expect(controlWires(managed).flatMap(({ parts = [] }) => parts.flat())).not.toContain(PROVIDER_CARD);
    const links = ["master-2", "load-balancer", "worker-1"].map((b) => ({
      id: b,
      a: "master-1",
      b,
      cutAB: true,
      cutBA: true,
      delay: 0,
      lossPpm: 0,
    }));
    expect(cutMarks(managed, links, []).map(({ id }) => id)).toEqual(["worker-1"]);
  });
});

describe("a shared master", () => {
  it.each([oneMachine, testStageGeometry(SHARED)])(
    "names a worker's components too, at full size",
    ({ plans, zoom }) => {
      expect([...plans.get("master-1")!.parts.keys()]).toEqual([...MASTER_PARTS, ...NODE_PARTS]);
      expect(zoom).toBe(1);
    },
  );

  it("takes the workers' space if there are none, and its users pass beside the API endpoint", () => {
    expect(oneMachine.rows.workers.h).toBe(0);
    const wire = serviceWires(oneMachine, () => [{ uid: "a", node: "master-1", slot: 0 }]).find(
      ({ pods }) => pods,
    );
    expect(crossesRect(wire!.points, oneMachine.hosts.get("load-balancer")!)).toBe(false);
  });
});
