/** Selects and configures admission plugins from flags (`pkg/kubeapiserver/options/plugins.go`). */
import { isRecord, recordsIn, textIn, textsIn } from "../../../shared/data/record";
import { err, ok, type Result } from "../../../shared/result";
import { namespaces } from "../../api/kinds/namespace";
import type { AdmissionPlugin } from "../admission/plugin";
import { podSecurityStandards } from "../admission/pod-security";
import type { Extras, OwnFiles } from "./extras";
import { imagePolicy, type Post } from "./image-policy";
import { morePlugins } from "./more-plugins";
import { ORDER } from "./plugin-names";

const listed = (flags: ReadonlyMap<string, string>, name: string): readonly string[] =>
  (flags.get(name) ?? "")
    .split(",")
    .map((one) => one.trim())
    .filter((one) => one !== "");

/** @returns undefined for the default configuration */
export function readPlugins(
  flags: ReadonlyMap<string, string>,
  files: OwnFiles,
  post: Post,
): Result<Extras["plugins"], string> {
  const on = listed(flags, "enable-admission-plugins");
  const off = listed(flags, "disable-admission-plugins");
  for (const [flag, names] of [
    ["enable", on],
    ["disable", off],
  ] as const) {
    const unknown = names.find((name) => !ORDER.includes(name));
    if (unknown !== undefined) return err(`${flag}-admission-plugins plugin "${unknown}" is unknown`);
  }
  const both = on.find((name) => off.includes(name));
  if (both !== undefined)
    return err(`[${both}] in enable-admission-plugins and disable-admission-plugins overlapped`);
  const configured = readConfigured(flags.get("admission-control-config-file"), files);
  if (!configured.ok) return configured;
  const configuredPlugins: AdmissionPlugin[] = [];
  if (on.includes("ImagePolicyWebhook")) {
    const made = imagePolicyWebhook(configured.value.get("ImagePolicyWebhook"), files, post);
    if (!made.ok)
      return err(
        `failed to initialize admission: couldn't init admission plugin "ImagePolicyWebhook": ${made.error}`,
      );
    configuredPlugins.push(made.value);
  }
  const defaults = configured.value.get("PodSecurity");
  return ok((defaultPlugins, server) => {
    const more = [...configuredPlugins, ...morePlugins(server)].filter(({ name }) => on.includes(name));
    const all = [...defaultPlugins, ...more].filter(({ name }) => !off.includes(name));
    const place = ({ name }: AdmissionPlugin): number => ORDER.indexOf(name);
    return all
      .map((plugin) =>
        plugin.name === "PodSecurity" && defaults !== undefined ? withDefaults(plugin, defaults) : plugin,
      )
      .toSorted((a, b) => place(a) - place(b));
  });
}

type Settings = Readonly<Record<string, unknown>>;

/** Reads each plugin's configuration, either inline or from a referenced file. */
function readConfigured(
  path: string | undefined,
  files: OwnFiles,
): Result<ReadonlyMap<string, Settings>, string> {
  if (path === undefined) return ok(new Map());
  const whole = readFile(path, files);
  if (!whole.ok) return err(`failed to read plugin config: ${whole.error}`);
  const found = new Map<string, Settings>();
  for (const plugin of recordsIn(whole.value["plugins"])) {
    const { name, configuration, path: other } = plugin;
    if (isRecord(configuration)) found.set(String(name), configuration);
    else if (typeof other === "string") {
      const folder = path.slice(0, path.lastIndexOf("/") + 1);
      const read = readFile(other.startsWith("/") ? other : folder + other, files);
      if (!read.ok) return err(`failed to read plugin config: ${read.error}`);
      found.set(String(name), read.value);
    }
  }
  return ok(found);
}

function readFile(path: string, files: OwnFiles): Result<Settings, string> {
  const text = files.read(path);
  if (text === undefined) return err(`open ${path}: no such file or directory`);
  const value = files.parse(text);
  return isRecord(value) ? ok(value) : err(`${path} has no settings`);
}

/** Builds the ImagePolicyWebhook plugin for the configured backend. */
function imagePolicyWebhook(
  settings: Settings | undefined,
  files: OwnFiles,
  post: Post,
): Result<AdmissionPlugin, string> {
  const policy = settings?.["imagePolicy"];
  if (!isRecord(policy)) return err("no config specified");
  const config = readFile(String(policy["kubeConfigFile"]), files);
  if (!config.ok) return err(`stat ${config.error.slice("open ".length)}`);
  const [cluster] = recordsIn(config.value["clusters"]).map((one) => one["cluster"]);
  if (textIn(cluster, "server") === "")
    return err("invalid configuration: no configuration has been provided");
  return ok(imagePolicy(policy, cluster, post));
}

/** Configures PodSecurity with default levels for unlabeled namespaces. */
function withDefaults(plugin: AdmissionPlugin, settings: Settings): AdmissionPlugin {
  const defaults = isRecord(settings["defaults"]) ? settings["defaults"] : {};
  const exemptions = isRecord(settings["exemptions"]) ? settings["exemptions"] : {};
  const exempt = textsIn(exemptions["namespaces"]);
  const labels = Object.fromEntries(
    Object.entries(defaults).map(([mode, level]) => [`pod-security.kubernetes.io/${mode}`, String(level)]),
  );
  return {
    ...plugin,
    admit(attributes, environment) {
      if (attributes.def === namespaces) return plugin.admit(attributes, environment);
      if (exempt.includes(attributes.namespace)) return undefined;
      const own = environment.caches.find(namespaces, "", attributes.namespace)?.metadata.labels;
      return podSecurityStandards.get()(attributes, environment, { ...labels, ...own });
    },
  };
}
