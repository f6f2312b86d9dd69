import { expect, it } from "vitest";
import { qemuArguments } from "./guest";
import { checkHost } from "./guest-disk";
import { compareSequences, mergeSequences } from "./record";

it("names the missing programs and their packages", () => {
  expect(() => checkHost("missing-folder")).toThrow(
    /qemu-system-x86_64.*apt-get install qemu-system-x86 mmdebstrap/s,
  );
});

it("connects the guest only to the API server on loopback", () => {
  const args = qemuArguments(1234);
  expect(args).toContain("-nodefaults");
  expect(args.filter((_, i) => /^-n(?:et|ic)/.test(args[i - 1] ?? ""))).toEqual([
    "user,id=net,restrict=on,ipv6=off,guestfwd=tcp:10.0.2.100:1234-cmd:./busybox nc 127.0.0.1 1234",
  ]);
});

it.each([
  ["a b c", []],
  ["a c", []],
  ["a b", ["real: c"]],
  ["a x c", ["simulated: x"]],
  ["b a c", [expect.stringContaining("simulated: ")]],
  ["a c a", ["simulated: a"]],
])("compares %s with the real runs a b c and a c", (simulated, differences) => {
  const record = mergeSequences(["a", "b", "c"], ["a", "c"]);
  expect(compareSequences(record, simulated.split(" "))).toEqual(differences);
});
