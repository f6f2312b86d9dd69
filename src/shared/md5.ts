/** MD5 (RFC 1321), for who compares files by it. */

const TURNS = [7, 12, 17, 22, 5, 9, 14, 20, 4, 11, 16, 23, 6, 10, 15, 21];

/** The first 32 bits of |sin n|. By its series: engines differ in their own sines. */
function sineBits(n: number): number {
  const x = n % Math.PI;
  let [sum, term] = [0, x];
  for (let k = 1; k < 40; k += 2) {
    sum += term;
    term *= (-x * x) / ((k + 1) * (k + 2));
  }
  return Math.floor(sum * 0x1_00_00_00_00);
}

/** 32 hexadecimal digits. */
export function md5(bytes: readonly number[] | Uint8Array): string {
  const sines = Array.from({ length: 64 }, (_, i) => sineBits(i + 1));
  const all = new Uint8Array(Math.ceil((bytes.length + 9) / 64) * 64);
  all.set(bytes);
  all[bytes.length] = 0x80;
  const words = new DataView(all.buffer);
  words.setUint32(all.length - 8, bytes.length << 3, true);
  let state = [0x67452301, 0xefcdab89, 0x98badcfe, 0x10325476];
  for (let at = 0; at < all.length; at += 64) {
    let [a = 0, b = 0, c = 0, d = 0] = state;
    for (const [i, sine] of sines.entries()) {
      const round = i >> 4;
      const mixed = [(b & c) | (~b & d), (d & b) | (~d & c), b ^ c ^ d, c ^ (b | ~d)][round] ?? 0;
      const word = ([i, 5 * i + 1, 3 * i + 5, 7 * i][round] ?? 0) % 16;
      const sum = (a + mixed + sine + words.getInt32(at + word * 4, true)) | 0;
      const by = TURNS[round * 4 + (i % 4)] ?? 0;
      [a, d, c, b] = [d, c, b, (b + ((sum << by) | (sum >>> (32 - by)))) | 0];
    }
    state = [a, b, c, d].map((word, i) => (word + (state[i] ?? 0)) | 0);
  }
  const digits = (word: number): string =>
    [0, 8, 16, 24].map((shift) => ((word >>> shift) & 255).toString(16).padStart(2, "0")).join("");
  return state.map(digits).join("");
}
