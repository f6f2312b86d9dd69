/** Messages for saving, opening and sharing sessions. Not part of the initial bundle. */
import { persistence as english, type PersistenceMessages } from "./en/persistence";
import { activeTranslations } from "./text";

export const persistenceMessages = (): PersistenceMessages => activeTranslations?.persistence ?? english;
