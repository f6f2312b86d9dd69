/** Stories of etcd's membership rules, and their runner. Each starts with three healthy members. */
export interface EtcdTarget {
  peerUrl(member: number): string;
  /** Returns stdout and stderr. */
  etcdctl(member: number, args: string): string;
  start(member: number, flags: readonly string[]): void;
  stop(member: number): void;
  wipe(member: number): void;
  /** Waits until elections are over, and links have been up for more than 5 s. */
  settle(): Promise<void>;
  /** Returns the member's exit code and log, or undefined while it is running. */
  exit(member: number): { readonly code: number; readonly log: string } | undefined;
}

const EXISTING = "--initial-cluster-state=existing";
const LENIENT = "--strict-reconfig-check=false";

/** A step is `VERB MEMBER ARGUMENTS`. For etcdctl, `#N` is the id of member N, and `@N` its peer URL flag. */
export const MEMBERSHIP_STORIES: Readonly<Record<string, string>> = {
  "member-down": `stop 3; settle; ctl 1 member add m4 @4; ctl 1 member add m4 @4 --learner; ctl 1 member add m4 @2
    ctl 1 member remove #2; ctl 1 member remove #1; ctl 1 put a b; ctl 1 member remove #3; list 1
    start 3; settle; state 3; ctl 1 member remove #2; settle; ctl 1 member remove #1; ctl 1 member add m4 @4`,
  "member-unstarted": `ctl 1 member add m4 @2; ctl 1 member add m4 @4; list 1; ctl 1 member add m5 @5
    lead 1; ctl 1 member remove #3; settle; ctl 1 member add m5 @5; ctl 1 member remove #2; ctl 1 member remove #4
    list 1`,
  "member-learner": `lead 1; stop 3; wipe 3; ctl 1 member remove #3; start 3 ${EXISTING}; settle; state 3; stop 3
    wipe 3; ctl 1 member add master-3 @3 --learner; ctl 1 member add m4 @4 --learner; ctl 1 member promote #3
    ctl 1 member promote #2; list 1; start 3 ${EXISTING}; settle; list 1; ctl 3 put a b; ctl 3 get a
    ctl 3 get a --consistency=s; ctl 3 member list; ctl 3 endpoint status; ctl 1 move-leader #3
    ctl 2 member promote #3; settle; ctl 3 put a b; list 1`,
  "member-lenient": `stop 1; start 1 ${LENIENT}; stop 3; settle; ctl 1 member add m4 @4 --learner
    ctl 1 member add m5 @5 --learner; ctl 1 member add m5 @5; settle; ctl 1 put a b`,
  "member-wiped-leader": "lead 3; stop 3; wipe 3; settle; start 3; settle; state 3; ctl 1 put a b",
  "member-wiped-follower": `lead 1; stop 3; wipe 3; start 3; settle; state 3; stop 3; wipe 3; start 3 ${EXISTING}
    settle; state 3`,
  "member-removed-leader": "lead 3; ctl 1 member remove #3; settle; state 3; ctl 1 put a b; list 1",
};

export const recordPath = (name: string): string =>
  `src/testing/conformance/real/membership/testdata/${name}.txt`;

const EXIT_REASON =
  /has already been bootstrapped|permanently removed|member count is unequal|is out of range/;

const memberRows = (target: EtcdTarget, via: number): string[][] =>
  target
    .etcdctl(via, "member list")
    .trim()
    .split("\n")
    .map((row) => row.split(", "));

const idOf = (target: EtcdTarget, member: number): string =>
  memberRows(target, 1).find((row) => row[3] === target.peerUrl(member))?.[0] ?? "unknown";

/** Returns the step's observation, if it has one. */
async function runStep(target: EtcdTarget, step: string): Promise<string | undefined> {
  const [verb, number, ...words] = step.split(" ");
  const member = Number(number);
  if (verb === "ctl") {
    const args = words
      .join(" ")
      .replace(/#(\d)/, (_, n: string) => idOf(target, Number(n)))
      .replace(/@(\d)/, (_, n: string) => `--peer-urls=${target.peerUrl(Number(n))}`);
    return /^(?:Error:|Failed) .*/m.exec(target.etcdctl(member, args))?.[0] ?? "ok";
  }
  if (verb === "list")
    return memberRows(target, member)
      .map(
        ([, status, name, , url, learner]) =>
          `${status} name=${name} clientURL=${url !== ""} learner=${learner}`,
      )
      .sort()
      .join("\n  ");
  if (verb === "state") {
    const exit = target.exit(member);
    return exit ? `exit ${exit.code}: ${EXIT_REASON.exec(exit.log)?.[0] ?? exit.log}` : "running";
  }
  if (verb === "lead")
    for (const via of [1, 2, 3]) target.etcdctl(via, `move-leader ${idOf(target, member)}`);
  else if (verb === "start") target.start(member, words);
  else if (verb === "stop" || verb === "wipe") target[verb](member);
  else if (verb === "settle") await target.settle();
  else throw new Error(`unknown step: ${step}`);
  return undefined;
}

/** Returns the transcript: each step, and its observation indented below it. */
export async function runMembershipStory(target: EtcdTarget, name: string): Promise<string> {
  let transcript = "";
  await target.settle();
  for (const step of (MEMBERSHIP_STORIES[name] ?? "").split(/[;\n]\s*/)) {
    const observed = await runStep(target, step);
    transcript += observed === undefined ? `${step}\n` : `${step}\n  ${observed}\n`;
  }
  return transcript;
}
