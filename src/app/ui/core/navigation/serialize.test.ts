import { expect, it } from "vitest";
import { navigationOfAddress } from "./serialize";

it.each([
  ["?controller=scheduler", { name: "controller", exercise: "scheduler" }],
  ["?controller=mirror", { name: "controller", exercise: "mirror" }],
  ["?controller=own", { name: "controller", exercise: "own" }],
  ["?controller", { name: "controller", exercise: "site" }],
  ["?files", { name: "files" }],
  ["?lab=networking&task=dns", { name: "lab", key: "networking", task: "dns" }],
  ["?lab", { name: "lab", key: "", task: undefined }],
  ["?incident=4711&catalog=own-1", { name: "incident", number: "4711", catalog: "own-1" }],
  ["?incident", { name: "incident", number: "", catalog: "" }],
  ["?inside=worker-2/kubelet", { name: "inside", place: { host: "worker-2", component: "kubelet" } }],
  ["?inside=pod/shop/cart", { name: "inside", place: { pod: { namespace: "shop", name: "cart" } } }],
  [
    "?inside=isolation/shop/cart/proxy,no-files",
    {
      place: {
        pod: { namespace: "shop", name: "cart" },
        isolation: { container: "proxy", hidden: ["no-files"] },
      },
    },
  ],
])("%s opens its panel", (query, layer) => {
  expect(navigationOfAddress(query, "").layers).toMatchObject([layer]);
});

it.each([
  ["", { view: "machines" }],
  ["?view=nonsense", { view: "machines" }],
  ["?view=loops", { view: "loops" }],
  ["?view=autoscaling", { view: "traffic", showsScaling: true }],
  ["?view=release/shop/cart", { view: "objects", release: "shop/cart" }],
  ["?view=chart/service.yaml:5-9", { view: "objects", chart: "service.yaml:5-9" }],
  ["?view=objects/shop", { view: "objects", namespace: "shop" }],
  ["?view=sequence/messages", { view: "sequence", depth: "messages" }],
  ["?incident=7&view=objects", { view: "machines" }],
])("%j opens its view", (query, diagram) => {
  expect(navigationOfAddress(query, "").diagram).toMatchObject(diagram);
});
