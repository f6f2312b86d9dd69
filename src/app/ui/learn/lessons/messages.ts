/** Lesson player messages in the current language. */
import { lessons as english, type LessonMessages } from "../../../i18n/en/lessons";
import { activeTranslations } from "../../../i18n/text";

export const lessonMessages = (): LessonMessages => activeTranslations?.lessons ?? english;
