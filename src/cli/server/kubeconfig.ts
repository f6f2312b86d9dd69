import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import path from "node:path";
import { stringify } from "yaml";
import { shellWord } from "../../shared/text/shell-word";
import { addressWithToken } from "./guard";

const NAME = "kubarium";

export interface KubeconfigNames {
  readonly cluster: string;
  readonly user: string;
  readonly context: string;
}

const NAMES: KubeconfigNames = { cluster: NAME, user: NAME, context: NAME };

/** A server's URL and the certificate that clients must trust. */
export interface ServerEndpoint {
  readonly url: string;
  readonly certificate: string;
}

/**
 * Builds a kubeconfig. The token is both the user's credential and part of the server URL, for clients that read
 * only the URL.
 */
export function kubeconfig(at: ServerEndpoint, token: string, names: KubeconfigNames = NAMES): string {
  const { cluster, user, context } = names;
  const plain = addressWithToken(at.url, token);
  const trusted = Buffer.from(at.certificate).toString("base64");
  return stringify({
    apiVersion: "v1",
    kind: "Config",
    "current-context": context,
    clusters: [
      // For scripts that take the first server URL and use plain HTTP.
      { name: `${cluster}-plain`, cluster: { server: plain, "insecure-skip-tls-verify": true } },
      {
        name: cluster,
        cluster: { server: plain.replace(/^http:/, "https:"), "certificate-authority-data": trusted },
      },
    ],
    users: [{ name: user, user: { token } }],
    contexts: [{ name: context, context: { cluster, user, namespace: "default" } }],
  });
}

/** Writes the kubeconfig to a temporary file that only this user can read. */
export function writeKubeconfig(
  at: ServerEndpoint,
  token: string,
  names = NAMES,
): { readonly path: string; remove(): void } {
  const folder = mkdtempSync(path.join(tmpdir(), `${NAME}-`));
  const file = path.join(folder, "kubeconfig");
  writeFileSync(file, kubeconfig(at, token, names), { mode: 0o600, flag: "wx" });
  return { path: file, remove: () => rmSync(folder, { recursive: true, force: true }) };
}

/** Commands that point clients to a kubeconfig. */
export interface KubeconfigCommands {
  readonly sh: string;
  readonly powershell: string;
}

export const kubeconfigCommands = (file: string): KubeconfigCommands => ({
  sh: `export KUBECONFIG=${shellWord(file)}`,
  // PowerShell also ends a string at a typographic quote.
  powershell: `$env:KUBECONFIG = '${file.replaceAll(/['‘’]/g, "$&$&")}'`,
});

/** Selects the command for the system's default shell. */
export const commandOn = (platform: NodeJS.Platform, { sh, powershell }: KubeconfigCommands): string =>
  platform === "win32" ? powershell : sh;
