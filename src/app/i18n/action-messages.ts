import type { UserAction, UserActionKey, UserActionValues } from "../../scene/narration/user-actions";
import type { views } from "./en/views";

/** Describes a user action using the given translations. */
export const formatUserAction = (
  { key, values }: UserAction,
  { actions }: Pick<typeof views, "actions">,
): string => (actions[key] as (values: UserActionValues[UserActionKey]) => string)(values);
