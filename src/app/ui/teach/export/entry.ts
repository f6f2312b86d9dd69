/** Loads this feature's parts. The first load imports only this file, and so need not list their chunks. */
import type { ComponentType } from "react";
import type { LayerOf } from "../../core/navigation/layers";
import type { ExportOptions } from "./api";

export const loadDialog = async (): Promise<ComponentType<LayerOf<"export">>> =>
  (await import("./export-dialog")).ExportDialog;
export const exportFile = async (options: ExportOptions): Promise<Blob> =>
  (await import("./api")).exportFile(options);
