/** Messages of a lab's page in the current language. */
import { labs as english, type LabMessages } from "./en/labs";
import { activeTranslations } from "./text";

export const labMessages = (): LabMessages => activeTranslations?.labs ?? english;
