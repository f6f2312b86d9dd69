/**
 * A teaching sample of vulnerabilities from public databases. An image is affected by those that were fixed after its
 * last build. The build date and OS are inferred from the image's name and version.
 */
import { own, parseImageReference } from "../kit/shared";

/** Rows of `CVE severity library installed fixed month title`. `month` is the fix date, and `-` means won't fix. */
const KNOWN: Readonly<Record<string, string>> = {
  alpine: `
CVE-2019-14697 CRITICAL musl 1.1.20-r4 1.1.20-r5 1908 musl: x87 floating-point stack adjustment imbalance
CVE-2020-1967 HIGH libcrypto1.1 1.1.1d-r3 1.1.1g-r0 2004 openssl: segmentation fault in SSL_check_chain
CVE-2020-28928 MEDIUM musl 1.1.24-r2 1.1.24-r3 2011 musl: buffer overflow in wcsnrtombs
CVE-2021-28831 HIGH busybox 1.31.1-r9 1.31.1-r10 2103 busybox: invalid free or segmentation fault via
  malformed gzip data
CVE-2021-36159 CRITICAL apk-tools 2.10.6-r0 2.10.7-r0 2107 libfetch: out of boundary read while handling FTP and HTTP
CVE-2021-3711 CRITICAL libcrypto1.1 1.1.1k-r0 1.1.1l-r0 2108 openssl: SM2 decryption buffer overflow
CVE-2022-0778 HIGH libcrypto1.1 1.1.1l-r7 1.1.1n-r0 2203 openssl: infinite loop in BN_mod_sqrt()
CVE-2022-28391 HIGH busybox 1.34.1-r3 1.34.1-r5 2204 busybox: remote code execution if netstat is used
CVE-2022-37434 CRITICAL zlib 1.2.12-r1 1.2.12-r2 2208 zlib: heap-based buffer over-read and overflow in inflate()
CVE-2023-0286 HIGH libcrypto3 3.0.7-r2 3.0.8-r0 2302 openssl: X.400 address type confusion
CVE-2023-5363 HIGH libcrypto3 3.1.3-r0 3.1.4-r0 2310 openssl: incorrect cipher key and IV length processing
CVE-2023-42363 MEDIUM busybox 1.36.1-r15 1.36.1-r17 2406 busybox: use-after-free in awk
CVE-2024-6119 HIGH libcrypto3 3.3.1-r3 3.3.2-r0 2409 openssl: possible denial of service in X.509 name checks
CVE-2025-26519 HIGH musl 1.2.5-r8 1.2.5-r9 2502 musl: input-controlled out-of-bounds write in iconv()
CVE-2025-9230 HIGH libcrypto3 3.5.1-r0 3.5.4-r0 2510 openssl: out-of-bounds read and write in unwrapping of keys`,
  debian: `
CVE-2019-3462 HIGH apt 1.4.8 1.4.9 1901 apt: redirects of HTTP are not sanitized
CVE-2020-10878 HIGH perl-base 5.28.1-6 5.28.1-6+deb10u1 2007 perl: corruption of compiled regular expressions
CVE-2020-1967 HIGH libssl1.1 1.1.1d-0+deb10u2 1.1.1d-0+deb10u3 2004 openssl: segmentation fault in SSL_check_chain
CVE-2021-3711 CRITICAL libssl1.1 1.1.1d-0+deb10u6 1.1.1d-0+deb10u7 2108 openssl: SM2 decryption buffer overflow
CVE-2021-20231 CRITICAL libgnutls30 3.6.7-4+deb10u6 3.6.7-4+deb10u7 2103 gnutls: use after free in client
  key_share extension
CVE-2022-0778 HIGH libssl1.1 1.1.1k-1+deb11u1 1.1.1k-1+deb11u2 2203 openssl: infinite loop in BN_mod_sqrt()
CVE-2022-1292 CRITICAL openssl 1.1.1n-0+deb11u1 1.1.1n-0+deb11u2 2205 openssl: c_rehash allows command injection
CVE-2022-22822 CRITICAL libexpat1 2.2.10-2 2.2.10-2+deb11u1 2202 expat: integer overflow in addBinding
CVE-2022-23218 CRITICAL libc6 2.31-13+deb11u2 2.31-13+deb11u3 2203 glibc: stack-based buffer overflow in
  svcunix_create
CVE-2022-37434 CRITICAL zlib1g 1:1.2.11.dfsg-2+deb11u1 1:1.2.11.dfsg-2+deb11u2 2208 zlib: heap-based buffer
  over-read and overflow in inflate()
CVE-2023-4911 HIGH libc6 2.36-9+deb12u1 2.36-9+deb12u3 2310 glibc: buffer overflow in ld.so leading to
  privilege escalation
CVE-2023-38545 CRITICAL libcurl4 7.88.1-10+deb12u3 7.88.1-10+deb12u4 2310 curl: heap based buffer overflow in
  the SOCKS5 proxy handshake
CVE-2024-2961 HIGH libc6 2.36-9+deb12u4 2.36-9+deb12u6 2404 glibc: out of bounds write in iconv
CVE-2024-45491 CRITICAL libexpat1 2.5.0-1 2.5.0-1+deb12u1 2409 libexpat: integer overflow or wraparound
CVE-2025-4802 HIGH libc6 2.36-9+deb12u9 2.36-9+deb12u11 2507 glibc: static setuid binary may search LD_LIBRARY_PATH
CVE-2011-3374 LOW apt 3.0.3 - - apt: apt-key does not validate keys of one's own correctly
CVE-2005-2541 LOW tar 1.35 - - tar: no warning when setuid or setgid files are extracted`,
  gobinary: `
CVE-2022-27664 HIGH golang.org/x/net v0.0.0-20220127 0.0.0-20220906 2209 golang: net/http: server errors
  after sending GOAWAY
CVE-2023-44487 HIGH golang.org/x/net v0.8.0 0.17.0 2310 HTTP/2: many HTTP/2 enabled web servers are
  vulnerable to rapid resets
CVE-2024-24790 CRITICAL stdlib 1.21.7 1.21.11 2406 golang: net/netip: unexpected behavior of Is methods
CVE-2024-45337 CRITICAL golang.org/x/crypto v0.21.0 0.31.0 2412 golang.org/x/crypto/ssh: misuse of
  PublicKeyCallback may cause authorization bypass
CVE-2025-22871 CRITICAL stdlib 1.23.6 1.23.8 2504 net/http: request smuggling through invalid chunked data
CVE-2025-47907 HIGH stdlib 1.24.5 1.24.6 2508 database/sql: Postgres Scan race condition`,
};

