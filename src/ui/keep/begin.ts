/** What begins once the first cluster is on the stage: the link that the page was opened with, and keeping. */
import { keepWords } from "../i18n/keeping";
import { hasSession, setAddress } from "../store/address";
import { takeTwin } from "../store/bridge";
import { openSession } from "../store/session";
import { hasLesson, toast, useUi } from "../store/ui-store";
import { takeDrops } from "./files";
import { openWithConsent } from "./inside";
import { startKeeping } from "./keeper";
import { openLink } from "./share";

/** Opens the session in the address, if there is one; the address is then free for the next. */
async function openAddress(): Promise<boolean> {
  const { hash } = location;
  if (hasLesson(hash)) useUi.setState({ learning: true });
  try {
    const twin = await takeTwin();
    if (twin !== undefined) {
      await openSession(twin);
      return true;
    }
  } catch (error) {
    toast("bad", keepWords().badLink, error instanceof Error ? error.message : String(error));
  }
  if (!hasSession(hash)) return false;
  try {
    await openLink(hash, openWithConsent);
    return true;
  } catch (error) {
    toast("bad", keepWords().badLink, error instanceof Error ? error.message : String(error));
    return false;
  } finally {
    // From here on a reload means the session as it has become.
    setAddress(location.pathname + location.search);
  }
}

let first: Promise<boolean> | undefined;

/** The address that the page was opened with. @returns whether its session stands on the stage now */
export const openFirstAddress = (): Promise<boolean> => (first ??= openAddress());

export async function beginKeeping(): Promise<void> {
  takeDrops();
  window.addEventListener("hashchange", () => void openAddress());
  const opened = await openFirstAddress();
  await startKeeping(!opened);
}
