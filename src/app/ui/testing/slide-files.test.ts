/** A slide's files are complete, and apply on a fresh cluster. */
import { describe, expect, it, vi } from "vitest";
import type { SlideObjects } from "../../../shared/contracts/slide-objects";
import { soakUnless } from "../../../testing/harness/soak";
import type { SlideScript } from "../../lessons/deck/deck";
import { LECTURES, loadLectureText } from "../../lessons/units/lectures";
import { useFolders, writeFile } from "../core/files/folder-store";
import { openSlideFolder } from "../core/slide-files/open-slide";
import { slideFolder, type SlideFolder } from "../core/slide-files/slide-folder";
import { BackgroundCluster } from "../core/slides/background-cluster";
import { playScript } from "../core/slides/run-script";
import { parseDeck } from "../teach/deck/deck-list";

vi.mock("../core/session/worker-connection", () => import("./same-thread"));
vi.mock("../core/files/open-place", () => ({
  usesStorage: false,
  loadPlace: () => ({}),
  savePlace: () => undefined,
}));
vi.stubGlobal("matchMedia", () => ({ matches: true }));
vi.stubGlobal("requestAnimationFrame", () => 0);

interface Played {
  readonly start: SlideObjects;
  readonly end: SlideObjects;
  /** The workloads outside the system's namespaces at the end, as `KIND/NAMESPACE/NAME`. */
  readonly workloads: readonly string[];
}

const LIST_WORKLOADS =
  "kubectl get deployments,statefulsets,daemonsets,cronjobs,services,ingresses,networkpolicies,hpa -A " +
  `-o jsonpath='{range .items[*]}{.kind}/{.metadata.namespace}/{.metadata.name} {end}'`;

const workloadsOf = async (cluster: BackgroundCluster): Promise<readonly string[]> =>
  (await cluster.typeLine(LIST_WORKLOADS, { hidden: true })).printed.match(/\b[A-Z]\w+\/(?!kube-)\S+/g) ?? [];

async function play(script: SlideScript): Promise<Played> {
  const run = await playScript(new BackgroundCluster(false), script);
  expect(run.failures).toEqual({ setup: [], played: [] });
  const cluster = new BackgroundCluster(false);
  const { send } = cluster.client;
  await send({ t: "open", text: run.session, withStandby: false });
  const start = await send({ t: "slide-objects", at: run.start.time });
  const end = await send({ t: "slide-objects", at: run.end.time });
  return { start, end, workloads: await workloadsOf(cluster) };
}

/** @returns the workloads that the fresh cluster then has */
async function applyOnFreshCluster(
  { files }: SlideFolder,
  { cluster: config }: SlideScript,
): Promise<readonly string[]> {
  const cluster = new BackgroundCluster(false);
  const { send } = cluster.client;
  await send({ t: "init", config: { ...config, workload: "none", traffic: 0 }, withStandby: false });
  const run = async (line: string): Promise<void> => {
    const { code, printed } = await cluster.typeLine(line, {});
    expect(code, printed).toBe(0);
  };
  await run("mkdir /tmp/slide");
  for (const { name, text } of files)
    await send({ t: "command", command: { type: "write-file", path: `/tmp/slide/${name}`, text } });
  for (const { name } of files) if (name.endsWith(".sh")) await run(`sh -e /tmp/slide/${name}`);
  expect((await send({ t: "check-manifests", files })).problems).toEqual([]);
  if (files.some(({ name }) => name.endsWith(".yaml"))) await run("kubectl apply -f /tmp/slide");
  await cluster.runFor(30e6);
  return workloadsOf(cluster);
}

