import { learning as english, type LearningMessages } from "./en/learning";
import { activeTranslations } from "./text";

export const learningMessages = (): LearningMessages => activeTranslations?.learning ?? english;

/** Formats the local day of an ISO 8601 time as 2026-03-01, which no language and no spreadsheet misreads. */
export function dayOf(time: string): string {
  const date = new Date(time);
  const parts = [date.getFullYear(), date.getMonth() + 1, date.getDate()];
  return parts.map((part) => String(part).padStart(2, "0")).join("-");
}
