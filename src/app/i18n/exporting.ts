import { exporting as english, type ExportMessages } from "./en/exporting";
import { activeTranslations } from "./text";

export const exportMessages = (): ExportMessages => activeTranslations?.exporting ?? english;
