import { expect, it } from "vitest";
import { SECOND } from "../../machine/kernel/time";
import { memberInfo, TestGroup } from "./test-group";

const learner = (id: number): ReturnType<typeof memberInfo> => ({ ...memberInfo(id), learner: true });
const refusal = (text: string): object => ({ error: { message: `etcdserver: ${text}` } });

function startLearner(group: TestGroup, id: number): void {
  group.run(8 * SECOND);
  expect(group.do(group.connect(id - 1).memberAdd(learner(id))).ok).toBe(true);
  // Start without the peers' IDs, as after a restart during the join.
  group.addHost(learner(id), [learner(id)], "existing");
  group.until(() => group.view(id - 1)?.members.at(-1)?.name === `m${id}`);
  group.run(SECOND);
}

it.each([5, 10_000])("replaces every member twice, with a snapshot every %i entries", (snapshotCount) => {
  const group = new TestGroup({ members: 3, snapshotCount, catchUpEntries: 2 });
  for (let id = 4; id <= 9; id++) {
    startLearner(group, id);
    const client = group.connect(id - 1);
    expect(group.do(client.memberPromote(id)).ok).toBe(true);
    group.put(id - 1, `/k${id}`, id);
    group.run(8 * SECOND);
    expect(group.do(client.memberRemove(id - 3)).ok).toBe(true);
  }
  group.run(5 * SECOND);
  expect(group.view(9)).toMatchObject({ voters: [7, 8, 9], keys: 6 });
});

it("keeps the enlarged quorum when the only founder restarts alone", () => {
  const group = new TestGroup({ members: 1 });
  for (const id of [2, 3]) {
    startLearner(group, id);
    group.do(group.connect(1).memberPromote(id));
  }
  for (const host of group.hosts) host.powerOff();
  group.host(1).powerOn();
  group.run(SECOND / 2);
  expect(group.view(1)?.voters).toEqual([1, 2, 3]);
});

it("refuses to add a member until a healed link has been up for 5 s", () => {
  const group = new TestGroup({ members: 3 });
  const add = (): unknown => group.do(group.connect(1).memberAdd(learner(4)));
  for (const isCut of [true, false]) {
    group.isolate(3, isCut);
    group.run((isCut ? 10 : 1) * SECOND);
    expect(add()).toMatchObject(refusal("unhealthy cluster"));
  }
  group.run(5 * SECOND);
  expect(add()).toMatchObject({ ok: true });
});

it("accepts only one of several concurrent learners", () => {
  const group = new TestGroup({ members: 3 });
  group.run(8 * SECOND);
  const calls = [1, 2, 3].map((via) => group.start(group.connect(via).memberAdd(learner(via + 3))));
  group.run(10 * SECOND);
  expect(calls.filter(({ value }) => value?.ok)).toHaveLength(1);
  expect(group.view(1)?.members).toHaveLength(4);
});

it("lists the members right after the leader was removed", () => {
  const group = new TestGroup({ members: 3 });
  group.run(8 * SECOND);
  const leader = group.elect();
  const client = group.connect((leader % 3) + 1);
  group.do(client.memberRemove(leader));
  expect(group.do(client.memberList())).toMatchObject({ value: { members: { length: 2 } } });
});

it.each([2, 4])(
  "keeps a bare quorum of %i members if the commit of the leader's removal is lost",
  (members) => {
    const group = new TestGroup({ members });
    group.run(8 * SECOND);
    const leader = group.elect();
    const survivor = (leader % members) + 1;
    if (members > 2) group.host((survivor % members) + 1).powerOff();
    const followers = group.views().filter(({ id }) => id !== leader);
    const { appended } = group.view(leader)!;
    const cutFromLeader = (cut: boolean): void => {
      for (const { id } of followers)
        group.kernel.network.setFault(group.host(leader), group.host(id), { cut });
    };
    group.start(group.connect(leader).memberRemove(leader));
    for (let i = 0; i < 10_000 && followers.some((view) => view.appended === appended); i++) group.run(20);
    cutFromLeader(true);
    group.run(SECOND / 2);
    expect(group.view(leader)?.role).not.toBe("leader");
    expect(group.view(survivor)?.voters).toContain(leader);
    cutFromLeader(false);
    group.run(5 * SECOND);
    expect(group.view(leader)).toBeUndefined();
    expect(group.view(survivor)?.voters).not.toContain(leader);
    expect(group.put(survivor, "/k", 1)).toBeTypeOf("number");
  },
);
