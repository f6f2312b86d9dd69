/** Decodes distinguished and alternative names, and converts subjects to and from text. */
import { fromUtf8 } from "../encoding/base64";
import { TAG, type Bytes } from "./der";
import { contentOf, elementsIn, oidOf, partsOf, type Element } from "./der-reader";
import { ALT_TAGS, PARTS, type AltNames, type Subject } from "./names";

const NAMES = new Map(Object.entries(PARTS).map(([name, id]) => [id, name]));

export function decodeSubject(element: Element | undefined): Subject {
  return partsOf(element).flatMap((set) =>
    partsOf(set, TAG.set).map((pair): [string, string] => {
      const [type, value] = partsOf(pair);
      const id = oidOf(type);
      return [NAMES.get(id) ?? id, textOf(value?.content ?? [])];
    }),
  );
}

const textOf = (bytes: Bytes): string => fromUtf8(bytes) ?? String.fromCharCode(...bytes);

/** Decodes the subjectAltName extension. */
export function decodeAltNames(bytes: Bytes): AltNames {
  const found = partsOf(elementsIn(bytes)[0]);
  const ofKind = (kind: keyof typeof ALT_TAGS, read: (content: Bytes) => string): string[] =>
    found
      .filter(({ tag }) => tag === ALT_TAGS[kind])
      .map((element) => read(contentOf(element, ALT_TAGS[kind])));
  return {
    dns: ofKind("dns", textOf),
    ips: ofKind("ips", addressText),
    emails: ofKind("emails", textOf),
    uris: ofKind("uris", textOf),
  };
}

function addressText(bytes: Bytes): string {
  if (bytes.length === 4) return bytes.join(".");
  const groups = Array.from({ length: 8 }, (_, i) =>
    ((bytes[2 * i] ?? 0) * 256 + (bytes[2 * i + 1] ?? 0)).toString(16),
  );
  return groups.join(":");
}

/** `O = dev, CN = jane`, as openssl prints it. */
export const subjectText = (subject: Subject): string =>
  subject.map(([type, value]) => `${type} = ${value}`).join(", ");

/** Parses a subject such as `/O=dev/CN=jane`; undefined if it is malformed or has an unknown attribute. */
export function parseSubject(text: string): Subject | undefined {
  if (!text.startsWith("/")) return undefined;
  const subject: [string, string][] = [];
  // A literal slash is escaped with a backslash.
  for (const part of text.slice(1).split(/(?<!\\)\//)) {
    if (part === "") continue;
    const equals = part.indexOf("=");
    const type = part.slice(0, equals);
    if (equals < 0 || !Object.hasOwn(PARTS, type)) return undefined;
    const value = part.slice(equals + 1).replaceAll(/\\(.)/g, "$1");
    if (value !== "") subject.push([type, value]);
  }
  return subject;
}
