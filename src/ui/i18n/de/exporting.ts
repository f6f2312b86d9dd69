import type { ExportWords } from "../en/exporting";

export const exporting: ExportWords = {};
