/** The images of a deck. */

export const IMAGE_LIMITS = {
  /** The longer side, in pixels. */
  side: 1920,
  bytes: 2 * 1024 * 1024,
  deckBytes: 20 * 1024 * 1024,
  deckCount: 500,
  /** Of a file before it is scaled down. Decoding takes four bytes for each. */
  pixels: 70_000_000,
};

export interface SlideImage {
  /** A hash of the file. */
  readonly id: string;
  /** A PNG, JPEG or WebP as a `data:` address. An SVG is drawn once, so that no screen receives its markup. */
  readonly url: string;
  readonly width: number;
  readonly height: number;
  /** The background on which a transparent image is legible. */
  readonly backdrop?: "light" | "dark" | undefined;
  /** The file of an SVG, as a `data:` address. It is only for saving the deck. */
  readonly source?: string | undefined;
}

/** Says why a file was refused. */
export type ImageFault =
  | { readonly kind: "format" | "damaged" | "complex" }
  | { readonly kind: "pixels"; readonly width: number; readonly height: number }
  | { readonly kind: "large" | "deck-full"; readonly bytes: number };

/** The id of each image, or the reason why it was refused, by its name. */
export type ImageTable = Readonly<Record<string, string | ImageFault>>;
