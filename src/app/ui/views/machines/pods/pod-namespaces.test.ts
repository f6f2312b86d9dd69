import { expect, it } from "vitest";
import { orphanView } from "../../../../../scene/views/pod-view";
import type { PodView } from "../../../../worker/protocol/protocol";
import { namespacePrefix, spansNamespaces } from "../../shared/kit/pod-namespaces";
import { podNameLength } from "./pod-needs";

const podIn = (namespace: string): PodView =>
  orphanView(
    { uid: namespace, namespace, name: "db-0", ip: "", hostNetwork: false, containers: [] },
    "worker-1",
    0,
  );

it("names namespaces only if the user's pods are in several, on any machines", () => {
  expect(spansNamespaces([[podIn("shop"), podIn("kube-system")], [podIn("shop")]])).toBe(false);
  expect(spansNamespaces([[podIn("shop")], [podIn("blog")]])).toBe(true);
  expect(podNameLength([podIn("shop"), podIn("shop")])).toBe("db-0".length);
  expect(podNameLength([podIn("shop"), podIn("blog")])).toBe("shop/db-0".length);
});

it.each([
  ["shop", 5, "shop/"],
  ["shop", 4, "sh…/"],
  ["shop", 3, ""],
  ["default", 20, ""],
  ["a".repeat(63), 20, "aaaaaaaaaa…/"],
])("fits the namespace %s into %i characters", (namespace, available, prefix) => {
  expect(namespacePrefix(namespace, available)).toBe(prefix);
});
