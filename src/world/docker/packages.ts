/** Programs and files that a package adds to a build, taken from the image that models it. */
import { imageOf, packagedImage, textsOf } from "../kit/runtime";
import { toolsIn } from "../kit/shell";

type Texts = Readonly<Record<string, string>>;

const SITE = "/etc/nginx/conf.d/default.conf";
const AVAILABLE = "/etc/nginx/sites-available/default";
const ENABLED = "/etc/nginx/sites-enabled/default";
const PAGES = "/usr/share/nginx/html";

/** Debian serves /var/www/html. Alpine returns 404 until a site is configured. */
function nginxFiles({ [SITE]: site = "", ...texts }: Texts, isAlpine: boolean): Texts {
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
}

/** The programs that a package installs: its tools, or the program of the same name from a modeled image. */
export function programsIn(name: string): readonly string[] {
  if (name === "nginx") return [name, "service"];
  return toolsIn(name).length === 0 && packagedImage(name) !== undefined ? [name] : toolsIn(name);
}

export function filesIn(name: string, isAlpine: boolean): Texts {
  return name === "nginx" ? nginxFiles(textsOf(imageOf({ image: name })), isAlpine) : {};
}

/** Images do not store symlinks, so Debian's enabled site mirrors the available one unless it was edited. */
export function withLinkedSite(files: Readonly<Record<string, string>>): Readonly<Record<string, string>> {
  const [enabled, available] = [files[ENABLED], files[AVAILABLE]];
  const isLinked =
    available !== undefined && enabled !== undefined && enabled === filesIn("nginx", false)[ENABLED];
  return isLinked ? { ...files, [ENABLED]: available } : files;
}
