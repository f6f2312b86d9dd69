/** Packages whose programs are modelled with an image: what they bring into one that is built. */
import { imageOf, textsOf, type Image } from "../node/runtime/image-catalog";

interface Lent {
  readonly image: string;
  readonly programs: readonly string[];
  /** Its files, from those of that image. */
  readonly files?: (
    texts: Readonly<Record<string, string>>,
    isAlpine: boolean,
  ) => Readonly<Record<string, string>>;
}

const SITE = "/etc/nginx/conf.d/default.conf";
const AVAILABLE = "/etc/nginx/sites-available/default";
const ENABLED = "/etc/nginx/sites-enabled/default";
const PAGES = "/usr/share/nginx/html";

/** Debian serves /var/www/html; Alpine answers 404 until somebody says what to serve. */
const nginxFiles: Lent["files"] = ({ [SITE]: site = "", ...texts }, isAlpine) => {
  const sites = `/etc/nginx/${isAlpine ? "http.d" : "sites-enabled"}`;
  const main = (texts["/etc/nginx/nginx.conf"] ?? "").replace(
    /( +include ).*conf\.d.*\n/,
    `$&$1${sites}/*;\n`,
  );
  const served = site.replaceAll(PAGES, "/var/www/html").replace("index.htm;", "index.nginx-debian.html;");
  return {
    ...Object.fromEntries(Object.entries(texts).filter(([path]) => path.includes("/nginx/"))),
    "/etc/nginx/nginx.conf": main,
    ...(isAlpine
      ? {
          [`${sites}/default.conf`]:
            "server {\n  listen 80 default_server;\n  location / {\n    return 404;\n  }\n}\n",
        }
      : {
          [AVAILABLE]: served,
          [ENABLED]: served,
          "/var/www/html/index.nginx-debian.html": texts[`${PAGES}/index.html`] ?? "",
        }),
  };
};

export const LENT: ReadonlyMap<string, Lent> = new Map<string, Lent>([
  ["nginx", { image: "nginx", programs: ["nginx", "service"], files: nginxFiles }],
  ["python", { image: "python", programs: ["python"] }],
  ["python3", { image: "python", programs: ["python3"] }],
]);

/** What a package adds to an image. */
export function lentBy(name: string, isAlpine: boolean): Required<Pick<Image, "programs" | "files">> {
  const lent = LENT.get(name);
  const image = lent && imageOf({ image: lent.image });
  if (lent === undefined || image === undefined) return { programs: {}, files: {} };
  const programs = Object.entries(image.programs ?? {}).filter(([one]) => lent.programs.includes(one));
  return { programs: Object.fromEntries(programs), files: lent.files?.(textsOf(image), isAlpine) ?? {} };
}

/** Debian's enabled site is a link, which images do not keep: unless it was changed, it says what the other does. */
export function withLinkedSite(files: Readonly<Record<string, string>>): Readonly<Record<string, string>> {
  const [enabled, available] = [files[ENABLED], files[AVAILABLE]];
  const isLinked =
    available !== undefined && enabled !== undefined && enabled === lentBy("nginx", false).files[ENABLED];
  return isLinked ? { ...files, [ENABLED]: available } : files;
}
