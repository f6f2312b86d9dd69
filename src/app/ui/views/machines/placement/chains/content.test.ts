import { expect, it } from "vitest";
import type { Chain } from "../../../../../../scene/disks/types";
import { compareChains, listedChains } from "./content";

const chain = (claim: string | undefined, volume?: string, pods: readonly string[] = []): Chain => ({
  pods,
  claim: claim ? { namespace: "shop", name: claim, uid: claim, size: "1Gi", status: "Bound" } : undefined,
  volume: volume ? { name: volume, shortName: volume, status: "Bound", reclaimPolicy: "Retain" } : undefined,
  isBound: Boolean(claim && volume),
  storage: undefined,
});

it("does not take a volume that joins a claim for a deleted or a new one", () => {
  const drawn = compareChains([chain("data", "pv")], [chain("data"), chain(undefined, "pv")]);
  expect(drawn.map(({ changes }) => changes)).toEqual([{}]);
});

it("keeps a deleted chain in its place, and lists it and a named one before the others", () => {
  const before = Array.from({ length: 30 }, (_, at) => chain(`data-${at}`, `pv-${at}`, [`pod-${at}`]));
  const listed = listedChains(compareChains(before.toSpliced(9, 1), before), 3, ["shop/data-25"]);
  expect(
    listed.map(({ chain: { claim }, changes, formerPods }) => [claim?.name, changes.volume, formerPods]),
  ).toEqual([
    ["data-0", undefined, []],
    ["data-9", "gone", ["pod-9"]],
    ["data-25", undefined, []],
  ]);
});
