/** Checks a deck before it leaves the browser as a file. */
import { MAX_FILE_BYTES } from "../../../../shared/contracts/file-limit";
import { deckMessages } from "../../../i18n/deck";
import { download } from "../../core/components/download";
import { findSensitiveContent, type SensitiveContent } from "../../core/persistence/sensitive-content";
import { toast } from "../../core/settings/ui-store";
import { writeDeck } from "./deck-file";
import type { DeckMoment } from "./edits";

interface Scan {
  readonly session: string;
  readonly found: readonly SensitiveContent[];
}

/** The last deck's results by moment id, so that typing a title scans no session. */
let scans: ReadonlyMap<string, Scan> = new Map();

export function sensitiveContentOf(moments: readonly DeckMoment[]): readonly SensitiveContent[] {
  scans = new Map(
    moments.map(({ id, session }) => {
      const known = scans.get(id);
      return [
        id,
        { session, found: known?.session === session ? known.found : findSensitiveContent(session) },
      ];
    }),
  );
  return [...new Set([...scans.values()].flatMap(({ found }) => found))];
}

/** Also saves a file that is too large to open, since it may be the only copy. */
export function downloadDeck(moments: readonly DeckMoment[]): void {
  const file = new Blob([writeDeck(moments)], { type: "application/json" });
  download("kubarium-deck.json", file);
  const { tooLarge, tooLargeHint } = deckMessages();
  if (file.size > MAX_FILE_BYTES) toast("bad", tooLarge, tooLargeHint(MAX_FILE_BYTES / 1024 / 1024));
}
