/**
 * Rewrites CSS so that it applies in a picture as it does in the window. An SVG image has a viewport of its own, whose
 * size is that of the scaled picture.
 */

export interface Viewport {
  readonly innerWidth: number;
  readonly innerHeight: number;
  readonly matchMedia: (query: string) => { readonly matches: boolean };
}

/** The look-behind excludes names and base64 data that contain such a sequence. */
const VIEWPORT_LENGTH = /(?<=[\s(:,*]-?)(\d*\.?\d+)[dsl]?v(w|h|min|max)\b/g;

/** Converts the viewport units in declarations to pixels. */
export function resolveViewportUnits(
  declarations: string,
  { innerWidth: w, innerHeight: h }: Viewport,
): string {
  const sizes: Record<string, number> = { w, h, min: Math.min(w, h), max: Math.max(w, h) };
  return declarations.replaceAll(
    VIEWPORT_LENGTH,
    (_, percent: string, axis: string) => `${(Number(percent) * (sizes[axis] ?? 0)) / 100}px`,
  );
}

/** Converts a style sheet's viewport units to pixels, and replaces each media query by its result. */
export const resolveViewportCss = (css: string, viewport: Viewport): string =>
  css.replaceAll(/[^{};]+[{};]?/g, (part) =>
    // Selectors stay, since the name of a Tailwind class can contain a length.
    part.endsWith("{")
      ? part.replace(/@media\b([^{]+)/, (_, query: string) =>
          viewport.matchMedia(query).matches ? "@media all" : "@media not all",
        )
      : resolveViewportUnits(part, viewport),
  );
