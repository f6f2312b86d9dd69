import { checklist as english, type ChecklistMessages } from "./en/checklist";
import { activeTranslations } from "./text";

export const checklistMessages = (): ChecklistMessages => activeTranslations?.checklist ?? english;
