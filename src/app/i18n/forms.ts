/** Messages of the forms that create and edit objects. */
import { forms as english, type FormMessages } from "./en/forms";
import { activeTranslations } from "./text";

export const formMessages = (): FormMessages => activeTranslations?.forms ?? english;
