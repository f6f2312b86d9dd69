/** Compares the variables and files that a container has with the ConfigMaps and Secrets that they come from. */
import type { PodRecord, Timed } from "../../cluster/pod-records/pod-record";
import type { Container, Pod } from "../../kubernetes/api/types";
import { isApiAccess } from "../../kubernetes/node/kubelet/volumes/volume-manager";
import { volumePath } from "../../kubernetes/node/kubelet/volumes/volume-paths";
import type { ContainerConfig, Mount } from "../../kubernetes/node/runtime/cri/types";
import type { Micros } from "../../machine/kernel/time";
import { encodeBase64 } from "../../shared/encoding/base64";
import { Sources, type SourceValue, type SourceValues, type StoredAt } from "./setting-sources";
import type { OutdatedReason, Setting } from "./types";

const MAX_VALUE_LENGTH = 80;
const MAX_KEYS = 20;

interface SettingsInput {
  readonly pod: Pod;
  readonly record: PodRecord;
  readonly container: Container;
  readonly time: Micros;
  readonly stored: StoredAt;
  /** The Secrets whose values are included. */
  readonly revealed: readonly string[];
}

interface Context extends SettingsInput {
  readonly start: Timed<Pick<ContainerConfig, "env" | "mounts">>;
  readonly now: Sources;
  readonly sourcesAt: (time: Micros) => Sources;
}

/** The container's value for one name, its origin, and the value that is stored now. */
interface Comparison {
  readonly name: string;
  readonly actual: string | undefined;
  readonly origin: SourceValue;
  readonly wanted: string | undefined;
  readonly isSourceMissing: boolean;
  /** False if the source of the container's value is no longer on record. */
  readonly isTraced: boolean;
  /** The object from which the container has its value. */
  readonly readFrom: Setting["source"] | undefined;
}

const RANKS: Readonly<Partial<Record<Setting["state"], number>>> = { updated: 1, current: 2 };

/** The container must be running at that time. */
export function settingsOf(input: SettingsInput): Setting[] {
  const { pod, record, container, time, stored } = input;
  const start = record.containers.get(container.name)?.starts.until(time).at(-1);
  if (start === undefined || stored(time) === undefined) return [];
  const sourcesAt = (at: Micros): Sources => new Sources(stored(at), pod.metadata.namespace);
  const context: Context = { ...input, start, now: sourcesAt(time), sourcesAt };
  return [...filesOf(context), ...variablesOf(context)].toSorted(
    (a, b) => (RANKS[a.state] ?? 0) - (RANKS[b.state] ?? 0),
  );
}

/** The required variables whose object or key does not exist. */
export function missingSettingsOf({ pod, container, time, stored }: SettingsInput): Setting[] {
  const records = stored(time);
  const sources = new Sources(records, pod.metadata.namespace);
  return [...(records ? sources.variablesOf(container) : [])].flatMap(([name, { source, key, value }]) => {
    const data = sources.dataOf(source)?.data;
    const missing = { key, keys: data && Object.keys(data).slice(0, MAX_KEYS) };
    const unset = { isSet: false, value: undefined, sourceValue: undefined };
    return value === undefined
      ? { type: "variable", name, source, key, ...unset, missing, state: "source-missing" }
      : [];
  });
}

/** The settings that the container would get if it started now. A file is named by its path in the volume. */
export function storedSettingsOf({ pod, container, time, stored, revealed }: SettingsInput): Setting[] {
  const now = new Sources(stored(time), pod.metadata.namespace);
  const listOf = (type: Setting["type"], values: SourceValues): Setting[] =>
    compare((name) => values.get(name)?.value, values, values, now).map((one) =>
      settingOf(type, one, "not-synced", false, revealed),
    );
  const mounted = new Set(container.volumeMounts?.map(({ name }) => name));
  const volumes = (pod.spec.volumes ?? []).filter((one) => mounted.has(one.name) && !isApiAccess(one));
  return [
    ...volumes.flatMap((volume) => listOf("file", now.filesOf(volume))),
    ...listOf("variable", now.variablesOf(container)),
  ];
}

function variablesOf({ container, start, now, sourcesAt, revealed }: Context): Setting[] {
  const actual = new Map(start.env.map(({ name, value }) => [name, value]));
  const read = sourcesAt(start.at).variablesOf(container);
  return compare((name) => actual.get(name), read, now.variablesOf(container), now).map((one) =>
    settingOf(
      "variable",
      one,
      "read-at-start",
      container.envFrom?.some(({ secretRef }) => secretRef) === true,
      revealed,
    ),
  );
}

function filesOf(context: Context): Setting[] {
  const { mounts } = context.start;
  return mounts.flatMap((mount) => {
    const inner = mounts.filter(
      (other) => other !== mount && partBelow(other.containerPath, mount.containerPath),
    );
    // A mount hides the files of the mounts above it.
    return filesOfMount(context, mount).filter(({ name }) =>
      inner.every(({ containerPath }) => partBelow(name, containerPath) === undefined),
    );
  });
}

