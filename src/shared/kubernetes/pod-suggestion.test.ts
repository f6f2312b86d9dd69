import { expect, it } from "vitest";
import { suggestPod } from "./pod-suggestion";

const pod = (namespace: string, keeper: string, end: string) => ({
  namespace,
  name: `${keeper}-6d4cf56db6-${end}`,
  shortName: `${keeper}-${end}`,
  workload: `Deployment/${namespace}/${keeper}`,
});
const PODS = [pod("kube-system", "coredns", "bgjs6"), pod("default", "web", "mnmbb")];

it.each([
  ["web-mnmbb", { key: "short", wanted: "web-6d4cf56db6-mnmbb" }],
  ["web", { key: "owner", wanted: "web-6d4cf56db6-mnmbb" }],
  ["coredns", { key: "owner", wanted: "coredns-6d4cf56db6-bgjs6 -n kube-system" }],
  ["coredns-6d4cf56db6-bgjs6", { key: "namespace", is: "kube-system" }],
])("suggests the intended pod for %s", (name, suggestion) => {
  for (const printed of [
    `Error from server (NotFound): pods "${name}" not found\n`,
    `error: error from server (NotFound): pods "${name}" not found in namespace "default"\n`,
  ])
    expect(suggestPod(printed, PODS)).toMatchObject(suggestion);
});

it("suggests nothing for an unrelated name or a successful command", () => {
  expect(suggestPod('Error from server (NotFound): pods "eb" not found', PODS)).toBeUndefined();
  expect(suggestPod('pod "web" deleted', PODS)).toBeUndefined();
});
