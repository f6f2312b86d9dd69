/** A story that exceeds etcd's quota with old revisions of one large object, then recovers. */
import { at } from "../../../../shared/data/record";
import type { Step, Stories } from "./story-runner";
import { note, unrecorded, request, until } from "./steps";

export const QUOTA_BYTES = 12_000_000;
/** The large ConfigMap is created outside the story's namespace, so that it is not recorded. */
const MAPS = "/api/v1/namespaces/default/configmaps";

const fill = note("the write that is too much", async ({ target }) => {
  await target.request({ method: "POST", path: MAPS, body: { metadata: { name: "large" } } });
  for (let i = 0; i < 60; i++) {
    const data = { text: String(i).padEnd(500_000, "x") };
    const { status, body } = await target.request({ method: "PATCH", path: `${MAPS}/large`, body: { data } });
    if (status !== 200) return body;
    await target.wait(0.2);
  }
  return "none";
});

/** Records only the first alarm, without its member ID: IDs vary, and the simulation has more members. */
const alarms = (line: string): Step =>
  note(line, async ({ target }) => (await target.etcdctl(line)).split("\n")[0]?.replace(/\d+/, "ID"));

const size = (when: string): Step =>
  note(`the database ${when}`, async (play) => {
    const [member]: unknown[] = JSON.parse(await play.target.etcdctl("endpoint status -w json"));
    play.kept = String(at(member, "Status.header.revision"));
    return Number(at(member, "Status.dbSize")) > QUOTA_BYTES / 2 ? "large" : "small";
  });

export const ETCD_QUOTA: Stories = {
  "etcd-quota": [
    "create configmap old",
    "create configmap spare",
    size("at first"),
    fill,
    1,
    alarms("alarm list"),
    "create configmap new",
    "label configmap old a=b",
    "get configmaps -o name",
    "delete configmap spare",
    ["/livez", "/readyz"].map((path) => request({ method: "GET", path })),
    size("when full"),
    ({ target, kept }) => target.etcdctl(`compact --physical ${kept}`),
    size("when compacted"),
    ({ target }) => target.etcdctl("defrag"),
    size("when defragmented"),
    "create configmap new",
    "delete configmap old",
    unrecorded("delete configmap spare"),
    alarms("alarm disarm"),
    until("no alarm is on", async ({ target }) => (await target.etcdctl("alarm list")) === ""),
    "create configmap new",
  ],
};
