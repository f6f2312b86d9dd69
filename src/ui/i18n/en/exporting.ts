export const exporting = {};

export type ExportWords = typeof exporting;
