/** `kubarium.export`. */
import { useUi, type Theme } from "../../core/settings/ui-store";
import { captureSlides } from "./capture";
import { encodeSlides } from "./encode";
import { planCapture } from "./sources";
import { FORMATS, SOURCES, type ExportFormat, type ExportSource } from "./types";

export interface ExportOptions {
  readonly source: ExportSource;
  readonly format: ExportFormat;
  /** By default the page's. */
  readonly theme?: Theme;
}

/** Scripts are not type-checked. */
function requireOneOf(name: string, value: string, allowed: readonly string[]): void {
  if (!allowed.includes(value)) throw new Error(`${name} must be one of ${allowed.join(", ")}, not ${value}`);
}

export async function exportFile(options: ExportOptions): Promise<Blob> {
  const { source, format, theme = useUi.getState().theme } = { ...options };
  requireOneOf("source", source, SOURCES);
  requireOneOf("format", format, FORMATS);
  requireOneOf("theme", theme, ["dark", "light"]);
  const plan = await planCapture(source);
  return encodeSlides(await captureSlides(plan, { theme }), format, plan.title);
}
