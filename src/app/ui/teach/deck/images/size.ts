export type Size = Readonly<Record<"width" | "height", number>>;

/** The size with the same ratio whose longer side is `side`. */
export function fitted({ width, height }: Size, side: number): Size {
  const scale = side / Math.max(width, height);
  return { width: Math.max(1, Math.round(width * scale)), height: Math.max(1, Math.round(height * scale)) };
}
