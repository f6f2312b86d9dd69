/** Password files in `htpasswd` format: lines of `NAME:HASH`. */
import { md5Bytes, sha1 } from "../encoding/digests";
import { memoize } from "../data/memoize";
import { decodeBase64, encodeBytes, utf8 } from "../encoding/base64";

export const SALT_LETTERS = "./0123456789ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz";
const MAGIC = "$apr1$";
/** The digest byte indexes for each group of four output characters. */
const GROUPS = [[0, 6, 12], [1, 7, 13], [2, 8, 14], [3, 9, 15], [4, 10, 5], [11]];

/** Apache's MD5-based password hash. */
export function apr1(password: string, salt: string): string {
  const [word, grain] = [utf8(password.slice(0, 255)), utf8(salt)];
  const other = md5Bytes([...word, ...grain, ...word]);
  const first = [...word, ...utf8(MAGIC), ...grain, ...word.map((_, i) => other[i % 16] ?? 0)];
  for (let bits = word.length; bits > 0; bits >>= 1) first.push(bits & 1 ? 0 : (word[0] ?? 0));
  let sum = md5Bytes(first);
  for (let i = 0; i < 1000; i++)
    sum = md5Bytes([i & 1 ? word : sum, i % 3 ? grain : [], i % 7 ? word : [], i & 1 ? sum : word].flat());
  const letters = GROUPS.flatMap((group) => {
    const number = group.reduce((all, at) => (all << 8) | (sum[at] ?? 0), 0);
    return Array.from({ length: group.length + 1 }, (_, i) => SALT_LETTERS[(number >> (6 * i)) & 63]);
  });
  return `${MAGIC}${salt}$${letters.join("")}`;
}

export const bySha = (password: string): string =>
  `{SHA}${encodeBytes((sha1(utf8(password)).match(/../g) ?? []).map((pair) => Number.parseInt(pair, 16)))}`;

/** Memoized by `SALT$PASSWORD`, because the hash is deliberately slow and clients resend their credentials. */
const knownApr1 = memoize(256, (both: string): string => {
  const at = both.indexOf("$");
  return apr1(both.slice(at + 1), both.slice(0, at));
});

/** Checks a Basic `Authorization` header against htpasswd lines. */
export function isLetIn(lines: string, authorization = ""): boolean {
  const credentials = decodeBase64(/^Basic (.+)$/i.exec(authorization)?.[1] ?? "") ?? "";
  const [, user, password = ""] = /^([^:]+):(.*)$/s.exec(credentials) ?? [];
  const hash = lines
    .split("\n")
    .map((line) => line.trim().split(":"))
    .find(([name]) => name === user)?.[1];
  if (hash === undefined) return false;
  if (hash.startsWith(MAGIC)) return knownApr1(`${hash.split("$")[2] ?? ""}$${password}`) === hash;
  return [bySha(password), `{PLAIN}${password}`].includes(hash);
}
