/** Downloadable programs: placeholder binaries, archives and checksums. */
import { KUBERNETES_VERSION } from "./api";
import { baseName, bytesOfText, programText, sha256, sha512, writeTar } from "./shared";

export interface Release {
  /** The name in its address, unless a site has that already. */
  readonly host?: string;
  /** Groups: `version`, and `name` where the program is a file of its own. */
  readonly address: RegExp;
  /** Programs of an archive, and the folder that they lie in. To tar, `./x` and `x` are different names. */
  readonly packed?: { readonly folder: string; readonly programs: string };
  /** Its `.sha256` or `.sha512` names the file, as `sha512sum --check` wants it. */
  readonly isSumNamed?: true;
  /** Texts of an archive that has no programs, by their paths. */
  readonly texts?: (version: string) => Readonly<Record<string, string>>;
}

export const VERSION = String.raw`v[\d.]+(?:-(?:alpha|beta|rc)\.?\d+)?`;

/** Of any project: its newest release, or one by its version. */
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

/** What lies at an address; undefined: no program. */
export function released(releases: readonly Release[], address: string): string | undefined {
  if (/^dl\.k8s\.io\/(?:release\/)?stable(?:-1(?:\.\d+)?)?\.txt$/.test(address)) return KUBERNETES_VERSION;
  const [, file = "", sum] = /^(.*?)(?:\.sha(256|512)(?:sum)?)?$/.exec(address) ?? [];
  const text = fileAt(releases, file);
  if (text === undefined || sum === undefined) return text;
  const digest = (sum === "256" ? sha256 : sha512)(bytesOfText(text));
  // Those that are called as the program are written as that reads them.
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

/** Addresses that lead to the text at another one: a pattern, and what takes its place. */
export type Mirror = readonly [from: RegExp, to: string];
