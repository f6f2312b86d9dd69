import { useEffect, useState } from "react";
import type { ContentIndex } from "./content-index";
import { loadContentIndex } from "./search";

/** Loads the index once it is needed. Undefined while it loads, and null if that has failed. */
export function useContentIndex(isNeeded = true): ContentIndex | null | undefined {
  const [index, setIndex] = useState<ContentIndex | null>();
  useEffect(() => {
    if (isNeeded) loadContentIndex().then(setIndex, () => setIndex(null));
  }, [isNeeded]);
  return index;
}
