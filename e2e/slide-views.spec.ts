/** Traffic and the components' inside views on a slide: alone, beside each code panel, and on a phone. */
// Covers: app/ui/views/inside, app/ui/views/loops, app/ui/views/objects, app/ui/views/sequence
// Covers: app/ui/views/slide, app/ui/views/traffic
import { expect, type Page } from "@playwright/test";
import { findIllegibleText } from "./fixtures/illegible-text";
import { SOAK } from "./fixtures/soak";
import { test } from "./fixtures/tab";

interface View {
  readonly show: string;
  readonly moves: string;
  readonly station?: number;
  /** An element that exists only once the moves have had their effect. */
  readonly result: string;
}

const apply = (manifest: string): string => `$ kubectl apply -f - <<EOF\n${manifest}\nEOF`;
const pod = (spec: string, container = ""): string =>
  apply(
    `{ apiVersion: v1, kind: Pod, metadata: { name: shop }, ` +
      `spec: { containers: [{ name: app, image: nginx, ${container} }], ${spec} } }`,
  );
const atStation = (id: string): string => `[data-station="${id}"][aria-current]`;

const SAMPLE: readonly View[] = [
  {
    show: "inside scheduler",
    moves: `${pod("", "resources: { requests: { cpu: 64 } }")}\nwait 1 s`,
    station: 2,
    result: ".capacity-bar",
  },
  {
    show: "inside api server",
    moves: "$ kubectl get secrets --as=system:serviceaccount:default:default || true\nwait 1 s",
    station: 2,
    result: '[data-station="authorization"][data-state="failed"]',
  },
];

const OTHERS: Readonly<Record<string, View>> = {
  Traffic: {
    show: "traffic",
    moves: [
      "$ kubectl delete deployment,service web",
      "write three-tier.yaml",
      "$ kubectl apply -f three-tier.yaml",
      "users 10",
      "wait 60 s",
      apply(
        "{ apiVersion: networking.k8s.io/v1, kind: NetworkPolicy, metadata: { name: db }, " +
          "spec: { podSelector: { matchLabels: { app: db } } } }",
      ),
      "wait 15 s",
    ].join("\n"),
    result: '.traffic-call[data-state="failing"]',
  },
  "kube-proxy": {
    show: "inside kube-proxy on worker-1",
    moves: "send one request\nwait 1 s",
    station: 3,
    result: atStation("pod"),
  },
  "the kubelet": {
    show: "inside kubelet on worker-1",
    moves: `${pod("nodeName: worker-1", "readinessProbe: { httpGet: { path: /, port: 81 } }")}\nwait 20 s`,
    station: 6,
    result: atStation("probes"),
  },
  containerd: {
    show: "inside containerd on worker-1",
    moves: `${pod("nodeName: worker-1")}\nwait 20 s`,
    station: 8,
    result: atStation("cni"),
  },
  etcd: { show: "inside etcd", moves: "scale web to 4\nwait 2 s", station: 3, result: atStation("apply") },
  "the autoscaler": {
    show: "inside kube-controller-manager/horizontal-pod-autoscaler-controller",
    moves: "$ kubectl autoscale deployment web --min=4 --max=6\nwait 17 s",
    station: 5,
    result: atStation("act"),
  },
  "the cloud controller manager": {
    show: "inside cloud controller manager",
    moves: "$ kubectl expose deployment web --name=shop --type=LoadBalancer --port=80\nwait 30 s",
    station: 5,
    result: atStation("act"),
  },
};

function slideOf({ show, moves, station }: View): string {
  const option = station === undefined ? "" : `station=${station}`;
  return `## A view

show: ${show}

~~~do
${moves}
~~~

~~~steps
- end ${option}
  Alone.
- same ${option}
  Beside YAML.
  yaml: deployment/web spec.template.spec.terminationGracePeriodSeconds
- same ${option}
  Beside a table.
  $ kubectl get deployments
~~~
`;
}

async function expectLegible(page: Page, views: readonly View[], language: string): Promise<void> {
  const head =
    "---\nformat: 1\nkind: deck\ntitle: Views\ncluster: { masters: 1, workers: 2, traffic: 0 }\n---\n";
  await page.goto(`/?present=1&lang=${language}`);
  await page.waitForFunction(() => "kubarium" in window);
  await page.evaluate(
    async (text) => {
      await window.kubarium.ready;
      await window.kubarium.deck.open(text);
    },
    [head, ...views.map(slideOf)].join("\n"),
  );
  await page
    .locator("[data-deck]")
    .getByRole("button", { name: /^(?:Start pres|Present|Präsentation starten)/ })
    .click();
  for (const [index, { show, result }] of views.entries()) {
    const check = async (where: string, minFont: number, mayScroll = false): Promise<void> => {
      await expect(page.locator(result).first()).toBeAttached();
      await expect
        .poll(() => page.evaluate(findIllegibleText, { minFont, mayScroll }), {
          message: `${show}, ${where}`,
        })
        .toEqual([]);
    };
    await page.setViewportSize({ width: 1280, height: 720 });
    await page.evaluate((at) => window.kubarium.deck.show(at), index);
    await check("alone", 18);
    for (const width of ["medium", "wide"]) {
      await page.keyboard.press("PageDown");
      await expect(page.locator("[data-slide-code]")).toHaveAttribute("data-width", width);
      await check(`beside a ${width} panel`, 18);
    }
    await page.setViewportSize({ width: 390, height: 760 });
    await expect(page.locator("[data-slide][data-small]")).toBeVisible();
    await check("on a phone", 12, true);
  }
}

test("the scheduler and the API server are legible on a slide, in German", ({ page }) =>
  expectLegible(page, SAMPLE, "de"));

for (const [name, view] of Object.entries(OTHERS))
  for (const language of ["en", "de"])
    test(`${name} is legible on a slide (${language})`, SOAK, ({ page }) =>
      expectLegible(page, [view], language),
    );
