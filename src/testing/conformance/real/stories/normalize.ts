/** Removes values that always differ between clusters, and fields written by kubelets and the cloud provider. */
import { isRecord, textIn } from "../../../../shared/data/record";

const LETTER = "[bcdfghjklmnpqrstvwxz2456789]";
const REPLACEMENTS: readonly (readonly [RegExp, string])[] = [
  [/[0-9a-f]{8}(-[0-9a-f]{4}){3}-[0-9a-f]{12}/g, "UID"],
  [/\d{4}-\d\d-\d\dT[\d:.]+Z|\w{3}, \d\d \w{3} \d{4} [\d:]+ \+0000/g, "TIME"],
  [/\b10\.(244|9[6-9]|10\d|11[01])\.\d+\.\d+\b/g, "IP"],
  [new RegExp(`(?<![\\w.])(${LETTER}{6,10}|\\d{8})\\b`, "g"), "HASH"],
  [new RegExp(`-(${LETTER}{5}|[0-9a-f]{5})\\b`, "g"), "-*"],
  [/(?<=\s|\()(\d+m)?\d+[sm](?= ago|\s*$|\s{2,})/gm, "AGE"],
  [/(?<=assigned \S+ to )\S+/g, "NODE"],
];

export const normalizeText = (text: string): string =>
  REPLACEMENTS.reduce((result, [from, to]) => result.replace(from, to), text);

/** Matches server-generated metadata, credentials, and fields that depend on which node was chosen. */
const IGNORED_FIELDS =
  /\.(managedFields|resourceVersion|uid|creationTimestamp|token|ca\.crt|nodeName|zone|matchFields)$/;
const IGNORED_OBJECT_FIELDS = /^\.(kind|apiVersion|metadata\.(name|namespace))$|last-applied-configuration$/;
const IGNORED_BY_RESOURCE: Readonly<Record<string, RegExp>> = {
  pods: /^\.status\.(?!phase|qosClass|conditions)|Ready\w*\]|Initialized|Scheduled\]\.observed|-access-\w+\]\.(?!name)/,
  nodes:
    /^\.metadata|^\.spec\.(?!taints|unschedulable)|^\.status\.(?!conditions($|\[Ready))|message$|cloudprovider/,
  // The generation grows with each write, and the batching of changes into writes is racy.
  endpointslices: /^\.metadata\.generation$/,
};

/** Flattens a value to `path = value` lines. Null, empty and absent values are omitted. */
export function flatten(value: unknown, plural?: string, path = ""): string[] {
  if (
    plural !== undefined &&
    [IGNORED_FIELDS, IGNORED_OBJECT_FIELDS, IGNORED_BY_RESOURCE[plural]].some((it) => it?.test(path))
  )
    return [];
  if (value === undefined || value === null || value === "") return [];
  if (Array.isArray(value))
    return value.flatMap((item) => {
      const key = textIn(item, "type") || textIn(item, "name") || textIn(item, "key");
      return flatten(item, plural, `${path}[${key}]`);
    });
  if (isRecord(value))
    return Object.entries(value).flatMap(([key, it]) => flatten(it, plural, `${path}.${key}`));
  return [normalizeText(`${path || "it"} = ${JSON.stringify(value)}`)];
}
