/** Groups a container's settings by the ConfigMap or Secret that they come from. */
import type { Setting } from "../../../../../../scene/pod/types";
import type { DrawnVolume } from "../drawn-volumes";
import { outdatedReason, volumeKindOf } from "../labels";

export interface SourceKey extends Pick<Setting, "key" | "isSet" | "value"> {
  readonly isEncoded: boolean;
}

export interface Source {
  /** `KIND/NAME` */
  readonly id: string;
  readonly kind: string;
  readonly name: string;
  readonly isMissing: boolean;
  /** The keys that the listed settings use, with their stored values. */
  readonly keys: readonly SourceKey[];
}

export const isSource = ({ type }: Pick<DrawnVolume, "type">): boolean =>
  type === "configMap" || type === "secret";

export const sourceIdOf = ({ source }: { readonly source: Pick<Source, "kind" | "name"> }): string =>
  `${source.kind}/${source.name}`;

function storedKeyOf(setting: Setting): SourceKey {
  const { key, source, state, encoded } = setting;
  const text = outdatedReason(setting) ? setting.sourceValue : setting.value;
  const isSecret = source.kind === "Secret";
  const isSet = state !== "source-missing" && (isSecret || text !== undefined || setting.value === undefined);
  return { key, isSet, value: isSecret ? encoded : text, isEncoded: encoded !== undefined };
}

/** In the order of the settings, so that the lines rarely cross. An object without a listed setting comes last. */
export function sourcesOf(settings: readonly Setting[], volumes: readonly DrawnVolume[]): readonly Source[] {
  const named = volumes.filter(isSource).map(({ type, source: name = "", isMissing }) => ({
    source: { kind: volumeKindOf({ type }), name },
    isMissing,
  }));
  const missing = new Set(named.filter(({ isMissing }) => isMissing).map(sourceIdOf));
  const used = Map.groupBy(settings, sourceIdOf);
  return Array.from(
    new Map([...settings, ...named].map((one) => [sourceIdOf(one), one.source])),
    ([id, { kind, name }]) => {
      const keys = new Map(used.get(id)?.map((one) => [one.key, storedKeyOf(one)]));
      return { id, kind, name, isMissing: missing.has(id), keys: [...keys.values()] };
    },
  );
}
