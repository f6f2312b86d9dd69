import { describe, expect, it } from "vitest";
import { shortNames, withShortNames } from "./short-names";

const short = (...names: string[]): string[] => {
  const found = shortNames(names);
  return names.map((name) => found.get(name) ?? name);
};

describe("short machine names", () => {
  it("leaves short names unchanged", () => {
    expect(short("master-1", "worker-10")).toEqual(["master-1", "worker-10"]);
    expect(short("control-plane-1", "ip-pool")).toEqual(["control-plane-1", "ip-pool"]);
  });

  it("drops the domain", () => {
    expect(
      short("ip-10-0-1-17.eu-west-1.compute.internal", "ip-10-0-2-8.eu-west-1.compute.internal"),
    ).toEqual(["10-0-1-17", "10-0-2-8"]);
  });

  it("keeps the distinguishing suffix", () => {
    expect(short("gke-shop-default-pool-4a5b6c7d-x7k2", "gke-shop-default-pool-4a5b6c7d-9fj4")).toEqual([
      "4a5b6c7d-x7k2",
      "4a5b6c7d-9fj4",
    ]);
    expect(short("aks-nodepool1-12345678-vmss000000", "aks-nodepool1-12345678-vmss000001")).toEqual([
      "vmss000000",
      "vmss000001",
    ]);
  });

  it("never gives two machines the same name", () => {
    expect(short("a-very-long-name-of-one.example", "a-very-long-name-of-one.test")).toEqual([
      "a-very-long-name-of-one.example",
      "a-very-long-name-of-one.test",
    ]);
  });

  it("replaces names in text, longest first", () => {
    const machine = (name: string): { name: string; role: "worker" } => ({ name, role: "worker" });
    const machines = [machine("node-1.site.example"), machine("node-10.site.example")];
    const shorten = withShortNames({ machines });
    expect(shorten("node-10.site.example lost its power, node-1.site.example did not.")).toBe(
      "node-10 lost its power, node-1 did not.",
    );
  });
});
