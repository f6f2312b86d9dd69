/** The index of the slide that is nearest to an address's `slide`, which counts from 1. */
export const slideIndexOf = (slide: string | null, count: number): number =>
  Math.min(count, Math.max(1, Math.round(Number.parseFloat(slide ?? "")) || 1)) - 1;
