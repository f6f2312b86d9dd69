import { exporting as english, type ExportWords } from "./en/exporting";
import { foreign } from "./text";

export const exportWords = (): ExportWords => foreign?.exporting ?? english;
