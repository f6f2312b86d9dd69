/** Records a membership story from three real etcd members on loopback. */
import { spawn, spawnSync, type ChildProcess } from "node:child_process";
import { closeSync, mkdtempSync, openSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import path from "node:path";
import process from "node:process";
import { setTimeout as sleep } from "node:timers/promises";
import { freePort } from "../../../../../.ci/free-port.mjs";
import { LOOPBACK } from "../control-plane";
import { recordPath, runMembershipStory, type EtcdTarget } from "./stories";

const FOUNDERS = [1, 2, 3];
const MAX_MEMBERS = 5;
const SETTLE_MS = 9000;

export async function recordMembership(binaries: string, name: string): Promise<void> {
  const ports = await Promise.all(Array.from({ length: 2 * MAX_MEMBERS }, freePort));
  const peerUrl = (member: number): string => `http://${LOOPBACK}:${ports[member - 1]}`;
  const clientUrl = (member: number): string => peerUrl(member + MAX_MEMBERS);
  const folder = mkdtempSync(path.join(tmpdir(), "kubarium-etcd-"));
  const dataDir = (member: number): string => path.join(folder, String(member));
  const children = new Map<number, ChildProcess>();
  const target: EtcdTarget = {
    peerUrl,
    etcdctl(member, args) {
      const argv = [`--endpoints=${clientUrl(member)}`, ...args.split(" ")];
      const { stdout, stderr } = spawnSync(path.join(binaries, "etcdctl"), argv, {
        encoding: "utf8",
        env: {},
      });
      return stdout + stderr;
    },
    start(member, flags) {
      const common = `--name=master-${member} --data-dir=${member} --logger=zap --pre-vote
        --initial-cluster=${FOUNDERS.map((n) => `master-${n}=${peerUrl(n)}`).join()}
        --listen-peer-urls=${peerUrl(member)} --initial-advertise-peer-urls=${peerUrl(member)}
        --listen-client-urls=${clientUrl(member)} --advertise-client-urls=${clientUrl(member)}`.split(/\s+/);
      const log = openSync(`${dataDir(member)}.log`, "w");
      children.set(
        member,
        spawn(path.join(binaries, "etcd"), [...common, ...flags], {
          cwd: folder,
          env: {},
          stdio: ["ignore", log, log],
        }),
      );
      closeSync(log);
    },
    stop: (member) => void children.get(member)?.kill("SIGKILL"),
    wipe: (member) => rmSync(dataDir(member), { recursive: true, force: true }),
    settle: () => sleep(SETTLE_MS),
    exit(member) {
      const code = children.get(member)?.exitCode ?? undefined;
      return code === undefined ? undefined : { code, log: readFileSync(`${dataDir(member)}.log`, "utf8") };
    },
  };
  const close = (): void => {
    for (const member of FOUNDERS) target.stop(member);
    rmSync(folder, { recursive: true, force: true });
  };
  process.once("exit", close);
  try {
    for (const member of FOUNDERS) target.start(member, []);
    writeFileSync(recordPath(name), await runMembershipStory(target, name));
  } finally {
    process.off("exit", close);
    close();
  }
}
