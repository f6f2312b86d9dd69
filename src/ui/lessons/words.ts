/** Lesson player messages in the current language. */
import { lessons as english, type LessonWords } from "../i18n/en/lessons";
import { foreign } from "../i18n/text";

export const words = (): LessonWords => foreign?.lessons ?? english;
