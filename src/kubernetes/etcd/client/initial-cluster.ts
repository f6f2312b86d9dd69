/** Parses `--initial-cluster`: the founding members' names and peer URLs. */
import { compareText } from "../../../shared/text/compare";
import { FNV_START, mixText } from "../../../shared/encoding/hash";
import type { Result } from "../../../shared/result";
import { err, ok } from "../../../shared/result";
import type { MemberInfo } from "../records";

const DEFAULT_TOKEN = "etcd-cluster";
const URL = /^https?:\/\/(localhost|\d+\.\d+\.\d+\.\d+):\d+$/;

/** The bootstrap configuration of a new cluster. */
export interface InitialCluster {
  /** The cluster ID. Members ignore those of other clusters. */
  readonly id: number;
  readonly members: readonly MemberInfo[];
}

/**
 * Parses `NAME=URL,…`. Member IDs are 1, 2, … in name order. Real etcd hashes the URLs and token, which is done here
 * only for the cluster ID. Models etcd: server/etcdserver/api/membership/cluster.go (NewClusterFromURLsMap, genID).
 */
export function parseInitialCluster(text: string, token = DEFAULT_TOKEN): Result<InitialCluster, string> {
  const found = new Map<string, string>();
  for (const part of text.split(",")) {
    const at = part.indexOf("=");
    const [name, url] = at < 0 ? [part, ""] : [part.slice(0, at), part.slice(at + 1)];
    if (part === "") continue;
    if (url === "") return err(`empty URL given for "${name}"`);
    const address = URL.exec(url);
    if (!/^https?:\/\//.test(url)) return err(`URL scheme must be http, https, unix, or unixs: ${url}`);
    if (!/^https?:\/\/[^/:]+:\d+$/.test(url))
      return err(`URL address does not have the form "host:port": ${url}`);
    if (address === null) return err(`${url}: peers are found by address here, not by name`);
    found.set(name, address[1] === "localhost" ? "127.0.0.1" : (address[1] as string));
  }
  const names = [...found.keys()].sort(compareText);
  const members = names.map((name, i) => ({
    id: i + 1,
    name,
    ip: found.get(name) as string,
    learner: false,
  }));
  const id = mixText(FNV_START, [token, ...members.map((m) => m.ip)].join(",")) >>> 0;
  return ok({ id, members });
}
