/** Messages of the course in the current language. */
import { course as english, type CourseMessages } from "./en/course";
import { activeTranslations } from "./text";

export const courseMessages = (): CourseMessages => activeTranslations?.course ?? english;
