/** Builds the debug container. */
import { isRecord, recordsIn } from "../../../../shared/data/record";
import { mergeSchemaOf } from "../../../../kubernetes/api/patch/merge-keys";
import type { JsonObject } from "../../../../kubernetes/api/patch/patch-error";
import { applyStrategicMergePatch } from "../../../../kubernetes/api/patch/strategic-merge-patch";
import { readYaml } from "../../../../kubernetes/api/text/yaml";
import { fail } from "../../cli/failure";
import { resolvePath } from "../../config/paths";
import type { Context } from "../../context";
import { applyDebugProfile, type Profile } from "./profiles";

/** Options for the debug container. */
export interface DebugOptions {
  readonly image: string;
  readonly container: string;
  readonly command: readonly string[];
  readonly profile: Profile;
  /** The partial container spec from `--custom`, applied after the profile. */
  readonly custom: JsonObject | undefined;
  readonly quiet: boolean;
}

/** Returns the fields common to all debug containers. */
export function containerFields(context: Context, { image, command }: DebugOptions): Record<string, unknown> {
  const { flags } = context;
  const env = [...flags.map("env")].map(([name, value]) => ({ name, value }));
  const policy = flags.string("image-pull-policy");
  return {
    ...(image === "" ? {} : { image }),
    ...(policy === "" ? {} : { imagePullPolicy: policy }),
    ...(env.length === 0 ? {} : { env }),
    ...(flags.bool("stdin") ? { stdin: true } : {}),
    ...(flags.bool("tty") ? { tty: true } : {}),
    ...(command.length === 0 ? {} : { [flags.bool("arguments-only") ? "args" : "command"]: command }),
  };
}

const FIXED = ["name", "command", "image", "lifecycle", "volumeDevices"];

/** Reads the partial container spec from the `--custom` file. @throws Failure if it is missing or invalid */
export function customOf({ flags, io }: Context): JsonObject | undefined {
  const file = flags.string("custom");
  if (file === "") return undefined;
  const text = io.files.read(resolvePath(io, file));
  if (text === undefined)
    throw fail(
      `must pass a container spec json file for custom profile: open ${file}: no such file or directory`,
    );
  const read = readYaml(text);
  if (!read.ok || !isRecord(read.value)) throw fail(`${file} does not contain a valid container spec`);
  const custom = read.value;
  if (FIXED.some((key) => key in custom))
    throw fail("name, command, image, lifecycle and volume devices are not modifiable via custom profile");
  return custom;
}

/** Applies the debug profile and the custom spec to a container. `node`: the target is a node. */
export function withDebugOptions(
  { profile, custom }: DebugOptions,
  container: JsonObject,
  node = false,
): JsonObject {
  const made = applyDebugProfile(profile, container, node);
  if (custom === undefined) return made;
  const within = (one: JsonObject): JsonObject => ({ containers: [one] });
  const patch = within({ ...custom, name: made["name"] });
  const schema = mergeSchemaOf("v1", "Pod");
  const { spec } = applyStrategicMergePatch({ spec: within(made) }, { spec: patch }, schema);
  const [merged = made] = recordsIn(isRecord(spec) ? spec["containers"] : []);
  return merged;
}
