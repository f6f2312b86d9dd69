/** Reads the addresses that a database server is configured to listen on. */
import { flagOf } from "../kit/flags";
import { LOCALHOST, type BindAddresses } from "../kit/kernel";
import type { Call } from "../kit/runtime";
import { settingsOf } from "./replication";
import { dataOf, type Product } from "./server";

/** The last value of a setting in a file of `name = value` lines. */
const lastValue = (text: string, name: string): string | undefined =>
  [...text.matchAll(new RegExp(`^[ \\t]*${name}[ \\t]*=([^#\\n]*)`, "gm"))].at(-1)?.[1];

function ofMysql({ words, files }: Call): string | undefined {
  const text = `${files.read("/etc/mysql/my.cnf") ?? ""}\n${settingsOf({ words: [], files })}`;
  return flagOf(words, "bind-address") ?? flagOf(words, "bind_address") ?? lastValue(text, "bind[-_]address");
}

function ofPostgres(call: Call): string | undefined {
  const { words, files } = call;
  const options = words.map((word) => word.replace(/^(?:--|-c)/, "")).join("\n");
  const path = lastValue(options, "config[-_]file") ?? `${dataOf(call, "postgres")}/postgresql.conf`;
  return flagOf(words, "h") ?? lastValue(`${files.read(path) ?? ""}\n${options}`, "listen[-_]addresses");
}

/** Always includes loopback, which local clients use here in place of the server's Unix socket. */
export function bindAddresses(call: Call, product: Product): BindAddresses {
  const list = product === "postgres" ? ofPostgres(call) : ofMysql(call);
  return list === undefined ? [] : [LOCALHOST, ...(list.match(/[^\s,'"]+/g) ?? [])];
}
