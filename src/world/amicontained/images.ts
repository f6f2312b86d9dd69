/** amicontained: reports a container's kernel privileges. */
import { alpine, type Entry } from "../kit/entry";
import { isCapable, MIB, type Executable } from "../kit/runtime";
import { CAPABILITIES } from "../kit/shell";

/** Syscalls blocked by a missing capability, and those also blocked by the runtime's default seccomp profile. */
const NEED_RIGHTS: Readonly<Record<string, string>> = {
  SYS_ADMIN: "PIVOT_ROOT UMOUNT2 SWAPON SWAPOFF SETHOSTNAME SETDOMAINNAME FANOTIFY_INIT BPF",
  SYS_BOOT: "REBOOT KEXEC_LOAD KEXEC_FILE_LOAD",
  SYS_MODULE: "INIT_MODULE DELETE_MODULE FINIT_MODULE",
  SYS_PACCT: "ACCT",
  SYS_TIME: "SETTIMEOFDAY",
  SYS_TTY_CONFIG: "VHANGUP",
  SYSLOG: "SYSLOG",
};
const FILTERED =
  "USELIB USTAT SYSFS IOPL IOPERM MOUNT QUOTACTL CLOCK_SETTIME MBIND SET_MEMPOLICY GET_MEMPOLICY ADD_KEY " +
  "REQUEST_KEY KEYCTL MIGRATE_PAGES UNSHARE MOVE_PAGES PERF_EVENT_OPEN OPEN_BY_HANDLE_AT SETNS KCMP USERFAULTFD";

const amicontained: Executable = function* ({ context: { container, sandbox, user }, out }) {
  const isFiltered = container.seccomp !== undefined || container.seccompDefault === true;
  const profile = container.apparmor ?? "cri-containerd.apparmor.d";
  const allowed = CAPABILITIES.filter((name) => isCapable(container, name));
  const blocked = Object.entries(NEED_RIGHTS)
    .filter(([name]) => user.uid !== 0 || !isCapable(container, name))
    .map(([, calls]) => calls)
    .concat(isFiltered ? FILTERED : [])
    .flatMap((calls) => calls.split(" "));
  const lines = [
    "Container Runtime: kube",
    "Has Namespaces:",
    `\tpid: ${sandbox.hostPid !== true}`,
    `\tuser: ${sandbox.firstUser !== undefined}`,
    `AppArmor Profile: ${container.privileged === true ? "unconfined" : `${profile} (enforce)`}`,
    "Capabilities:",
    ...(allowed.length === 0 ? [] : [`\tBOUNDING -> ${allowed.join(" ").toLowerCase()}`]),
    `Seccomp: ${isFiltered ? "filtering" : "disabled"}`,
    ...(blocked.length === 0 ? [] : [`Blocked Syscalls (${blocked.length}):`, `\t${blocked.join(" ")}`]),
    "Looking for Docker.sock",
  ];
  out(`${lines.join("\n")}\n`);
  return 0;
};

export const IMAGES: readonly Entry[] = [
  {
    names: "jess/amicontained r.j3ss.co/amicontained",
    tags: "*",
    base: [alpine],
    size: 2 * MIB,
    tools: "alpine",
    cmd: ["amicontained"],
    programs: { amicontained },
  },
];
