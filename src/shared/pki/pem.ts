import { encodeBytes } from "../encoding/base64";
import type { Bytes } from "./der";

/** Encodes bytes as a PEM block. */
export function pemText(label: string, bytes: Bytes): string {
  const lines = encodeBytes(bytes).replace(/.{64}(?=.)/g, "$&\n");
  return `-----BEGIN ${label}-----\n${lines}\n-----END ${label}-----\n`;
}