/** The month of each version's last build, keyed by the last segment of the image name. */
const BUILT: Readonly<Record<string, string>> = {
  nginx:
    "0 1712 1.14 1904 1.16 2003 1.17 2005 1.18 2104 1.19 2105 1.20 2205 1.21 2206 1.22 2304 " +
    "1.23 2305 1.24 2404 1.25 2405 1.26 2504 1.27 2506 1.28 2512",
  alpine:
    "0 1611 3.6 1905 3.8 2004 3.10 2104 3.12 2204 3.14 2305 3.16 2405 3.18.0 2305 3.18.1 2505 " +
    "3.19.0 2312 3.19.1 2510 3.20.0 2405 3.20.1 2512 3.21.0 2412 3.21.1 2512 3.22.0 2505 3.22.1 2512",
  debian: "0 1806 9 2206 10 2406 11 2508 12 2512",
  httpd:
    "0 1712 2.4.33 1810 2.4.41 2003 2.4.46 2104 2.4.52 2203 2.4.57 2310 2.4.62 2501 2.4.63 2507 " +
    "2.4.65 2512",
  redis: "0 1812 5 2204 6 2407 6.2 2507 7 2410 7.2 2507 7.4 2511 8 2512",
  node: "0 1904 10 2104 12 2204 14 2304 16 2309 18 2504 20 2512",
  python:
    "0 2001 3.6 2112 3.7 2306 3.8.0 1912 3.8.6 2012 3.8.12 2203 3.8.18 2410 3.9.0 2012 3.9.7 2111 3.9.16 2306 " +
    "3.9.20 2510 3.10.0 2112 3.10.5 2208 3.10.12 2308 3.10.15 2512 3.11.0 2212 3.11.5 2310 3.11.10 2512 " +
    "3.12.0 2312 3.12.5 2409 3.12.8 2512 3.13.0 2412 3.13.2 2512",
  postgres: "0 1911 10 2211 11 2311 12 2411 13 2511 14 2512",
  mysql: "0 2102 5.7 2312 8.0 2510 8.4 2512",
  "weave-kube": "0 2009",
  "nodejs-hello-world": "0 2005",
  ...Object.fromEntries(
    ["elasticsearch", "kibana", "logstash"].map((name) => [name, "0 1904 7 2003 7.13 2107 7.17 2502 8 2512"]),
  ),
};

