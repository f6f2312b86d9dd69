/**
 * Attributes that decide whether an element appears in an exported picture. Without either, buttons of the class
 * `btn` are left out, and everything else is kept.
 */
export const OMIT_FROM_PICTURES = { "data-in-pictures": false } as const;

/** For a button whose label belongs to the picture, such as the chosen one of several. */
export const KEEP_IN_PICTURES = { "data-in-pictures": true } as const;
