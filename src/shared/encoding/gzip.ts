import { gzipSync } from "fflate";

/** Compresses deterministically: the header has no timestamp. */
export const gzip = (content: Uint8Array): Uint8Array => gzipSync(content, { mtime: 0 });
