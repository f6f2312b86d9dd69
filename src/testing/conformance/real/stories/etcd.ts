/** Stories about the API's responses when etcd loses its leader or its quorum. */
import { at, textIn } from "../../../../shared/data/record";
import type { StoryRunner, Step, Stories } from "./story-runner";
import { mark, note, power, timed, until } from "./steps";
import type { HttpRequestSpec } from "../../../../cluster/commands";

const MAPS = "/api/v1/namespaces/default/configmaps";
const OTHERS = ["master-2", "master-3"];
const WRITE: HttpRequestSpec = { method: "POST", path: MAPS, body: { metadata: { generateName: "probe-" } } };
const CACHED: HttpRequestSpec = { method: "GET", path: `${MAPS}?resourceVersion=0&labelSelector=none` };
const PROBES: Readonly<Record<string, HttpRequestSpec>> = {
  write: WRITE,
  get: { method: "GET", path: `${MAPS}/kube-root-ca.crt` },
  list: { method: "GET", path: `${MAPS}?labelSelector=none` },
  "cached list": CACHED,
  readyz: { method: "GET", path: "/readyz" },
  livez: { method: "GET", path: "/livez" },
};

const leadFromMaster2: Step = async ({ target }) => {
  const id = /^(\w+), started, master-2,/m.exec(await target.etcdctl("member list"))?.[1];
  await target.etcdctl(`move-leader ${id}`);
  await target.wait(3);
};

function probe(what: string, spec: HttpRequestSpec): Step {
  return note(what, async (play) => {
    const sent = play.target.now();
    const { status, body } = await play.target.request(spec);
    play.time(what, 2, sent);
    return { status, says: typeof body === "string" ? body.replace(/^\[\+.*\n/gm, "") : at(body, "message") };
  });
}

function probeAll(when: string): Step {
  return (play) =>
    Promise.all(Object.entries(PROBES).map(([what, spec]) => play.run(probe(`${what} ${when}`, spec))));
}

function respondsWith(spec: HttpRequestSpec, status: number): (play: StoryRunner) => Promise<boolean> {
  return async ({ target }) => (await target.request(spec)).status === status;
}

const watch: Step = (play) => {
  const types: string[] = [];
  const path = `${MAPS}?watch=1&resourceVersion=0&fieldSelector=metadata.name=kube-root-ca.crt`;
  play.target.watch(
    path,
    (event) => types.push(textIn(event, "type")),
    () => {
      play.note("the watch has told", types.join());
      play.time("the watch ends", 3);
    },
  );
};

const recover: Step = [
  power("on", ...OTHERS),
  until("writes work", respondsWith(WRITE, 201)),
  until("the cache works", respondsWith(CACHED, 200)),
  30,
];

export const ETCD: Stories = {
  caches: [
    leadFromMaster2,
    power("off", ...OTHERS),
    mark,
    15,
    watch,
    timed("the cache gives up", respondsWith(CACHED, 429), 3, 45),
    10,
    probe("cached list", CACHED),
    // Sequential, because the real responses vary when the requests are concurrent.
    ["livez", "readyz"].map((check) => [3, probe(check, { method: "GET", path: `/${check}` })]),
    recover,
  ],
  quorum: [
    leadFromMaster2,
    power("off", "master-2"),
    0.15,
    probe("write to the dead leader", WRITE),
    probeAll("with a new leader"),
    power("on", "master-2"),
    30,
    leadFromMaster2,
    power("off", ...OTHERS),
    12,
    probeAll("without a majority"),
    recover,
    probeAll("with the majority back"),
  ],
};
