/** The reasons why a value is not stored in the browser. */

/** "other-version": storing would overwrite a record that this version cannot read. */
export type StorageFault = "full" | "unavailable" | "other-version";

export const isStorageFull = (error: unknown): boolean =>
  error instanceof Error && error.name === "QuotaExceededError";

export const storageFaultOf = (error: unknown): StorageFault =>
  isStorageFull(error) ? "full" : "unavailable";

/** A stored value that states no format has format 1. */
export function hasLaterFormat(stored: string | null, known = 1): boolean {
  try {
    const value: unknown = JSON.parse(stored ?? "null");
    return typeof value === "object" && value !== null && "format" in value && Number(value.format) > known;
  } catch {
    return false;
  }
}
