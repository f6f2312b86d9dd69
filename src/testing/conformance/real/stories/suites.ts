import { ACCESS } from "./access";
import { API } from "./api";
import { ETCD } from "./etcd";
import { ETCD_QUOTA, QUOTA_BYTES } from "./etcd-quota";
import { JOBS } from "./jobs";
import { FROZEN_LEADERS, LEADERS } from "./leaders";
import { DISCOVERY, NAMESPACES } from "./namespaces";
import { NODES, UNREACHABLE_NODE, ZONES } from "./nodes";
import type { Suite } from "./story-runner";
import { SCHEDULING } from "./scheduling";
import { STORAGE } from "./storage";
import { WORKLOADS } from "./workloads";
import { WRITES } from "./writes";

const SUITES: readonly Suite[] = [
  { layout: { workers: 9 }, atOnce: 1, stories: ZONES },
  { layout: { workers: 3 }, atOnce: 1, stories: UNREACHABLE_NODE },
  { layout: { workers: 3 }, atOnce: 1, stories: { ...SCHEDULING, ...NODES } },
  {
    layout: { workers: 3 },
    atOnce: 7,
    stories: { ...JOBS, ...WORKLOADS, ...NAMESPACES, ...STORAGE, ...ACCESS, ...API },
  },
  { layout: { workers: 1 }, atOnce: 5, stories: WRITES },
  { layout: { workers: 1 }, atOnce: 1, stories: DISCOVERY },
  { layout: { workers: 1, replicated: "etcd" }, atOnce: 1, stories: ETCD },
  { layout: { workers: 1, replicated: "managers" }, atOnce: 2, stories: LEADERS },
  { layout: { workers: 1, replicated: "managers" }, atOnce: 1, stories: FROZEN_LEADERS },
  { layout: { workers: 1, etcdQuota: QUOTA_BYTES }, atOnce: 1, stories: ETCD_QUOTA },
];

export const STORY_NAMES = SUITES.flatMap(({ stories }) => Object.keys(stories));

/** Returns the suites filtered to the named stories, longest first. */
export function suitesOf(names: readonly string[]): Suite[] {
  return SUITES.flatMap((suite) => {
    const chosen = Object.entries(suite.stories).filter(([name]) => names.includes(name));
    return chosen.length === 0 ? [] : { ...suite, stories: Object.fromEntries(chosen) };
  });
}
