/** Separates the writes of a slide's own objects from those of the cluster and its add-ons. */
import { RELEASE_TYPE } from "../../../kubernetes/api/objects/release-secret";
import { canBeFollowed, type Cluster } from "../../../cluster/cluster";
import type { Command } from "../../../cluster/commands";
import type { Prerequisite } from "../../../shared/contracts/slide-objects";
import { deepEqual } from "../../../shared/data/deep-equal";
import { at } from "../../../shared/data/record";
import { firstPart } from "../../../shared/text/path";
import { userWritesOf, type UserWrite } from "../../inspection/archive";
import { isKind } from "../../objects/stored";

interface OwnWrites {
  /** Oldest first. */
  readonly writes: readonly UserWrite[];
  readonly prerequisites: readonly Prerequisite[];
}

/** Groups the writes by the latest action before each. The installer's have none. */
function writesByAction(cluster: Cluster): Map<Command | undefined, UserWrite[]> {
  const actions = cluster.history.entries.filter(({ command }) => canBeFollowed(command));
  let count = 0;
  return Map.groupBy(userWritesOf(cluster), (write) => {
    while ((actions[count]?.at ?? Infinity) < write.at) count++;
    return actions[count - 1]?.command;
  });
}

/** Without a here-document, which is data. */
function commandPart(line: string): string {
  const end = line.includes("<<") ? line.indexOf("\n", line.indexOf("<<")) : -1;
  return end < 0 ? line : line.slice(0, end);
}

const DOWNLOAD = /(?:-[fk]|--filename|--kustomize|curl|wget)\b[^|;&\n]{0,200}https?:\/\//;
/** kubectl, its alias, or a script, which is the author's own. */
const OWN_PROGRAM = /(?:^|[\s|;&(])(?:kubectl|k|sh|bash|source|\.\S*)(?:\s|$)/;

/** Each change of a release stores a new version of it. */
const isByHelm = ({ prev, next }: UserWrite): boolean =>
  !prev && isKind(next, "Secret") && next.type === RELEASE_TYPE;

function installsAddOn(line: string, writes: readonly UserWrite[]): boolean {
  if (writes.some(isByHelm)) return true;
  const text = commandPart(line);
  // An example from a URL is the slide's own, but a product also brings cluster-wide objects.
  return (
    (DOWNLOAD.test(text) || !OWN_PROGRAM.test(text)) &&
    writes.some(({ prev, next }) => !prev && !next.metadata.namespace)
  );
}

const changesPlacement = ({ prev, next }: UserWrite): boolean =>
  isKind(next, "Node") &&
  ["metadata.labels", "spec.taints"].some((path) => !deepEqual(at(prev, path), at(next, path)));

/** These write the path that is their last argument. */
const WRITES_PATH = /^(?:mkdir|cp|mv|rm|sed -i|helm create)\s.*?(\S+)$/;

const barePath = (word: string): string => word.replaceAll(/^\.\/|\/$/g, "");

/** The program, path or namespace that a line prepares. */
function providedBy(text: string): string {
  if (/^helm repo add\b/.test(text)) return "helm";
  const match = /(?:>\s*|^kubectl create (?:namespace|ns) )([^\s<]+)/.exec(text) ?? WRITES_PATH.exec(text);
  return barePath(match?.[1] ?? "");
}

/** Adds the earlier lines that a prerequisite needs: a chart repository, or a file, folder or namespace it names. */
function withPreparations(
  { history }: Cluster,
  purposes: ReadonlyMap<Command, Prerequisite["purpose"]>,
): readonly Prerequisite[] {
  const found: Prerequisite[] = [];
  const needed = new Map<string, Prerequisite["purpose"]>();
  for (const { command } of history.entries.toReversed()) {
    if (command.type !== "shell" || command.hidden) continue;
    const text = commandPart(command.line);
    const provided = providedBy(text);
    const purpose = purposes.get(command) ?? needed.get(provided) ?? needed.get(firstPart(provided));
    if (purpose === undefined) continue;
    found.push({ line: command.line, purpose });
    for (const word of text.match(/[^\s=]+/g) ?? []) needed.set(barePath(word) || word, purpose);
  }
  return found.toReversed();
}

export function ownWrites(cluster: Cluster): OwnWrites {
  const writes: UserWrite[] = [];
  /** By subject. An object that is in neither set was generated. */
  const [own, installed] = [new Set<string>(), new Set<string>()];
  const purposes = new Map<Command, Prerequisite["purpose"]>();
  for (const [action, all] of writesByAction(cluster)) {
    const isTyped = action?.type === "shell";
    const isAddOn = isTyped && installsAddOn(action.line, all);
    for (const write of all) {
      const { subject, prev, next } = write;
      // The installer also creates the default workload.
      const isOwn = isTyped || action?.type === "http" ? !isAddOn : next.metadata.namespace === "default";
      if (!prev && !installed.has(subject) && !subject.startsWith("events/"))
        (isOwn ? own : installed).add(subject);
      if (own.has(subject)) writes.push(write);
      else if (!isTyped || purposes.has(action)) continue;
      else if (installed.has(subject)) purposes.set(action, isAddOn ? "add-on" : "cluster");
      else if (changesPlacement(write)) purposes.set(action, "node");
    }
  }
  return { writes, prerequisites: withPreparations(cluster, purposes) };
}
