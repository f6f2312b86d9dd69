/** Compares a folder with a cluster by running kubectl or Helm. This changes the cluster, so it must be a copy. */
import type { Cluster } from "../../../cluster/cluster";
import { RELEASE_TYPE } from "../../../kubernetes/api/objects/release-secret";
import { SECOND } from "../../../machine/kernel/time";
import type {
  FolderChanges,
  FolderContent,
  FolderUpdate,
  ObjectDiff,
} from "../../../shared/contracts/folders";
import { readJson } from "../../../shared/data/read-json";
import { isRecord, recordsIn, textIn } from "../../../shared/data/record";
import { applyObservers } from "../../../tools/kubectl/apply-observer";
import { diffObservers } from "../../../tools/kubectl/commands/diff/diff-observer";
import { masked } from "../../../tools/kubectl/commands/diff/mask";
import { hunks } from "../../../tools/kubectl/commands/diff/unified";
import { toYaml } from "../../../tools/kubectl/print/yaml";
import type { AnyObject } from "../../../tools/kubectl/resource/info";
import { LAST_APPLIED } from "../../../tools/kubectl/resource/last-applied";
import { planUpdate } from "./folder-line";

const TIMEOUT = 70 * SECOND;
/** A definition or a namespace, then a service account in it, then the objects that need them. */
const MAX_PASSES = 3;
/** A dry run of another object fails unless these exist. */
const PREREQUISITES: ReadonlySet<string> = new Set(
  "Namespace CustomResourceDefinition ServiceAccount PriorityClass RuntimeClass".split(" "),
);
const PREREQUISITES_PATH = "/tmp/prerequisites.json";
/** The server sets these, whatever the manifest says. */
const GENERATED: ReadonlySet<string> = new Set(
  "creationTimestamp generation managedFields resourceVersion uid".split(" "),
);

/** Leaves out the status and the generated metadata. */
function textOf(object: AnyObject | undefined): string {
  if (object === undefined) return "";
  const { status: _status, metadata: { annotations: all = {}, ...others } = {}, ...rest } = object;
  const { [LAST_APPLIED]: _applied, ...annotations } = all;
  const metadata = Object.fromEntries(Object.entries(others).filter(([key]) => !GENERATED.has(key)));
  if (Object.keys(annotations).length > 0) metadata["annotations"] = annotations;
  return toYaml({ ...rest, metadata });
}

function diffOf(live: AnyObject | undefined, merged: AnyObject): ObjectDiff {
  const { apiVersion, kind = "", metadata: { namespace = "", name = "" } = {} } = merged;
  const [from, to] = apiVersion === "v1" && kind === "Secret" ? masked(live, merged) : [live, merged];
  return { kind, namespace, name, isNew: live === undefined, diff: hunks(textOf(from), textOf(to)) };
}

interface LineResult {
  output: string;
  errors: string;
  /** Undefined if the line timed out. */
  code: number | undefined;
}

function runLine(copy: Cluster, line: string, folders: readonly FolderUpdate[] = []): LineResult {
  const { kernel, machines, history } = copy;
  const id = `diff-${history.entries.length}`;
  const result: LineResult = { output: "", errors: "", code: undefined };
  machines.terminals.listen(id, {
    output: (stream, text) => void (result[stream === "err" ? "errors" : "output"] += text),
    edit: () => {},
    exit: (code) => void (result.code = code),
  });
  copy.apply({ type: "shell", id, session: id, line, width: 200, hidden: true, folders });
  const limit = kernel.now + TIMEOUT;
  while (result.code === undefined && (kernel.nextTime() ?? limit) < limit) kernel.step();
  return result;
}

type Comparison = Pick<LineResult, "errors" | "code"> & { readonly diffs: readonly ObjectDiff[] };

