/** The data of kept slides that is stored beside a deck's text, and never in it. */
import { sha256 } from "@noble/hashes/sha2.js";
import { bytesToHex, utf8ToBytes } from "@noble/hashes/utils.js";
import type { ImageTable } from "../../../../shared/contracts/images";
import { DECK_LIMITS } from "../../../../shared/contracts/slides";

export interface Attachment {
  /** A data URL, or "" if there is no picture. */
  readonly thumbnail: string;
  /** The user kept this session, so its controller runs without a prompt. */
  readonly isOwn: boolean;
}

export interface DeckContent {
  /** The Markdown file. */
  readonly text: string;
  /** By `attachmentKey`. */
  readonly attachments: Readonly<Record<string, Attachment>>;
  readonly images?: ImageTable | undefined;
}

/** Each keystroke parses the deck again, and a session can have megabytes. */
const keys = new Map<string, string>();

/** A cryptographic hash, so that no other session can claim this one's consent. */
export function attachmentKey(sessionLine: string): string {
  if (keys.size > 4 * DECK_LIMITS.slides) keys.clear();
  const key = keys.get(sessionLine) ?? bytesToHex(sha256(utf8ToBytes(sessionLine)));
  keys.set(sessionLine, key);
  return key;
}
