import { teacherConsole as english, type TeacherConsoleMessages } from "../../../i18n/en/console";
import { activeTranslations } from "../../../i18n/text";

/** Console messages in the current language. */
export const consoleMessages = (): TeacherConsoleMessages => activeTranslations?.teacherConsole ?? english;
