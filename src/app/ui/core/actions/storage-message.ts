/** Shows one message for a fault of the storage: a panel's notice if there is one, or else a toast. */
import { useEffect } from "react";
import { persistenceMessages } from "../../../i18n/persistence";
import type { StorageFault } from "../settings/storage-fault";
import { dismiss, toast } from "../settings/ui-store";

const notices = new Set<{ readonly fault: StorageFault }>();
const toastIds = new Map<StorageFault, number>();

export function toastStorageFault(fault: StorageFault): void {
  if ([...notices].some((notice) => notice.fault === fault)) return;
  const { cause, advice } = persistenceMessages().storage[fault];
  toastIds.set(fault, toast("info", cause, advice));
}

/** The text of a panel's notice, which takes the place of the toast. */
export function useStorageMessage(fault: StorageFault | undefined): string | undefined {
  useEffect(() => {
    if (!fault) return undefined;
    const notice = { fault };
    notices.add(notice);
    const id = toastIds.get(fault);
    if (id !== undefined) dismiss(id);
    return () => void notices.delete(notice);
  }, [fault]);
  const words = fault && persistenceMessages().storage[fault];
  return words && `${words.cause}. ${words.advice}`;
}
