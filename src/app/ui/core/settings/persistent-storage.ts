let isRequested = false;

/** Prevents eviction under disk pressure. Some browsers prompt, so call it only for work that a user means to keep. */
export async function requestPersistence(): Promise<void> {
  if (isRequested) return;
  isRequested = true;
  try {
    await navigator.storage.persist();
  } catch {
    // Unavailable in insecure contexts.
  }
}
