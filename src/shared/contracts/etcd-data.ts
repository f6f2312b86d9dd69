/** The problems that come from etcd's data. Their symptoms appear on machines and pods that have not failed. */
const KEYS: ReadonlySet<string> = new Set(["etcd-empty", "etcd-split", "etcd-peer-url", "stale-cache"]);

export const isOfEtcdData = (problem: { readonly key: string } | undefined): boolean =>
  KEYS.has(problem?.key ?? "");
