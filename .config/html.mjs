// @ts-check
/**
 * Speeds up the first paint of the built index.html: inlines the theme script, and moves stylesheets so that they
 * block the app but not its placeholder.
 */
import { createHash } from "node:crypto";
import { fileURLToPath } from "node:url";
import { readText } from "./text.mjs";

const THEME = fileURLToPath(new URL("../src/app/ui/core/theme/before-paint.js", import.meta.url));

/** Browsers convert line endings to LF before they hash a script. @param {string} code @returns {string} */
export const scriptHash = (code) =>
  `'sha256-${createHash("sha256").update(code.replaceAll("\r\n", "\n")).digest("base64")}'`;

/**
 * Restricts the built page to its own origin. Inline styles are allowed because React Flow and Radix inject them.
 * Development has no policy, as Vite's dev server needs an inline script.
 * @param {string} html @returns {string}
 */
export function contentSecurityPolicy(html) {
  const inline = [...html.matchAll(/<script>([^]*?)<\/script>/g)].map(
    ([, code = ""]) => ` ${scriptHash(code)}`,
  );
  return [
    "default-src 'self'",
    `script-src 'self'${inline.join("")}`,
    "worker-src 'self'",
    "style-src 'self' 'unsafe-inline'",
    "img-src 'self' data: blob:",
    "font-src 'self' data:",
    "connect-src 'self'",
    "object-src 'none'",
    "base-uri 'none'",
    "form-action 'none'",
  ].join("; ");
}

/** @returns {import("vite").Plugin[]} */
export function pageHtml() {
  return [
    {
      name: "kubarium:theme",
      transformIndexHtml: {
        order: "pre",
        handler: (html) => html.replace("<!-- theme -->", () => `<script>\n${readText(THEME)}</script>`),
      },
    },
    {
      name: "kubarium:first-paint",
      apply: "build",
      transformIndexHtml: {
        order: "post",
        handler(html) {
          /** @type {string[]} */
          const styles = [];
          const rest = html.replace(/\s*<link rel="stylesheet"[^>]*>/g, (tag) => {
            styles.push(tag);
            return "";
          });
          if (styles.length === 0) throw new Error("the page has no styles");
          return {
            html: rest

              .replace("</body>", () => `${styles.join("")}\n  </body>`),
            tags: [
              {
                tag: "meta",
                attrs: { "http-equiv": "Content-Security-Policy", content: contentSecurityPolicy(rest) },
                injectTo: "head-prepend",
              },
            ],
          };
        },
      },
    },
  ];
}
