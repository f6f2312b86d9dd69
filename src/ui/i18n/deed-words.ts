import type { Deed, DeedKey, Deeds } from "../../scene/deeds";
import type { views } from "./en/views";

/** Describes a user action using the given translations. */
export const deedIn = ({ key, values }: Deed, { deeds }: Pick<typeof views, "deeds">): string =>
  (deeds[key] as (values: Deeds[DeedKey]) => string)(values);
