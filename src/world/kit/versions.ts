/**
 * Matches tags against an entry's version spec:
 * - `1.7-31`: 1.7 to 1.31, with patches up to 60
 * - `2.0-4/9`: 2.0 to 2.4, with patches up to 9
 * - `8-25`: major versions 8 to 25
 * - `=v1 v2`: exactly these tags
 * - `*`: any version-like tag; `any`: any tag
 * - a trailing `+`: also prereleases, such as `3.10.0a4` and `3.13.0rc1`
 */

const PATCHES = 60;
/** Floating tags that track the latest version of a channel. */
const CHANNELS = "latest release stable mainline current lts edge rolling master main nightly dev";
/** Base image and variant names, optionally followed by a version. */
const VARIANTS =
  "alpine slim bookworm bullseye buster stretch jessie trixie jammy noble focal bionic debian ubuntu apache fpm " +
  "cli zts perl otel musl glibc uclibc management jdk jre temurin openjdk openj9 windowsservercore nanoserver " +
  "ltsc oracle oraclelinux ubi php node python java r rc beta alpha full plugin unprivileged amd64 arm64 linux " +
  "gke eks k3s rke distroless plain text stream trusty xenial contrib e2e";

const words = (text: string): ReadonlySet<string> => new Set(text.split(" "));
const channels = words(CHANNELS);
const variants = words(VARIANTS);

/** Whether a tag exists. */
export function hasTag(versions: string, tag: string): boolean {
  if (versions === "any") return true;
  if (versions.endsWith("+"))
    return hasTag(versions.slice(0, -1), tag.replace(/^(\d+\.\d+\.0)(?:a|b|rc)[1-7]\b/, "$1"));
  if (versions.startsWith("=")) return words(versions.slice(1)).has(tag);
  const [, number = "", rest = ""] = /^(?:v(?=\d))?(\d+(?:\.\d+)*)?(.*)$/.exec(tag) ?? [];
  if (number === "") return isVariant(rest, channels);
  if (versions !== "*" && !isVersion(versions, number.split(".").map(Number))) return false;
  return rest === "" || (rest.startsWith("-") && (versions === "*" || isVariant(rest.slice(1))));
}

/** `slim-bookworm`, `alpine3.20`; the first word may be one of `first` as well. */
function isVariant(text: string, first?: ReadonlySet<string>): boolean {
  const known = (word: string): boolean =>
    variants.has(word.replace(/[\d.]+$/, "")) || /^v?[\d.]+$/.test(word);
  const [begin = "", ...others] = text.split("-");
  return (known(begin) || first?.has(begin) === true) && others.every(known);
}

function isVersion(versions: string, [major = 0, minor, patch = 0]: readonly number[]): boolean {
  return versions.split(" ").some((range) => {
    const [, first, last = first, from, to, patches] =
      /^(\d+)(?:-(\d+))?(?:\.(\d+)(?:-(\d+))?)?(?:\/(\d+))?$/.exec(range) ?? [];
    if (major < Number(first) || major > Number(last)) return false;
    if (minor === undefined) return true;
    const least = Number(from ?? 0);
    const most = from === undefined ? PATCHES : Number(to ?? from);
    return minor >= least && minor <= most && patch <= Number(patches ?? PATCHES);
  });
}
