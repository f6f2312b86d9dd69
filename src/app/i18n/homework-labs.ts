import { homeworkLabs as english, type HomeworkLabMessages } from "./en/homework-labs";
import { activeTranslations } from "./text";

export const homeworkLabMessages = (): HomeworkLabMessages => activeTranslations?.homeworkLabs ?? english;