function filesOfMount(context: Context, mount: Mount): Setting[] {
  const { pod, record, time, start, now, sourcesAt, revealed } = context;
  const { hostPath, containerPath, subPath } = mount;
  const uid = record.first.pod.metadata.uid;
  const volume = pod.spec.volumes?.find((one) => volumePath(uid, one) === hostPath);
  const writes = volume && !isApiAccess(volume) ? record.volumes.get(volume.name) : undefined;
  const atStart = writes?.until(start.at).at(-1);
  // A subPath mount is bound to the files that existed when the container started.
  const write = subPath === undefined ? writes?.until(time).at(-1) : atStart;
  if (volume === undefined || write === undefined) return [];
  const read = sourcesAt(write.at).filesOf(volume);
  const wanted = now.filesOf(volume);
  // The kubelet writes no file of a volume that lacks a required key.
  const isBlocked = [...wanted.values()].some(({ value }) => value === undefined);
  const reason = isBlocked ? "source-missing" : subPath === undefined ? "not-synced" : "sub-path";
  const mayBeSecret = volume.projected?.sources?.some(({ secret }) => secret) === true;
  return compare((path) => write.files.get(path)?.content, read, wanted, now).flatMap((one) => {
    const rest = subPath === undefined ? `/${one.name}` : partBelow(one.name, subPath);
    if (rest === undefined) return [];
    const name = containerPath.replace(/\/$/, "") + rest;
    const setting = settingOf("file", { ...one, name }, reason, mayBeSecret, revealed);
    const isUpdated = setting.state === "current" && atStart?.files.get(one.name)?.content !== one.actual;
    return isUpdated ? { ...setting, state: "updated" } : setting;
  });
}

/** The rest of `path` after `folder`: "" if they are equal, and undefined if `path` lies elsewhere. */
function partBelow(path: string, folder: string): string | undefined {
  const prefix = folder.replace(/^\.\/|\/$/g, "");
  return path === prefix || path.startsWith(`${prefix}/`) ? path.slice(prefix.length) : undefined;
}

function compare(
  actualOf: (name: string) => string | undefined,
  read: SourceValues,
  stored: SourceValues,
  now: Sources,
): Comparison[] {
  return [...new Map([...stored, ...read])].flatMap(([name, origin]) => {
    const [actual, wanted] = [actualOf(name), stored.get(name)?.value];
    const isSourceMissing =
      wanted === undefined &&
      origin.isRequired &&
      (stored.has(name) || now.dataOf(origin.source) === undefined);
    // A name that moved from a Secret to a ConfigMap, or back, still counts as secret.
    const latest = stored.get(name);
    const from = latest?.source.kind === "Secret" ? latest : origin;
    return (actual ?? wanted) === undefined
      ? []
      : {
          name,
          actual,
          origin: from,
          wanted,
          isSourceMissing,
          isTraced: read.has(name) || actual === wanted,
          readFrom: read.get(name)?.source,
        };
  });
}

/** @param mayBeSecret a Secret could have supplied the same name */
function settingOf(
  type: Setting["type"],
  comparison: Comparison,
  reason: OutdatedReason,
  mayBeSecret: boolean,
  revealed: readonly string[],
): Setting {
  const { name, actual, wanted, isSourceMissing, isTraced, readFrom } = comparison;
  const { source, key } = comparison.origin;
  // An outdated value may be that of another Secret.
  const isRevealed =
    source.kind === "Secret" &&
    revealed.includes(source.name) &&
    (actual === wanted || readFrom?.name === source.name);
  const isHidden = source.kind === "Secret" ? !isRevealed : mayBeSecret && !isTraced;
  const [value, sourceValue] = isHidden ? [] : excerpts(actual, wanted);
  // Binary data was replaced when it was decoded.
  const isText = isRevealed && wanted !== undefined && !wanted.includes("\uFFFD");
  const encoded = isText && { encoded: excerpts(encodeBase64(wanted), undefined)[0] ?? "" };
  const state = actual === wanted ? "current" : isSourceMissing ? "source-missing" : reason;
  return { type, name, source, key, ...encoded, isSet: actual !== undefined, value, sourceValue, state };
}

/** One line of each text: the first in which they differ. Equal texts give only the first line of one. */
function excerpts(actual: string | undefined, wanted: string | undefined): (string | undefined)[] {
  const texts = actual === wanted ? [actual] : [actual, wanted];
  let at = 0;
  if (actual !== wanted) while (actual?.[at] !== undefined && actual[at] === wanted?.[at]) at++;
  return texts.map((text) => {
    if (text === undefined) return undefined;
    const lineStart = at === 0 ? 0 : text.lastIndexOf("\n", at - 1) + 1;
    const from = at - lineStart > MAX_VALUE_LENGTH / 4 ? at - MAX_VALUE_LENGTH / 8 : lineStart;
    const [line = ""] = text.slice(from, from + MAX_VALUE_LENGTH).split("\n");
    const hasMore = text.slice(from + line.length).trim() !== "";
    return `${from > 0 ? "… " : ""}${line.trim()}${hasMore ? " …" : ""}`;
  });
}
