/** MD5 (RFC 1321), for checksums and for passwords as Apache keeps them. */

const TURNS = [7, 12, 17, 22, 5, 9, 14, 20, 4, 11, 16, 23, 6, 10, 15, 21];
/** The sines of 1 to 64, written out: engines differ in the last digits of `Math.sin`. */
const SINES = (
  "d76aa478 e8c7b756 242070db c1bdceee f57c0faf 4787c62a a8304613 fd469501 " +
  "698098d8 8b44f7af ffff5bb1 895cd7be 6b901122 fd987193 a679438e 49b40821 " +
  "f61e2562 c040b340 265e5a51 e9b6c7aa d62f105d 02441453 d8a1e681 e7d3fbc8 " +
  "21e1cde6 c33707d6 f4d50d87 455a14ed a9e3e905 fcefa3f8 676f02d9 8d2a4c8a " +
  "fffa3942 8771f681 6d9d6122 fde5380c a4beea44 4bdecfa9 f6bb4b60 bebfbc70 " +
  "289b7ec6 eaa127fa d4ef3085 04881d05 d9d4d039 e6db99e5 1fa27cf8 c4ac5665 " +
  "f4292244 432aff97 ab9423a7 fc93a039 655b59c3 8f0ccc92 ffeff47d 85845dd1 " +
  "6fa87e4f fe2ce6e0 a3014314 4e0811a1 f7537e82 bd3af235 2ad7d2bb eb86d391"
)
  .split(" ")
  .map((word) => Number.parseInt(word, 16));

/** 16 bytes. */
export function md5Bytes(bytes: readonly number[] | Uint8Array): number[] {
  const length = Math.ceil((bytes.length + 9) / 64) * 64;
  const padded = new DataView(Uint8Array.from({ length }, (_, i) => bytes[i] ?? 0).buffer);
  padded.setUint8(bytes.length, 0x80);
  padded.setUint32(length - 8, bytes.length << 3, true);
  let state = [0x67452301, 0xefcdab89, 0x98badcfe, 0x10325476];
  for (let at = 0; at < length; at += 64) {
    let [a = 0, b = 0, c = 0, d = 0] = state;
    for (const [i, sine] of SINES.entries()) {
      const part = i >> 4;
      const mixed = [(b & c) | (~b & d), (d & b) | (~d & c), b ^ c ^ d, c ^ (b | ~d)][part] ?? 0;
      const word = ([i, 5 * i + 1, 3 * i + 5, 7 * i][part] ?? 0) % 16;
      const sum = (a + mixed + sine + padded.getInt32(at + word * 4, true)) | 0;
      const by = TURNS[part * 4 + (i % 4)] ?? 0;
      [a, d, c, b] = [d, c, b, (b + ((sum << by) | (sum >>> (32 - by)))) | 0];
    }
    const made = [a, b, c, d];
    state = state.map((word, i) => (word + (made[i] ?? 0)) | 0);
  }
  return state.flatMap((word) => [0, 8, 16, 24].map((by) => (word >>> by) & 255));
}

/** 32 hexadecimal digits. */
export const md5 = (bytes: readonly number[] | Uint8Array): string =>
  md5Bytes(bytes)
    .map((byte) => byte.toString(16).padStart(2, "0"))
    .join("");
