/** What lies at addresses of the internet that learners are told to fetch. */
import texts from "virtual:sites";
import { compareText } from "../../shared/compare";
import { own } from "../../shared/own";
import { firstPart } from "../../shared/path";
import { RELEASE_HOSTS, released } from "./releases";
import { served, SERVICE_HOSTS } from "./services";
import type { SiteAnswer, Sites } from "./sites";

/** Names that send to others. */
const REDIRECTS: readonly (readonly [string, string])[] = [
  ["k8s.io/", "kubernetes.io/"],
  ["www.kubernetes.io/", "kubernetes.io/"],
  ["google.com/", "www.google.com/"],
  ...["google.de/", "www.google.de/"].map((name) => [name, "www.google.com/"] as const),
  ["www.example.com/", "example.com/"],
];
/** Branches and versions are left out of GitHub's addresses, and one text stands for all of them. */
const MIRRORS: readonly (readonly [RegExp, string])[] = [
  [/\/nginxinc\/(?=nginx-gateway-fabric\/)/, "/nginx/"],
  // Its first version is built in another way than later ones.
  [/(\/nginx-gateway-fabric\/v1\.[\d.]+\/deploy\/)(?=nodeport\/)/, "$1v1/"],
  [
    /^(?:docs\.projectcalico\.org|(?:projectcalico\.)?docs\.tigera\.io)\/(?:archive\/)?v3\.\d+\/(?=manifests\/)/,
    "docs.projectcalico.org/",
  ],
  [
    /^docs\.projectcalico\.org\/(?=manifests\/(?:tigera-operator|custom-resources))/,
    "raw.githubusercontent.com/projectcalico/calico/master/",
  ],
  // Before 3.30 its operator came with its definitions.
  [/(\/calico\/v3\.2\d\.\d+\/manifests\/)(?=tigera-operator)/, "$1v3.2/"],
  [/^(raw\.githubusercontent\.com\/[^/]+\/[^/]+\/)(?:refs\/(?:heads|tags)\/)?[^/]+\//, "$1"],
  [/^(github\.com\/[^/]+\/[^/]+\/releases\/)(?:latest\/download|download\/[^/]+)\//, "$1"],
  [/^github\.com\/([^/]+\/[^/]+\/)raw\/[^/]+\//, "raw.githubusercontent.com/$1"],
  [/^pkgs\.k8s\.io\/core:\/stable:\/v1\.\d+\/deb\//, "pkgs.k8s.io/"],
  [/^raw\.githubusercontent\.com\/kubernetes\/website\/content\/en\//, "kubernetes.io/"],
];

/** What learners read when an address leads nowhere. */
export const BEYOND = [
  "Of the internet Kubarium has the examples of kubernetes.io (list them: curl -L k8s.io/examples/), and little else.",
  "Bring a file of your own: drop it on the page, or paste it into `vi NAME`.",
].join("\n");

function visit(stable: string, host: string, path: string, login = ""): SiteAnswer {
  const answer = served(host, path, login);
  if (answer !== undefined) return answer;
  const address = `${host}${path.replace(/\?.*$/, "")}`;
  for (const [from, to] of REDIRECTS)
    if (address.startsWith(from)) {
      const location = `https://${to}${address.slice(from.length)}`;
      return { status: 302, headers: { "content-type": "text/html", location }, body: "" };
    }
  const found =
    released(address, stable) ?? textAt(MIRRORS.reduce((a, [from, to]) => a.replace(from, to), address));
  const headers = { "content-type": "text/plain; charset=utf-8" };
  return found === undefined
    ? { status: 404, headers, body: "404: Not Found\n" }
    : { status: 200, headers, body: found };
}

/** Some have others in them, as projects publish them. */
const whole = (text: string): string =>
  text.replaceAll(/^#include (\S+)\n/gm, (_, other: string) => whole(own(texts, other) ?? ""));

/** A text, or what lies in a folder. */
function textAt(address: string): string | undefined {
  // GitHub shows files as they are, and a folder has no page there.
  const index = address.startsWith("raw.") ? "" : `${address.replace(/\/$/, "")}/index.html`;
  const found = own(texts, address) ?? own(texts, index);
  const text = found === undefined ? undefined : whole(found);
  if (text !== undefined || !address.endsWith("/")) return text;
  const inside = Object.keys(texts).filter((name) => name.startsWith(address));
  return inside.length === 0 ? undefined : inside.map((name) => `https://${name}\n`).join("");
}

const named = Object.keys(texts).map(firstPart);
const others = [
  ...REDIRECTS.map(([from]) => firstPart(from)),
  "raw.githubusercontent.com",
  "github.com",
  ...RELEASE_HOSTS,
  ...SERVICE_HOSTS,
];
const hosts = [...new Set([...others, ...named])].sort(compareText);

/** The world on a day when this was the newest version of Kubernetes. */
export const worldOf = (stable: string): Sites => ({
  hosts,
  hint: BEYOND,
  visit: (host, path, login) => visit(stable, host, path, login),
});