describe.each(LECTURES)("$name", async (lecture) => {
  const slides = parseDeck(await loadLectureText(lecture, "en")).slides.filter(({ body }) => !body);
  for (const [index, { id, title, script }] of slides.entries())
    it(
      `gives the whole manifests of the slide ${id}`,
      soakUnless(index === 1 && lecture !== LECTURES[0]),
      async () => {
        const { start, end, workloads } = await play(script);
        const folders = new Map(
          [start, end].map((found) => [JSON.stringify(found), slideFolder(title, found)]),
        );
        for (const folder of folders.values()) {
          for (const { name, text } of folder.files.filter((file) => file.name.endsWith(".yaml"))) {
            expect(text, name).toMatch(/^(?:#.*\n)+apiVersion: \S+\nkind: /);
            expect(text, name).not.toMatch(
              /^status:|^ {2}(?:uid|resourceVersion|managedFields):|pod-template-hash/m,
            );
            for (const [, image] of text.matchAll(/^[ -]+image: (kubarium\/\S+)/gm))
              expect(text, name).toContain(`# The image ${image} `);
          }
          expect(await applyOnFreshCluster(folder, script)).toEqual(expect.arrayContaining([...workloads]));
        }
      },
    );
});

const deck = (...lines: readonly string[]): string =>
  ["---", "format: 1", "kind: deck", "cluster: { masters: 1, workers: 1, traffic: 0 }", "---", ...lines].join(
    "\n",
  );

const lastScript = (text: string): SlideScript => parseDeck(text).slides.at(-1)!.script;
const textsOf = ({ files }: SlideFolder): Readonly<Record<string, string>> =>
  Object.fromEntries(files.map(({ name, text }) => [name, text]));

describe("a slide that creates, changes and deletes objects", () => {
  const script = lastScript(
    deck(
      ...[
        "## Before",
        "```do",
        "$ kubectl create configmap old",
        "$ kubectl create configmap kept",
        "wait 1 s",
        "```",
      ],
      ...["## After", "cluster: previous", "```setup", "$ kubectl delete configmap old"],
      ...[
        "$ kubectl label node worker-1 disk=ssd",
        "$ kubectl -n kube-system scale deployment coredns --replicas=1",
      ],
      ...[
        "```",
        "```do",
        "scale web to 1",
        "$ kubectl delete service web",
        "$ kubectl create namespace shop",
      ],
      "$ kubectl create deployment api -n shop --image=kubarium/web:1.0",
      "$ kubectl set env deployment/api -n shop UPSTREAM=http://db/",
      ...["$ kubectl run typo --image=kubarium/wbe", "$ kubectl cordon worker-1", "wait 5 s", "```"],
    ),
  );
  let played: Promise<Played> | undefined;
  const playOnce = (): Promise<Played> => (played ??= play(script));

  it("gives each object as at the step, and comments on what happens to it later", async () => {
    const { start, end } = await playOnce();
    const [first, last] = [start, end].map((found) => textsOf(slideFolder("After", found)));
    expect(Object.keys(first!)).toEqual([
      ...["0-prerequisites.sh", "1-shop-namespace.yaml", "2-web-deployment.yaml", "3-web-service.yaml"],
      ...["4-kept-configmap.yaml", "5-api-deployment.yaml", "6-typo-pod.yaml"],
    ]);
    expect(Object.keys(last!)).toEqual(Object.keys(first!));
    expect(first?.["2-web-deployment.yaml"]).toMatch(/# {3}spec.replicas: 1\n.*\n {2}replicas: 3\n/s);
    expect(last?.["2-web-deployment.yaml"]).not.toMatch(/replicas: 3|later steps/);
    expect(last?.["3-web-service.yaml"]).toContain("no longer exists");
    expect(first?.["5-api-deployment.yaml"]).toMatch(/nginx-unprivileged.*creates this object.*UPSTREAM/s);
    expect(last?.["5-api-deployment.yaml"]).toMatch(/only in Kubarium.\n.*of your own.\napiVersion/);
    expect(last?.["6-typo-pod.yaml"]).toContain("kubarium/wbe does not exist");
    expect(end.prerequisites).toEqual([
      { purpose: "node", line: "kubectl label node worker-1 disk=ssd" },
      { purpose: "cluster", line: "kubectl -n kube-system scale deployment coredns --replicas=1" },
    ]);
  });

  it("opens the slide's subject, which names the prerequisites", async () => {
    const { end } = await playOnce();
    const opened = async (slide: object): Promise<string | undefined> => {
      await openSlideFolder({ title: "After", ...slide }, end);
      return useFolders.getState().activeFile;
    };
    const excerpted = [{ kind: "configmap", name: "kept" }];
    // The first two moves have no wait between them, so either write can be stored first.
    expect(await opened({})).toMatch(/^[23]-web-/);
    expect(await opened({ excerpted })).toBe("4-kept-configmap.yaml");
    expect(await opened({ excerpted, point: [{ kind: "workload", name: "shop/api" }] })).toMatch(/^5-api/);
    expect(textsOf(slideFolder("After", end))["3-web-service.yaml"]).toContain("0-prerequisites.sh");
  });

  it("keeps any title inside its comment", async () => {
    const folder = slideFolder("../`a`\nkind: Pod\u2028b\0", (await playOnce()).end);
    expect(folder.name).toBe("a-kind-pod-b");
    expect(await applyOnFreshCluster(folder, script)).toContain("Deployment/shop/api");
  });

  it("reuses an unchanged folder, and leaves an edited one as it is", async () => {
    const { end } = await playOnce();
    const open = async (): Promise<readonly string[]> => {
      await openSlideFolder({ title: "After" }, end);
      return useFolders.getState().folders.map(({ name }) => name);
    };
    expect([await open(), await open()]).toEqual([
      ["after", "web"],
      ["after", "web"],
    ]);
    writeFile(useFolders.getState().openId ?? "", "6-typo-pod.yaml", "# mine");
    expect([await open(), await open()]).toEqual([
      ["after", "after-2", "web"],
      ["after", "after-2", "web"],
    ]);
    expect(useFolders.getState().folders[0]?.files.at(-1)?.text).toBe("# mine");
  });
});

it("names the commands that install an add-on, instead of its objects", async () => {
  const lines = [
    "helm repo add traefik https://traefik.github.io/charts",
    "echo 'deployment: { replicas: 2 }' > values.yaml",
    "helm install traefik traefik/traefik -n edge --create-namespace -f values.yaml",
    "kubectl apply --server-side -f https://github.com/envoyproxy/gateway/releases/download/v1.9.3/install.yaml",
  ];
  const others = ["echo a > other.txt", "kubectl apply -f https://k8s.io/examples/pods/simple-pod.yaml"];
  const { end } = await play(
    lastScript(deck("## Add-on", "```setup", ...[...others, ...lines].map((line) => `$ ${line}`), "```")),
  );
  expect(end.prerequisites).toEqual(lines.map((line) => ({ line, purpose: "add-on" })));
  expect(end.objects.map(({ kind }) => kind)).toEqual(["Deployment", "Service", "Pod"]);
});

it("takes a here-document that is piped to kubectl for the slide's own", async () => {
  const moves = [
    "$ cat <<END | kubectl apply -f -",
    "{ apiVersion: v1, kind: Namespace, metadata: { name: shop } }",
    "END",
  ];
  const head = "---\ncluster: { masters: 1, workers: 0, workload: none }\n---";
  const { slides } = parseDeck([head, "## A", "~~~setup", ...moves, "wait 1 s", "~~~"].join("\n"));
  const { end } = await play(slides[0]!.script);
  expect(end).toMatchObject({ prerequisites: [], objects: [{ kind: "Namespace", name: "shop" }] });
});
