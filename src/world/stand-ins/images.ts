/** Minimally modeled products: a front page, a port, or a Secret that other pods wait for. */
import { html } from "../kit/responses";
import { database } from "../kit/database";
import { debian, type Entry } from "../kit/entry";
import { flagOf } from "../kit/flags";
import { SECOND } from "../kit/kernel";
import { MIB } from "../kit/runtime";
import { certificate, withSecrets } from "../kit/secrets";
import { standIn, standInResponse, UNKNOWN } from "../kit/stand-in";
import { front, page } from "../kit/web-app";

/** The port, page title and landing path, by image name. */
const PRODUCTS: Readonly<Record<string, readonly [port: number, title: string, path: string]>> = {
  drupal: [80, "Choose language | Drupal", "/core/install.php"],
  "phpmyadmin phpmyadmin/phpmyadmin": [80, "phpMyAdmin", "/"],
};

const FRONT_PAGES: readonly Entry[] = Object.entries(PRODUCTS).map(([names, [port, title, path]]) => ({
  ...UNKNOWN,
  names,
  tags: "*",
  base: [debian],
  size: 50 * MIB,
  exposes: [port],
  anything: (call) =>
    standIn(call, (asked) => {
      if (asked.path === path)
        return html(
          `<html><head><title>${title}</title></head><body>Its pages are not modelled here.</body></html>\n`,
        );
      return asked.path === "/"
        ? { status: 302, headers: { location: path }, body: "" }
        : standInResponse(asked, call);
    }),
}));

export const IMAGES: readonly Entry[] = [
  ...FRONT_PAGES,
  withSecrets({
    names: "volcanosh/vc-webhook-manager",
    makes: {
      "gen-admission-secret": { "volcano-admission-secret": certificate("volcano-admission-service") },
    },
  }),
  front("weaveworksdemos/front-end", {
    port: 8079,
    handleRequest: ({ path }) =>
      path === "/catalogue"
        ? { status: 200, body: "", passes: { url: "http://catalogue/catalogue" } }
        : page("WeaveSocks", "We love socks!"),
  }),
  database({
    names: "memcached",
    tags: "1.4-6",
    size: 30,
    memory: 4,
    ports: [11_211],
    addresses: ({ words }) => (flagOf(words, "l") ?? flagOf(words, "listen"))?.split(",") ?? [],
    program: "memcached",
    image: { keepsData: false },
    startup: SECOND / 10,
    version: ["1.6.40", (name, version) => `${name} ${version}`],
    logFormat: {},
  }),
];
