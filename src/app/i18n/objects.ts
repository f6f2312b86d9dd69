import { objects as english, type ObjectsMessages } from "./en/objects";
import { activeTranslations } from "./text";

export const objectsMessages = (): ObjectsMessages => activeTranslations?.objects ?? english;