function kubectlDiff(copy: Cluster, selection: string, update: FolderUpdate): Comparison {
  const diffs = new Map<string, ObjectDiff>();
  const missing: unknown[] = [];
  diffObservers.set(copy.kernel, (info, versions) => {
    const key = [info.mapping.group, info.mapping.kind, info.namespace, info.name].join("/");
    if (diffs.has(key)) return;
    diffs.set(key, diffOf(versions.live, versions.merged));
    if (versions.live === undefined && PREREQUISITES.has(info.mapping.kind)) missing.push(info.object);
  });
  // The limit makes kubectl report a server that does not respond.
  const line = `kubectl diff ${selection} --request-timeout=15s > /dev/null`;
  let { errors, code } = runLine(copy, line, [update]);
  // Apply would create these objects for those that follow, but a dry run does not.
  for (let pass = 1; pass < MAX_PASSES && code === 2 && missing.length > 0; pass++) {
    const text = JSON.stringify({ apiVersion: "v1", kind: "List", items: missing.splice(0) });
    copy.apply({ type: "write-file", path: PREREQUISITES_PATH, text });
    runLine(copy, `kubectl create -f ${PREREQUISITES_PATH}; sleep 2`);
    ({ errors, code } = runLine(copy, line));
  }
  return { diffs: [...diffs.values()], errors, code };
}

/** Helm upgrades from the deployed revision, but the failed ones after it may have left objects too. */
function releaseObjects(copy: Cluster, release: string): readonly AnyObject[] {
  const history = recordsIn(readJson(runLine(copy, `helm history ${release} -o json`).output));
  const deployed = history.findLastIndex(({ status }) => status === "deployed");
  return history.slice(Math.max(deployed, 0)).flatMap(({ revision }) => {
    const manifest = `helm get manifest ${release} --revision ${Number(revision)}`;
    const listing = `${manifest} | kubectl get -f - --ignore-not-found -o json --request-timeout=15s`;
    const listed = readJson(runLine(copy, listing).output);
    return isRecord(listed) ? recordsIn(listed["items"] ?? [listed]) : [];
  });
}

/** Runs the upgrade itself, since a dry run of Helm would show neither the server's defaults nor a conflict. */
function helmDiff(copy: Cluster, release: string, selection: string, update: FolderUpdate): Comparison {
  const byUid = new Map<string | undefined, AnyObject | undefined>(
    releaseObjects(copy, release).map((object) => [object.metadata?.uid, object]),
  );
  const diffs: ObjectDiff[] = [];
  applyObservers.set(copy.kernel, {
    onApplied: () => {},
    onUnsent: () => {},
    onResponse(_, { method }, { status, body }) {
      if (status >= 400 || !isRecord(body) || body["type"] === RELEASE_TYPE) return;
      // The response to a deletion is either the object or a Status.
      const uid = textIn(body["details"], "uid") || textIn(body["metadata"], "uid");
      const before = byUid.get(uid);
      // Helm reads an object before it adopts it, such as one that an uninstall has kept.
      if (method === "GET") byUid.set(uid, before ?? (uid === "" ? undefined : body));
      else if (method !== "DELETE") diffs.push(diffOf(before, body));
      else if (before) diffs.push({ ...diffOf(before, before), isDeleted: true });
    },
  });
  const line = `helm upgrade --install ${release} ${selection} --no-hooks`;
  return { ...runLine(copy, line, [update]), diffs };
}

interface DiffRequest {
  readonly folder: FolderContent;
  readonly selection: string;
  readonly release?: string | undefined;
}

export function folderDiff(copy: Cluster, { folder, selection, release }: DiffRequest): FolderChanges {
  const { update } = planUpdate(copy, folder);
  const { diffs, errors, code } =
    release === undefined ? kubectlDiff(copy, selection, update) : helmDiff(copy, release, selection, update);
  return {
    diffs: diffs.filter(({ diff, isDeleted }) => diff !== "" || isDeleted),
    errors:
      code === undefined ? `${errors}Unable to connect to the server: context deadline exceeded\n` : errors,
  };
}
