/** Each rule for the projector reports its fault, and accepts the repaired picture. */
// Covers: app/ui/views/slide
import { expect, test } from "@playwright/test";
import { withDoubledReplicas } from "./doubled-replicas";
import { judgeProjector, type ClusterFacts } from "./projector-problems";
import { judgeStep } from "./step-problems";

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
  ["<p data-toast>Failed</p>", "error"],
  ["<ul data-slide-problem><li>Timed out</li></ul>", "error"],
  ['<script>document.querySelector("[data-slide-caption]").replaceChildren()</script>', "error"],
  [button(1), "control"],
  [button(0)],
  [card("data-host=worker-1", 200), "pods"],
  [card("class=picture-card", 200), "pods"],
  [card("data-host=worker-1", 60, "<i data-gone-pod>c</i>"), "pods"],
  [card("data-host=worker-1", 60)],
  [card("data-host=worker-1", 200, '<i data-entity="pod:b">b</i>')],
];

test("finds a broken name, an error, a visible control, and a hidden running pod", async ({ page }) => {
  for (const [html, ...rules] of PICTURES) {
    await page.setContent(
      `<div data-slide><p data-slide-caption>A</p><div class="stage">${html}</div></div>`,
    );
    const problems = await page.evaluate(judgeProjector, FACTS);
    expect
      .soft(
        problems.map(({ rule }) => rule),
        html,
      )
      .toEqual(rules);
  }
});

test("measures text as it appears after scaling", async ({ page }) => {
  await page.setContent(`<div data-slide><div class="stage-grid" style="font-size: 20px">
    <p>whole</p>
    <div style="scale: 0.5"><div style="width: 30px">narrow</div></div>
    <p style="transform: scale(0.6)">transformed</p>
    <p style="zoom: 0.7">zoomed</p>
    <svg width="80" viewBox="0 0 100 30"><text y="20">drawn</text></svg>
  </div></div>`);
  const { problems } = await page.evaluate(judgeStep, { isProjector: true, subjects: [] });
  expect(problems.flatMap(({ rule, text }) => (rule === "font" ? text : []))).toEqual([
    '"narrow" has 10.0 px',
    '"transformed" has 12.0 px',
    '"zoomed" has 14.0 px',
    '"drawn" has 16.0 px',
  ]);
});

test("doubles a deck's replicas, and its waits for them", () => {
  const deck = (count: number): string =>
    `replicas: ${count}\n--replicas=${count} --port=80\nscale web to ${count}\nwait until web.believed is ${count}`;
  expect(withDoubledReplicas(deck(3))).toBe(deck(6));
});
