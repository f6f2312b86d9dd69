/** Encodes distinguished names and subject alternative names. */
import { utf8 } from "../encoding/base64";
import { element, oid, sequence, TAG, type Bytes } from "./der";

/** A distinguished name: its parts in order, e.g. `[["O", "dev"], ["CN", "jane"]]`. */
export type Subject = readonly (readonly [type: string, value: string])[];

/** Attribute OIDs by short name. */
export const PARTS: Readonly<Record<string, string>> = {
  CN: "2.5.4.3",
  SN: "2.5.4.4",
  serialNumber: "2.5.4.5",
  C: "2.5.4.6",
  L: "2.5.4.7",
  ST: "2.5.4.8",
  street: "2.5.4.9",
  O: "2.5.4.10",
  OU: "2.5.4.11",
  title: "2.5.4.12",
  GN: "2.5.4.42",
  emailAddress: "1.2.840.113549.1.9.1",
  UID: "0.9.2342.19200300.100.1.1",
  DC: "0.9.2342.19200300.100.1.25",
};

/** Subject alternative names. */
export interface AltNames {
  readonly dns: readonly string[];
  readonly ips: readonly string[];
  readonly emails: readonly string[];
  readonly uris: readonly string[];
}

export const NO_NAMES: AltNames = { dns: [], ips: [], emails: [], uris: [] };

/** The ASN.1 tag for each type of alternative name. */
export const ALT_TAGS = { emails: 0x81, dns: 0x82, uris: 0x86, ips: 0x87 } as const;

export function encodeSubject(subject: Subject): Bytes {
  const parts = subject.map(([type, value]) => {
    const tag = type === "C" ? TAG.printable : type === "emailAddress" || type === "DC" ? TAG.ia5 : TAG.utf8;
    return element(TAG.set, sequence(oid(PARTS[type] ?? type), element(tag, utf8(value))));
  });
  return sequence(...parts);
}

export function encodeAltNames(names: AltNames): Bytes {
  const texts = (["dns", "emails", "uris"] as const).flatMap((kind) =>
    names[kind].map((text) => element(ALT_TAGS[kind], utf8(text))),
  );
  return sequence(...texts, ...names.ips.map((ip) => element(ALT_TAGS.ips, addressBytes(ip))));
}

function addressBytes(ip: string): Bytes {
  if (!ip.includes(":")) return ip.split(".").map(Number);
  const [head = "", tail] = ip.split("::");
  const groups = (text: string): number[] => (text === "" ? [] : text.split(":").map((g) => parseInt(g, 16)));
  const [before, after] = [groups(head), groups(tail ?? "")];
  const between = Array.from({ length: tail === undefined ? 0 : 8 - before.length - after.length }, () => 0);
  return [...before, ...between, ...after].flatMap((group) => [group >> 8, group & 255]);
}
