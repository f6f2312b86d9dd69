/** Lists an etcd member's keys as folders, and formats one value like `etcdctl get`. */
import { StoredValue } from "../../kubernetes/apiserver/storage/stored-value";
import type { KeyValue } from "../../kubernetes/etcd/records";
import type { EtcdView } from "../../kubernetes/etcd/view";
import { valueText } from "../../tools/etcdctl/print";
import { toYaml } from "../../tools/kubectl/print/yaml";
import type { KeysView } from "./etcd-types";

const LIMITS = { children: 200, letters: 20_000 };

/** `managedFields` would fill the panel. The revision belongs to the key, not to its value. */
const omitHiddenFields = (name: string, value: unknown): unknown =>
  name === "managedFields" || name === "resourceVersion" ? undefined : value;

function valueOf({ key, value }: KeyValue): KeysView["value"] {
  const isObject = value instanceof StoredValue;
  const isEncrypted = isObject && value.seal !== "";
  const text =
    isObject && !isEncrypted ? toYaml(JSON.parse(valueText(value), omitHiddenFields)) : valueText(value);
  return {
    key,
    isEncrypted,
    text: text.length > LIMITS.letters ? `${text.slice(0, LIMITS.letters)}…` : text,
  };
}

/** @param path a key, or a folder with its slash */
export function keysView(member: EtcdView, path: string): KeysView {
  const folder = path.slice(0, path.lastIndexOf("/") + 1);
  const counts = new Map<string, number>();
  for (const { key } of member.list(folder)) {
    const name = key.slice(folder.length, key.indexOf("/", folder.length) + 1 || undefined);
    counts.set(name, (counts.get(name) ?? 0) + 1);
  }
  // Center the window on the selected key, so that selecting the last one pages forward.
  const chosen = [...counts.keys()].indexOf(path.slice(folder.length));
  const from = Math.max(0, Math.min(counts.size - LIMITS.children, chosen - LIMITS.children / 2));
  const entry = member.get(path);
  return {
    total: member.keys,
    revision: member.revision,
    folder,
    children: [...counts].slice(from, from + LIMITS.children).map(([name, keys]) => ({ name, keys })),
    childCount: counts.size,
    value: entry && valueOf(entry),
  };
}
