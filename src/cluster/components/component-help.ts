/** A component's `--help`: all flag names, with descriptions for the flags that exercises look up. */
import { compareText } from "../../shared/text/compare";
import { own } from "../../shared/data/own";
import { ON_BY_DEFAULT, ORDER } from "../../kubernetes/apiserver/extras/plugin-names";
import { flagsOf } from "../settings/tables";

const CIPHERS = ["AES_128_GCM_SHA256", "AES_256_GCM_SHA384", "CHACHA20_POLY1305_SHA256"]
  .flatMap((cipher) =>
    ["", "ECDHE_ECDSA_WITH_", "ECDHE_RSA_WITH_"].map((exchange) => `TLS_${exchange}${cipher}`),
  )
  .sort(compareText);

const PLUGINS = `(${ON_BY_DEFAULT.join(", ")}). There are: ${ORDER.toSorted(compareText).join(", ")}.`;

const DESCRIPTIONS: Readonly<Record<string, string>> = {
  "disable-admission-plugins": `strings   admission plugins to disable, from the default enabled ones ${PLUGINS}`,
  "enable-admission-plugins": `strings   admission plugins to enable besides the default enabled ones ${PLUGINS}`,
  "tls-cipher-suites": `strings   comma-separated cipher suites. Preferred values: ${CIPHERS.join(", ")}.`,
  "tls-min-version": "string   minimum TLS version: VersionTLS10, VersionTLS11, VersionTLS12, VersionTLS13",
};

export function helpOf(component: string): string | undefined {
  const lines = flagsOf(component)
    ?.toSorted(compareText)
    .map((flag) => `      --${flag} ${(component !== "etcd" && own(DESCRIPTIONS, flag)) || ""}`.trimEnd());
  return lines && `Usage:\n  ${component} [flags]\n\nFlags:\n${lines.join("\n")}\n`;
}
