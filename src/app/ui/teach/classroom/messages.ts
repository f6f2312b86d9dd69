import { classroom as english, type ClassroomMessages } from "../../../i18n/en/classroom";
import { activeTranslations } from "../../../i18n/text";

/** The classroom messages in the page's language. */
export const classroomMessages = (): ClassroomMessages => activeTranslations?.classroom ?? english;
