/** Downloadable programs: placeholder binaries, archives and checksums. */
import { KUBERNETES_VERSION } from "./api";
import { baseName, bytesOfText, programText, sha256, sha512, writeTar } from "./shared";

export interface Release {
  /** The URL's host, unless a site already registers it. */
  readonly host?: string;
  /** Captures `version`, and `name` for a standalone binary. */
  readonly address: RegExp;
  /** The archive's programs and their directory. tar treats `./x` and `x` as different names. */
  readonly packed?: { readonly folder: string; readonly programs: string };
  /** Whether the checksum file includes the filename, as `sha512sum --check` requires. */
  readonly isSumNamed?: true;
  /** File contents by path, for an archive without programs. */
  readonly texts?: (version: string) => Readonly<Record<string, string>>;
}

export const VERSION = String.raw`v[\d.]+(?:-(?:alpha|beta|rc)\.?\d+)?`;

/** Matches the latest or a specific release of any GitHub project. */
export const GITHUB =
  String.raw`^github\.com/[^/]+/[^/]+/releases/` +
  `(?:latest/download|download/(?:kustomize(?:/|%2F))?(?<version>${VERSION}))/`;

export const binaryAtGitHub = (program: string): Release => ({
  address: new RegExp(`${GITHUB}(?<name>${program})-linux-(?:amd|arm)64$`),
});

export const archiveAtGitHub = (program: string): Release => ({
  address: new RegExp(`${GITHUB}${program}[_-][\\w.-]+\\.tar\\.gz$`),
  packed: { folder: "", programs: program },
});

/** Returns the content at a URL, or undefined if it is not a release download. */
export function released(releases: readonly Release[], address: string): string | undefined {
  if (/^dl\.k8s\.io\/(?:release\/)?stable(?:-1(?:\.\d+)?)?\.txt$/.test(address)) return KUBERNETES_VERSION;
  const [, file = "", sum] = /^(.*?)(?:\.sha(256|512)(?:sum)?)?$/.exec(address) ?? [];
  const text = fileAt(releases, file);
  if (text === undefined || sum === undefined) return text;
  const digest = (sum === "256" ? sha256 : sha512)(bytesOfText(text));
  // Files named after a checksum tool, such as `.sha256sum`, use that tool's format.
  const isNamed = address.endsWith("sum") || releases.some((one) => one.isSumNamed && one.address.test(file));
  return isNamed ? `${digest}  ${baseName(file)}\n` : digest;
}

function fileAt(releases: readonly Release[], address: string): string | undefined {
  for (const { address: pattern, packed, texts } of releases) {
    const found = pattern.exec(address);
    if (found === null) continue;
    const { version = "latest", name = "", folder = packed?.folder } = found.groups ?? {};
    const common = { kind: "file", mode: 0o755, uid: 0, gid: 0, time: 1_767_225_600 } as const;
    if (texts !== undefined)
      return writeTar(
        Object.entries(texts(version)).map(([path, text]) => ({ ...common, mode: 0o644, name: path, text })),
      );
    if (packed === undefined) return programText(name, version);
    const start = folder === "" ? "" : `${folder}/`;
    return writeTar(
      packed.programs
        .split(" ")
        .map((program) => ({ ...common, name: start + program, text: programText(program, version) })),
    );
  }
  return undefined;
}

/** A URL rewrite rule: a pattern and its replacement. */
export type Mirror = readonly [from: RegExp, to: string];