/** The month (YYMM) of each repository's last build, regardless of tag. */
const ABANDONED_REPOSITORIES: readonly (readonly [RegExp, number])[] = [
  [/^(?:gcr\.io\/google[-_]containers|(?:registry\.k8s|k8s\.gcr)\.io)\/(?:nginx|redis|echoserver)\b/, 1712],
  [/^gcr\.io\/google[-_]containers\//, 2007],
  [/^k8s\.gcr\.io\//, 2304],
  [/^(?:docker\.io\/)?kodekloud\/(?:simple-)?webapp/, 1912],
];

/** Name prefixes of images that contain only a Go binary. */
const COMPONENT = /^(?:kube-|etcd|coredns|pause|metrics-server|prometheus|controller)/;

export interface Vulnerability {
  readonly VulnerabilityID: string;
  readonly PkgName: string;
  readonly InstalledVersion: string;
  readonly FixedVersion?: string;
  readonly Status: "fixed" | "affected";
  readonly Severity: string;
  readonly Title: string;
}

export interface Scanned {
  /** `nginx:1.19 (debian 10.13)` */
  readonly target: string;
  readonly family: string;
  /** Package versions by name. */
  readonly packages: ReadonlyMap<string, string>;
  readonly found: readonly Vulnerability[];
}

const SYSTEMS: Readonly<Record<string, string>> = {
  alpine:
    "1612 3.4.6 1906 3.9.6 2005 3.11.13 2101 3.13.12 2205 3.15.11 2305 3.17.10 2405 3.19.9 2505 3.21.5 " +
    "2512 3.22.2",
  debian: "1907 9.13 2108 10.13 2306 11.11 2507 12.12 2512 13.2",
};

const numbers = (version: string): readonly number[] => version.split(".").map(Number);

/** A version without a patch number, such as `3.20`, means its latest patch. */
function isAtLeast(version: string, other: string): boolean {
  const [mine, its] = [numbers(version), numbers(other)];
  const differs = its.findIndex((part, i) => mine[i] !== part);
  return differs < 0 || (mine[differs] ?? Infinity) > (its[differs] ?? 0);
}

/** Packages that older systems do not have. */
const SINCE: Readonly<Record<string, number>> = { libcrypto3: 2211 };

/** Publishers of the `BUILT` and Kubernetes images. Images of the same name from other publishers may differ. */
const MAKERS = new Set([
  ...["library", "weaveworks", "bmuschko"].map((account) => `docker.io/${account}`),
  ...["elasticsearch", "kibana", "logstash"].map((name) => `docker.elastic.co/${name}`),
  "public.ecr.aws/docker/library",
  "registry.k8s.io",
  "k8s.gcr.io",
]);
const OF_KUBERNETES = /^kube-(?:apiserver|controller-manager|scheduler|proxy)$/;
const NEWEST = /^(?:latest|stable|mainline|lts|alpine|slim)(?:-alpine|-slim)?$/;

/** Returns the build month as YYMM (2104 is April 2021), or Infinity if unknown. */
function builtAt(name: string, tag: string, version: string | undefined): number {
  const rows = own(BUILT, name)?.split(" ") ?? [];
  if (version === undefined) return rows.length > 0 && NEWEST.test(tag) ? Number(rows.at(-1)) : Infinity;
  // Kubernetes releases a minor version every four months and patches it for a year.
  const [, minor] = /^1\.(\d+)/.exec(version) ?? [];
  if (OF_KUBERNETES.test(name) && minor !== undefined) {
    const months = 2020 * 12 + 2 + (Number(minor) - 18) * 4;
    return (Math.floor(months / 12) - 2000) * 100 + (months % 12) + 1;
  }
  let built = Infinity;
  for (let i = 0; i < rows.length; i += 2)
    if (isAtLeast(version, rows[i] ?? "0")) built = Number(rows[i + 1]);
  return built;
}

/** Returns the sample data for an image, or undefined if the image is unknown. */
export function scan(image: string): Scanned | undefined {
  const [, name = "", tag = image.includes("@") ? "" : "latest"] =
    /([^/:@]+)(?::([^/@]+))?(?:@.*)?$/.exec(image) ?? [];
  const isOfMakers = MAKERS.has(parseImageReference(image)?.repository.replace(/\/[^/]+$/, "") ?? "");
  const version = /^v?(\d+(?:\.\d+)*)/.exec(tag)?.[1];
  // A prerelease is up to a year older than its release.
  const byTag = builtAt(name, tag, version) - (/^[\d.]+(?:a|b|rc)\d/.test(tag) ? 100 : 0);
  const built = Math.min(
    isOfMakers ? byTag : Infinity,
    ABANDONED_REPOSITORIES.find(([where]) => where.test(image))?.[1] ?? Infinity,
  );
  if (built === Infinity) return undefined;
  const isGo = COMPONENT.test(name) && !(name.startsWith("kube-") && built < 2008);
  const isSmall = tag.includes("alpine") || ["alpine", "weave-kube"].includes(name);
  const family = isGo ? "gobinary" : isSmall ? "alpine" : "debian";
  const systems = SYSTEMS[family]?.split(" ") ?? [];
  const at = systems.findIndex((month, i) => i % 2 === 0 && built <= Number(month));
  const release = name === family && version !== undefined ? version : systems.at(at < 0 ? -1 : at + 1);
  const system = systems.length === 0 ? "" : ` (${family} ${release})`;
  const rows = (KNOWN[family] ?? "")
    .trim()
    .split(/\n(?! )/)
    .map(rowIn);
  const there = rows.filter(({ library }) => built >= (SINCE[library] ?? 0));
  const open = there.filter(({ month }) => month === "-" || Number(month) > built);
  const packages = new Map<string, string>();
  for (const { library, fixed } of there.filter((row) => !open.includes(row))) packages.set(library, fixed);
  for (const { library, installed } of open.toReversed()) packages.set(library, installed);
  const found = open.map(({ id, severity, library, installed, fixed, title }): Vulnerability => ({
    VulnerabilityID: id,
    PkgName: library,
    InstalledVersion: packages.get(library) ?? installed,
    ...(fixed !== "-" && { FixedVersion: fixed }),
    Status: fixed === "-" ? "affected" : "fixed",
    Severity: severity,
    Title: title,
  }));
  return { target: image + system, family, packages, found };
}

function rowIn(line: string) {
  const [id = "", severity = "", library = "", installed = "", fixed = "", month = "", ...title] =
    line.split(/\s+/);
  return { id, severity, library, installed, fixed, month, title: title.join(" ") };
}
