/** Finds where the failed requests among the users' last responses have ended. */
import type { Scene } from "../../../../worker/protocol/protocol";

const MAX_ENDS = 3;

/** The end of a request that the Service could send nowhere. */
export const AT_SERVICE = "service";

/** Each is a pod as `HOST/POD/`, a machine as `HOST/`, or `AT_SERVICE`. A NetworkPolicy has a sign of its own. */
export function failureEnds({ traffic, pods }: Pick<Scene, "traffic" | "pods">): string[] {
  const { responses = [], failingIps = [], cause, shutOutBy } = traffic;
  if (!responses.includes(false) || shutOutBy.length > 0) return [];
  if (cause?.key === "no-endpoints") return [AT_SERVICE];
  const failing = Object.values(pods).filter(({ ip, system }) => !system && failingIps.includes(ip));
  if (failing.length > 0) return failing.slice(0, MAX_ENDS).map(({ node, name }) => `${node}/${name}/`);
  return cause?.key === "machine-down" || cause?.key === "machine-unreachable" ? [`${cause.name}/`] : [];
}
