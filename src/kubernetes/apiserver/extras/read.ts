/** Builds an API server's optional features from its flags. */
import { err, ok, type Result } from "../../../shared/result";
import type { StaticToken } from "../auth/authenticator";
import { readAudit } from "./audit";
import { readEncryption } from "./encryption";
import { readEtcd } from "./etcd-servers";
import type { Extras, OwnFiles } from "./extras";
import type { Post } from "./image-policy";
import { readPlugins } from "./plugins";
import { readRuntimeConfig } from "./runtime-config";

/** Lines of `token,user,uid,"group1,group2"`. */
function readTokens(path: string | undefined, files: OwnFiles): Result<readonly StaticToken[], string> {
  const text = path === undefined ? "" : files.read(path);
  if (text === undefined) return err(`open ${path}: no such file or directory`);
  const rows = (text.match(/.+/g) ?? []).map((line) => line.replaceAll('"', "").split(","));
  const short = rows.find((row) => row.length < 3);
  if (short !== undefined)
    return err(
      `token file '${path}' must have at least 3 columns (token, user name, user uid), found ${short.length}`,
    );
  return ok(rows.map(([token = "", user = "", , ...groups]) => ({ token, user, groups })));
}

export function extrasOf(
  flags: ReadonlyMap<string, string>,
  files: OwnFiles,
  post: Post,
): Result<Extras, string> {
  const audit = readAudit(flags, files);
  if (!audit.ok) return audit;
  const encryption = readEncryption(flags, files);
  if (!encryption.ok) return encryption;
  const plugins = readPlugins(flags, files, post);
  if (!plugins.ok) return plugins;
  const tokens = readTokens(flags.get("token-auth-file"), files);
  if (!tokens.ok) return tokens;
  const range = flags.get("service-node-port-range") ?? "30000-32767";
  const [first = 0, last = 0] = /^\d+-\d+$/.test(range) ? range.split("-").map(Number) : [];
  if (first < 1 || last < first || last > 65_535)
    return err(
      `invalid argument "${range}" for "--service-node-port-range" flag: unable to parse port range`,
    );
  const versions = readRuntimeConfig(flags);
  if (!versions.ok) return versions;
  const findEtcd = readEtcd(flags, files);
  return ok({
    ...(findEtcd && { findEtcd }),
    ...(audit.value && { audit: audit.value }),
    ...encryption.value,
    ...(plugins.value && { plugins: plugins.value }),
    nodePorts: { first, count: last - first + 1 },
    tokens: tokens.value,
    ...versions.value,
    refusesOldTls: flags.get("tls-min-version") === "VersionTLS13",
    knownOnly: flags.get("anonymous-auth") === "false",
    allowsAll: (flags.get("authorization-mode") ?? "").split(",").includes("AlwaysAllow"),
  });
}
