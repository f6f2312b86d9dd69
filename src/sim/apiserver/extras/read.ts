/** Reads what the flags of an API server ask for, beside what every server does. */
import { ok, type Result } from "../../../shared/result";
import { readAudit } from "./audit";
import { readEncryption } from "./encryption";
import { readEtcd } from "./etcd-servers";
import type { Extras, OwnFiles } from "./extras";
import { readPlugins } from "./plugins";

export function extrasOf(flags: ReadonlyMap<string, string>, files: OwnFiles): Result<Extras, string> {
  const audit = readAudit(flags, files);
  if (!audit.ok) return audit;
  const sealFor = readEncryption(flags, files);
  if (!sealFor.ok) return sealFor;
  const plugins = readPlugins(flags, files);
  if (!plugins.ok) return plugins;
  const findEtcd = readEtcd(flags, files);
  return ok({
    ...(findEtcd && { findEtcd }),
    ...(audit.value && { audit: audit.value }),
    ...(sealFor.value && { sealFor: sealFor.value }),
    ...(plugins.value && { plugins: plugins.value }),
    refusesOldTls: flags.get("tls-min-version") === "VersionTLS13",
    knownOnly: flags.get("anonymous-auth") === "false",
    allowsAll: (flags.get("authorization-mode") ?? "").split(",").includes("AlwaysAllow"),
  });
}
