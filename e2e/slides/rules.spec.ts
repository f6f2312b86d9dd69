/** Each rule for the projector reports its fault, and accepts the repaired picture. */
// Covers: app/ui/views/slide
import { expect, test } from "@playwright/test";
import { withDoubledReplicas } from "./doubled-replicas";
import { judgeProjector, type ClusterFacts } from "./projector-problems";

const FACTS: ClusterFacts = {
  names: ["kube-proxy"],
  running: ["a", "b"].map((uid) => ({ uid, node: "worker-1", workload: "default/web" })),
};

const words = (text: string): string => `<p style="width: 0">${text}</p>`;
const button = (opacity: number): string =>
  `<button data-in-pictures="false" style="opacity: ${opacity}">Start</button>`;
const card = (attribute: string, height: number, more = ""): string =>
  `<div ${attribute} style="width: 140px; height: ${height}px">
    <div class="pod" data-entity="pod:a" style="width: 100px; height: 40px">a</div>${more}<small>+1</small>
  </div>`;

const PICTURES: readonly (readonly [html: string, ...rules: string[]])[] = [
  [words("stop kube-proxy"), "name"],
  [words("data-db-1"), "name"],
  [words("read-only <nobr>worker-2</nobr>")],
  [button(1), "control"],
  [button(0)],
  [card("data-host=worker-1", 200), "pods"],
  [card("class=picture-card", 200), "pods"],
  [card("data-host=worker-1", 60, "<i data-gone-pod>c</i>"), "pods"],
  [card("data-host=worker-1", 60)],
  [card("data-host=worker-1", 200, '<i data-entity="pod:b">b</i>')],
];

test("finds a broken name, a visible control, and a hidden running pod", async ({ page }) => {
  for (const [html, ...rules] of PICTURES) {
    await page.setContent(`<div data-slide><div class="stage">${html}</div></div>`);
    const problems = await page.evaluate(judgeProjector, FACTS);
    expect
      .soft(
        problems.map(({ rule }) => rule),
        html,
      )
      .toEqual(rules);
  }
});

test("doubles a deck's replicas, and its waits for them", () => {
  const deck = (count: number): string =>
    `replicas: ${count}\n--replicas=${count} --port=80\nscale web to ${count}\nwait until web.believed is ${count}`;
  expect(withDoubledReplicas(deck(3))).toBe(deck(6));
});
