import { expect, it } from "vitest";
import type { PodView } from "../../../worker/protocol/protocol";
import { truncatePodName } from "./pod-cell";
import { podNeeds } from "./pod-needs";
import { assignWorkloadLetters } from "./workload-letters";

it.each([
  ["web-x7k2p", 9, "web-x7k2p"],
  ["coredns-x7k2p", 11, "coredns-x7…"],
  ["coredns-x7k2p", 9, "coredns"],
  ["metrics-server-x7k2p", 9, "metrics-…"],
  ["postgres-cluster-2", 11, "postgres…-2"],
])("truncates %s to %i characters as %s", (name, letters, cut) =>
  expect(truncatePodName(name, letters)).toBe(cut),
);

it("gives each workload a unique letter, and none to a sole workload", () => {
  const signs = (...names: string[]) => {
    const all = assignWorkloadLetters(names.map((name) => `Deployment/default/${name}`));
    return names.map((name) => all.get(`Deployment/default/${name}`));
  };
  expect(signs("web")).toEqual([undefined]);
  expect(signs("web", "worker", "orders")).toEqual(["W", "R", "O"]);
  expect(new Set(signs(...Array.from({ length: 40 }, (_, at) => `app-${at}`))).size).toBe(40);
});

it("expands system pods that are narrated or unhealthy", () => {
  const well = { namespace: "kube-system", look: "ready", actual: "ready", recorded: true };
  const pods = [{}, { uid: "told" }, { actual: "none" }, { namespace: "default" }].map(
    (more, slot) => ({ ...well, ...more, slot }) as PodView,
  );
  const attention = { told: ["told"], truth: true, unfolded: false };
  expect(podNeeds(pods, attention)).toEqual({ folded: [0], opened: [1, 2], named: [1] });
  expect(podNeeds(pods, { ...attention, truth: false }).folded).toEqual([0, 2]);
  expect(podNeeds(pods, { ...attention, unfolded: true }).folded).toEqual([]);
});
