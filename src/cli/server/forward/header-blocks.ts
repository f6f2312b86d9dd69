/**
 * SPDY/3.1 header blocks: one zlib stream per connection, with a preset dictionary
 * (https://www.chromium.org/spdy/spdy-protocol/spdy-protocol-draft3-1/, 2.6.10).
 */
import { constants, deflateRawSync, deflateSync, inflateRawSync } from "node:zlib";

/** The length-prefixed dictionary entries. */
const WORDS =
  "options head post put delete trace accept accept-charset accept-encoding accept-language accept-ranges age allow " +
  "authorization cache-control connection content-base content-encoding content-language content-length " +
  "content-location content-md5 content-range content-type date etag expect expires from host if-match " +
  "if-modified-since if-none-match if-range if-unmodified-since last-modified location max-forwards pragma " +
  "proxy-authenticate proxy-authorization range referer retry-after server te trailer transfer-encoding upgrade " +
  "user-agent vary via warning www-authenticate method get status 200_OK version HTTP/1.1 url public set-cookie " +
  "keep-alive origin";
const REST =
  "100101201202205206300302303304305306307402405406407408409410411412413414415416417502504505" +
  "203 Non-Authoritative Information204 No Content301 Moved Permanently400 Bad Request401 Unauthorized" +
  "403 Forbidden404 Not Found500 Internal Server Error501 Not Implemented503 Service Unavailable" +
  "Jan Feb Mar Apr May Jun Jul Aug Sept Oct Nov Dec 00:00:00 Mon, Tue, Wed, Thu, Fri, Sat, Sun, GMT" +
  "chunked,text/html,image/png,image/jpg,image/gif,application/xml,application/xhtml+xml,text/plain,text/javascript," +
  "publicprivatemax-age=gzip,deflate,sdchcharset=utf-8charset=iso-8859-1,utf-,*,enq=0.";
const DICTIONARY = Buffer.concat([
  ...WORDS.split(" ").map((w) => withLength(w.replace("_", " "))),
  Buffer.from(REST),
]);

/** The deflate window size. */
const WINDOW = 32 * 1024;
/** Length of a zlib header with a dictionary id. */
const ZLIB_HEADER = 6;
/** Maximum header block size. Kubernetes clients send three short headers. */
const MAX_BLOCK = 16 * 1024;

function withLength(text: string): Buffer {
  const bytes = Buffer.from(text, "latin1");
  const length = Buffer.alloc(4);
  length.writeUInt32BE(bytes.length);
  return Buffer.concat([length, bytes]);
}

/** Reads a connection's header blocks in order. */
export class HeaderReader {
  #before: Buffer = DICTIONARY;
  #begun = false;

  /**
   * Returns the headers with lowercase names.
   * @throws if the block is invalid
   */
  read(block: Buffer): ReadonlyMap<string, string> {
    const raw = this.#begun ? block : block.subarray(ZLIB_HEADER);
    this.#begun = true;
    const text = inflateRawSync(raw, {
      dictionary: this.#before,
      finishFlush: constants.Z_SYNC_FLUSH,
      maxOutputLength: MAX_BLOCK,
    });
    this.#before = Buffer.concat([this.#before, text]).subarray(-WINDOW);
    let at = 0;
    const number = (): number => text.readUInt32BE((at += 4) - 4);
    const word = (): string => {
      const length = number();
      return text.toString("latin1", at, (at += length));
    };
    const headers = new Map<string, string>();
    for (let left = number(); left > 0 && at < text.length; left--) headers.set(word().toLowerCase(), word());
    return headers;
  }
}

/** Writes empty header blocks, which is all that replies need here. */
export class HeaderWriter {
  #begun = false;

  empty(): Buffer {
    const none = Buffer.alloc(4);
    const options = { finishFlush: constants.Z_SYNC_FLUSH } as const;
    if (this.#begun) return deflateRawSync(none, options);
    this.#begun = true;
    return deflateSync(none, { ...options, dictionary: DICTIONARY });
  }
}
