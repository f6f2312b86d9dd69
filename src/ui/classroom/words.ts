import { classroom as english, type ClassroomWords } from "../i18n/en/classroom";
import { foreign } from "../i18n/text";

/** The classroom messages in the page's language. */
export const words = (): ClassroomWords => foreign?.classroom ?? english;
