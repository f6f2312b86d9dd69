/** `update-ca-certificates`: bundles locally installed CA certificates into one file. */
import type { Task } from "../../../kernel/task";
import type { Folders } from "../../filesystem/files";
import type { ShellIo } from "../../shell/shell-io";

export const TRUSTED = "/etc/ssl/certs/ca-certificates.crt";
const LOCAL = "/usr/local/share/ca-certificates";

export const certificatesIn = (text: string): readonly string[] =>
  text.match(/-----BEGIN CERTIFICATE-----[^-]*-----END CERTIFICATE-----/g) ?? [];

/** Recursively collects certificates from `.crt` files. */
const below = (files: Folders, path: string): readonly string[] =>
  files.list(path)?.flatMap((name) => below(files, `${path}/${name}`)) ??
  certificatesIn(path.endsWith(".crt") ? (files.read(path) ?? "") : "");

export function* updateCaCertificates(io: ShellIo): Task<number> {
  const [before, now] = [
    new Set(certificatesIn(io.files.read(TRUSTED) ?? "")),
    new Set(below(io.files, LOCAL)),
  ];
  const kept = [...now].filter((one) => before.has(one)).length;
  io.out("Updating certificates in /etc/ssl/certs...\n");
  io.files.write(TRUSTED, Array.from(now, (one) => `${one}\n`).join(""));
  io.out(`${now.size - kept} added, ${before.size - kept} removed; done.\n`);
  io.out("Running hooks in /etc/ca-certificates/update.d...\ndone.\n");
  return 0;
}
