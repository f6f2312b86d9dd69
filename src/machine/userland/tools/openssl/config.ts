/** Parses names and key usages from `-config`, `-extfile` and `-addext`. */
import { EXTENDED_USAGES, EXTENSIONS, KEY_USAGES } from "../../../../shared/pki/certificate";
import { NO_NAMES, type AltNames, type Subject } from "../../../../shared/pki/names";

type Section = ReadonlyMap<string, string>;
export type Config = ReadonlyMap<string, Section>;

export function readConfig(text: string): Config {
  const sections = new Map<string, Map<string, string>>([["", new Map<string, string>()]]);
  let section = sections.get("") as Map<string, string>;
  for (const raw of text.split("\n")) {
    const line = raw.replace(/#.*$/, "").trim();
    const [, title] = /^\[\s*(.*?)\s*\]$/.exec(line) ?? [];
    if (title !== undefined)
      sections.set(title, (section = sections.get(title) ?? new Map<string, string>()));
    else if (line.includes("=")) {
      const at = line.indexOf("=");
      section.set(line.slice(0, at).trim(), line.slice(at + 1).trim());
    }
  }
  return sections;
}

/** Maps long subject attribute names to their short forms. */
const LONG: Readonly<Record<string, string>> = {
  commonName: "CN",
  organizationName: "O",
  organizationalUnitName: "OU",
  countryName: "C",
  stateOrProvinceName: "ST",
  localityName: "L",
};

export function subjectOf(config: Config): Subject {
  const section = config.get(config.get("req")?.get("distinguished_name") ?? "") ?? new Map<string, string>();
  return [...section]
    .filter(([type]) => !/_(?:default|min|max)$/.test(type))
    .map(([type, value]) => [LONG[type] ?? type.replace(/^\d+\./, ""), value]);
}

export interface Extensions {
  readonly names: AltNames;
  readonly usages: readonly string[];
  readonly isAuthority: boolean | undefined;
  readonly critical: readonly string[];
}

const CALLED: Readonly<Record<string, string>> = {
  keyUsage: EXTENSIONS.keyUsage,
  extendedKeyUsage: EXTENSIONS.extendedKeyUsage,
  basicConstraints: EXTENSIONS.constraints,
  subjectAltName: EXTENSIONS.altNames,
};

const USES: Readonly<Record<string, string>> = {
  digitalSignature: "digital signature",
  nonRepudiation: "content commitment",
  keyEncipherment: "key encipherment",
  dataEncipherment: "data encipherment",
  keyAgreement: "key agreement",
  keyCertSign: "cert sign",
  cRLSign: "crl sign",
  serverAuth: "server auth",
  clientAuth: "client auth",
  codeSigning: "code signing",
};

export function extensionsOf(section: Section, config: Config): Extensions {
  const list = (name: string): string[] => (section.get(name) ?? "").split(",").map((part) => part.trim());
  const known = new Set([...KEY_USAGES, ...Object.keys(EXTENDED_USAGES)]);
  const usages = [...list("keyUsage"), ...list("extendedKeyUsage")].flatMap((use) => USES[use] ?? []);
  const constraints = section.get("basicConstraints");
  const names = list("subjectAltName").flatMap((part) =>
    part.startsWith("@")
      ? [...(config.get(part.slice(1)) ?? [])].map(([kind, value]) => `${kind}:${value}`)
      : [part],
  );
  return {
    names: altNames(names),
    usages: usages.filter((usage) => known.has(usage)),
    isAuthority: constraints === undefined ? undefined : /CA\s*:\s*TRUE/i.test(constraints),
    critical: Object.entries(CALLED).flatMap(([name, id]) => (list(name)[0] === "critical" ? [id] : [])),
  };
}

/** Parses subject alternative names, such as `DNS:web` and `IP.1:10.0.0.1`. */
function altNames(entries: readonly string[]): AltNames {
  const of = (kind: RegExp): string[] =>
    entries.filter((entry) => kind.test(entry)).map((entry) => entry.slice(entry.indexOf(":") + 1).trim());
  const found = { dns: of(/^DNS\b/), ips: of(/^IP\b/), emails: of(/^email\b/i), uris: of(/^URI\b/) };
  return Object.values(found).every((list) => list.length === 0) ? NO_NAMES : found;
}
