/** Preset failures in a fresh cluster, for a class to watch, explain and fix. */
import type { Command, HttpRequestSpec, Scene } from "../../../worker/protocol/protocol";
import { menuMessages } from "../../../i18n/menus";
import { currentScene, DEFAULT_CONFIG, useCluster } from "../scene/cluster-store";
import { startSession } from "../session/stage";
import { run } from "../session/session-transport";
import { requestOrToast, attempt } from "./requests";

export const SITUATION_IDS = ["quorum", "image", "crash", "selector", "room"] as const;
type SituationId = (typeof SITUATION_IDS)[number];
type Step = (scene: Scene) => Promise<unknown>;

const off = (host: string | undefined): Promise<unknown> =>
  host === undefined ? Promise.resolve() : run({ type: "power-off", host } satisfies Command);

const mastersOf = ({ hosts }: Scene): string[] =>
  Object.values(hosts)
    .filter(({ kind }) => kind === "master")
    .toSorted((a, b) => Number(b.etcd?.role === "leader") - Number(a.etcd?.role === "leader"))
    .map(({ id }) => id);

const request = (id: SituationId, spec: HttpRequestSpec): Promise<unknown> =>
  requestOrToast(menuMessages().failures[id].label, spec);

const changeContainer = (id: SituationId, change: object): Promise<unknown> =>
  request(id, {
    method: "PATCH",
    path: "/apis/apps/v1/namespaces/default/deployments/web",
    headers: { "content-type": "application/strategic-merge-patch+json" },
    body: { spec: { template: { spec: { containers: [{ name: "web", ...change }] } } } },
  });

/** The faults of each preset. They are applied as user actions, so that they can be undone. */
const SITUATIONS: Readonly<Record<SituationId, Step>> = {
  quorum: async (scene) => {
    const [first, second] = mastersOf(scene);
    await off(first);
    await off(second);
  },
  image: () => changeContainer("image", { image: "kubarium/nothing:1.0" }),
  crash: () => changeContainer("crash", { image: "kubarium/crash:1.0" }),
  selector: () =>
    request("selector", {
      method: "PATCH",
      path: "/api/v1/namespaces/default/services/web",
      headers: { "content-type": "application/merge-patch+json" },
      body: { spec: { selector: { app: "wbe" } } },
    }),
  room: () => changeContainer("room", { resources: { requests: { cpu: "64" } } }),
};

async function begin(id: SituationId): Promise<void> {
  const {
    machines: _,
    twin: _twin,
    empty: _empty,
    controlPlane: _mode,
    ...config
  } = useCluster.getState().config;
  // Three masters tolerate one failure but not two. With three workers, pods can be rescheduled.
  await startSession({ ...config, masters: 3, workers: 3, workload: DEFAULT_CONFIG.workload });
  const scene = currentScene();
  if (scene) await SITUATIONS[id](scene);
}

export const beginSituation = (id: SituationId): void =>
  attempt(menuMessages().failures[id].label, begin(id));
