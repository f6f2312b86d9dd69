/** Content of the internet URLs that tutorials fetch. */
import { released, type Mirror, type Release } from "../kit/releases";
import { compareText, firstPart, own } from "../kit/shared";
import type { SiteResponse, Sites } from "../kit/shell";
import { served, SERVICE_HOSTS } from "./echo-sites";

/** URL prefixes and their redirect targets. */
const REDIRECTS: readonly (readonly [string, string])[] = [
  ["k8s.io/", "kubernetes.io/"],
  ["www.kubernetes.io/", "kubernetes.io/"],
  ["google.com/", "www.google.com/"],
  ...["google.de/", "www.google.de/"].map((name) => [name, "www.google.com/"] as const),
  ["www.example.com/", "example.com/"],
];
/** Strips branches and versions from GitHub URLs, so that one file serves all of them. */
const MIRRORS: readonly Mirror[] = [
  [/^(raw\.githubusercontent\.com\/[^/]+\/[^/]+\/)(?:refs\/(?:heads|tags)\/)?[^/]+\//, "$1"],
  [/^(github\.com\/[^/]+\/[^/]+\/releases\/)(?:latest\/download|download\/[^/]+)\//, "$1"],
  [/^github\.com\/([^/]+\/[^/]+\/)raw\/[^/]+\//, "raw.githubusercontent.com/$1"],
  [/^pkgs\.k8s\.io\/core:\/stable:\/v1\.\d+\/deb\//, "pkgs.k8s.io/"],
  [/^raw\.githubusercontent\.com\/kubernetes\/website\/content\/en\//, "kubernetes.io/"],
];

/** The hint shown when a URL is not simulated. */
export const BEYOND = [
  "Of the internet Kubarium has the examples of kubernetes.io (list them: curl -L k8s.io/examples/), and little else.",
  "Bring a file of your own: drop it on the page, or paste it into `vi NAME`.",
].join("\n");

/** File contents by URL, without `https://`. */
type Texts = Readonly<Record<string, string>>;

/** The content that products publish on the simulated internet. */
interface Published {
  readonly texts: Texts;
  readonly releases: readonly Release[];
  readonly mirrors: readonly Mirror[];
}

function visit(
  { texts, releases, mirrors }: Published,
  host: string,
  path: string,
  login = "",
): SiteResponse {
  const answer = served(host, path, login);
  if (answer !== undefined) return answer;
  const address = `${host}${path.replace(/\?.*$/, "")}`;
  for (const [from, to] of REDIRECTS)
    if (address.startsWith(from)) {
      const location = `https://${to}${address.slice(from.length)}`;
      return { status: 302, headers: { "content-type": "text/html", location }, body: "" };
    }
  const found =
    released(releases, address) ??
    textAt(
      texts,
      [...mirrors, ...MIRRORS].reduce((a, [from, to]) => a.replace(from, to), address),
    );
  const headers = { "content-type": "text/plain; charset=utf-8" };
  return found === undefined
    ? { status: 404, headers, body: "404: Not Found\n" }
    : { status: 200, headers, body: found };
}

/** Expands `#include` lines, to build the combined manifests that projects publish. */
const whole = (texts: Texts, text: string): string =>
  text.replaceAll(/^#include (\S+)\n/gm, (_, other: string) => whole(texts, own(texts, other) ?? ""));

/** Returns a file's content or a directory listing. */
function textAt(texts: Texts, address: string): string | undefined {
  // GitHub's raw host does not serve index pages for directories.
  const index = address.startsWith("raw.") ? "" : `${address.replace(/\/$/, "")}/index.html`;
  const found = own(texts, address) ?? own(texts, index);
  const text = found === undefined ? undefined : whole(texts, found);
  if (text !== undefined || !address.endsWith("/")) return text;
  const inside = Object.keys(texts).filter((name) => name.startsWith(address));
  return inside.length === 0 ? undefined : inside.map((name) => `https://${name}\n`).join("");
}

export function internetOf(published: Published): Sites {
  const hosts = new Set([
    "github.com",
    ...SERVICE_HOSTS,
    ...REDIRECTS.map(([from]) => firstPart(from)),
    ...Object.keys(published.texts).map(firstPart),
    ...published.releases.flatMap(({ host }) => host ?? []),
  ]);
  return {
    hosts: [...hosts].sort(compareText),
    hint: BEYOND,
    visit: (host, path, login) => visit(published, host, path, login),
  };
}
