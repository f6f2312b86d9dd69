/** Adds a hint to kubectl's output when the user typed a name as the stage shortens it. */
import { suggestPod } from "../../shared/meant-pod";
import { sayMeant } from "../i18n/meant";
import { shortNames } from "../i18n/short-names";
import { text } from "../i18n/text";
import { currentScene, useCluster } from "../store/cluster-store";

const NO_NODE = /\(NotFound\): nodes "([^"]+)" not found/;

/** The full name of the node whose short name was not found. */
function meantNode(printed: string): string | undefined {
  const is = NO_NODE.exec(printed)?.[1];
  const names = useCluster.getState().config.machines?.map(({ name }) => name) ?? [];
  return [...shortNames(names)].find(([, short]) => short === is)?.[0];
}

/** Returns plain text, or "" if no hint applies. */
export function remarkOn(printed: string): string {
  const node = meantNode(printed);
  const pod = suggestPod(printed, Object.values(currentScene()?.pods ?? {}));
  const said = node === undefined ? pod && sayMeant(pod) : text.meant.short(node);
  return (said ?? "").replaceAll(/\*\*|`/g, "");
}
