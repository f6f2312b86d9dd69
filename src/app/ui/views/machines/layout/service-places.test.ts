import { expect, it } from "vitest";
import { serviceStatusText } from "../../../../i18n/service-status";
import type { ServiceView, TrafficView } from "../../../../worker/protocol/protocol";
import { serviceLabel } from "../../../core/scene/user-services";
import { testStageGeometry } from "../testing/stage-geometry";
import { right } from "../../shared/kit/geometry";
import { placeServices, serviceRow, type ServiceRow } from "./service-places";

function service(name: string, overrides: Partial<ServiceView> = {}): ServiceView {
  const { namespace = "default" } = overrides;
  const rest = { type: "ClusterIP", clusterIP: "", external: [], selector: `app=${name}`, ports: "" };
  return {
    id: `${namespace}/${name}`,
    namespace,
    name,
    readyEndpoints: 1,
    pods: ["a"],
    ...rest,
    ...overrides,
  };
}

const ingress = (name: string, ...to: string[]): ServiceView =>
  service(name, { type: "Ingress", backends: to.map((backend) => `default/${backend}`) });

function sceneWith(views: readonly (ServiceView | string)[], site = "") {
  const builtIn = [service("kubernetes"), service("kube-dns", { namespace: "kube-system" }), service("web")];
  const all = [...builtIn, ...views.map((view) => (typeof view === "string" ? service(view) : view))];
  const traffic: TrafficView = {
    site,
    service: "default/web",
    requestsPerSecond: 1,
    okShare: 1,
    lastError: "",
    shutOutBy: [],
  };
  return { services: Object.fromEntries(all.map((view) => [view.id, view])), traffic };
}

/** `from>name` for each card, with `*` if it draws its lines, and then `+N`. */
const summary = ({ cards, hidden }: ServiceRow): string =>
  [
    ...cards.map(({ id, from, isWired }) => `${from && `${from}>`}${id}${isWired ? "*" : ""}`),
    ...(hidden.length > 0 ? [`+${hidden.length}`] : []),
  ]
    .join(" ")
    .replaceAll("default/", "");

const FIVE = ["e", "d", "c", "b", "a"];

it.each([
  [[], "", "", "users>web*"],
  [["db", "api", "cache"], "", "", "users>web* api cache db"],
  [FIVE, "", "", "users>web* a b c +2"],
  [FIVE, "default/b", "", "users>web a b* c +2"],
  [FIVE, "default/e", "", "users>web a b e* +2"],
  [FIVE, "", "default/d", "users>web a b d* +2"],
  [FIVE, "default/e", "default/d", "users>web a d e* +2"],
  [["a"], "kube-system/kube-dns", "", "users>web a kube-system/kube-dns*"],
])("with %j, '%s' selected and '%s' narrated, shows %s", (names, selected, narrated, expected) => {
  expect(summary(serviceRow(sceneWith(names), selected, ["a pod", narrated]))).toBe(expected);
});

it("wires a Service with the called one's selector too, until requests fail", () => {
  const scene = sceneWith(["db", service("shop", { selector: "app=web" })]);
  expect(summary(serviceRow(scene, "", []))).toBe("users>web* db shop*");
  const traffic = { ...scene.traffic, failingIps: ["10.244.1.2"] };
  expect(summary(serviceRow({ ...scene, traffic }, "", []))).toBe("users>web* db shop");
});

it("keeps the users' lines while the caption names a Service without pods", () => {
  const scene = sceneWith([service("empty", { readyEndpoints: 0, pods: [] })]);
  expect(summary(serviceRow(scene, "", ["default/empty"]))).toBe("users>web* empty");
});

it("prefers a Service that awaits its address", () => {
  const pending = service("z", { type: "LoadBalancer", external: ["pending"] });
  expect(summary(serviceRow(sceneWith([...FIVE, pending]), "", []))).toBe("users>web* a b z +3");
});

it.each([
  ["a.example", ["web", "shop"], "", "users>in in>web* db in>shop"],
  ["", ["shop"], "", "users>web* db in in>shop"],
  ["", ["shop"], "default/in", "users>web db in in>shop*"],
  ["", ["missing"], "default/in", "users>web* db shop in"],
])("with site '%s', an Ingress to %j and '%s' selected, shows %s", (site, backends, selected, expected) => {
  const scene = sceneWith(["db", "shop", ingress("in", ...backends)], site);
  expect(summary(serviceRow(scene, selected, []))).toBe(expected);
});

it.each([
  [1600, false, 4],
  [1120, true, 4],
  [960, true, 3],
  [840, true, 3],
  [480, true, 2],
])("on a stage %i wide, compact is %s, and %i Services fit beside the +N button", (w, isCompact, count) => {
  const layout = testStageGeometry({ area: { w, h: 541 } });
  const row = serviceRow(sceneWith(["api", "cart", "db", "shop"]), "default/shop", [], layout.services.w);
  const { shown, moreServices } = placeServices(layout, row);
  expect([row.isCompact, shown.length, shown.at(-1)?.id]).toEqual([isCompact, count, "default/shop"]);
  const rects = [...shown.map(({ rect }) => rect), moreServices!.rect];
  expect(rects.slice(1).every(({ x }, at) => x > right(rects[at]!))).toBe(true);
  expect(right(moreServices!.rect)).toBeLessThanOrEqual(right(layout.services));
});

it("adds the namespace to a name that two Services share", () => {
  const { services } = sceneWith(["db", service("web", { namespace: "test" })]);
  const labels = ["default/db", "default/web", "test/web"].map((id) => serviceLabel(services, services[id]!));
  expect(labels).toEqual(["db", "default/web", "test/web"]);
});

it.each<[Partial<ServiceView>, string]>([
  [{}, "1 pod"],
  [{ readyEndpoints: 0, pods: [], matchesNoPod: true }, "0 pods match"],
  [{ readyEndpoints: 0, pods: [] }, "0 pods ready"],
  [{ readyEndpoints: 2, pods: [], selector: "" }, "2 endpoints"],
  [{ type: "LoadBalancer", external: ["pending"] }, "1 pod, no address yet"],
  [{ type: "LoadBalancer", external: ["pending"], fallbackNodePort: 30080 }, "1 pod, node port 30080"],
])("describes %j as '%s'", (state, expected) =>
  expect(serviceStatusText(service("a", state))).toBe(expected),
);
