/** curl's cookie jar, in Netscape format. */

const HEAD = "# Netscape HTTP Cookie File\n\n";

const rowsOf = (jar: string): string[][] =>
  jar
    .split("\n")
    .map((line) => line.split("\t"))
    .filter((row) => row.length === 7);

/** Builds the `Cookie` header for a host. */
export const cookiesFor = (jar: string, host: string): string =>
  rowsOf(jar)
    .filter(([domain]) => domain === host)
    .map((row) => row.slice(5).join("="))
    .join("; ");

/** Applies a response's `Set-Cookie` header, if any, to the jar. */
export function withCookie(jar: string, host: string, header = ""): string {
  const [, name, value = ""] = /^([^=;]+)=([^;]*)/.exec(header) ?? [];
  const rows = rowsOf(jar).filter((row) => row[0] !== host || row[5] !== name);
  if (name !== undefined) rows.push([host, "FALSE", "/", "FALSE", "0", name, value]);
  return HEAD + rows.map((row) => `${row.join("\t")}\n`).join("");
}
