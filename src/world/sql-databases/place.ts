/** A statement's execution context and result. */
import type { ExpressionContext } from "./expression";
import type { Reader } from "./reader";
import type { Table, Tables } from "./tables";
import { SqlError } from "./errors";

/** A statement's result, as sent to the client. */
export interface Reply {
  readonly error?: string;
  /** Whether the login was rejected. */
  readonly refused?: boolean;
  /** The error's offset in the statement. */
  readonly at?: number | undefined;
  readonly columns?: readonly string[];
  readonly rows?: readonly (readonly (string | null)[])[];
  /** Which columns are numeric and therefore right-aligned. */
  readonly right?: readonly boolean[];
  /** Which columns allow NULL. */
  readonly nullable?: readonly boolean[];
  /** Text printed above and below the table. */
  readonly title?: string;
  readonly footer?: string;
  /** PostgreSQL's command tag. */
  readonly tag?: string;
  /** The number of affected rows, and MySQL's additional info line. */
  readonly changed?: number;
  readonly more?: string;
  /** The session's new current database. */
  readonly database?: string;
}

/** A statement's execution context. */
export interface Place extends ExpressionContext {
  readonly tables: Tables;
  readonly reader: Reader;
}

/** Parses a table name and resolves its database. */
export function tableName({ reader, database }: Place): { readonly database: string; readonly name: string } {
  const name = reader.name();
  if (reader.isMysql) {
    const found = reader.takes(".") ? { database: name, name: reader.name() } : { database, name };
    if (found.database === "") throw new SqlError("none selected");
    return found;
  }
  return { database, name: reader.takes(".") ? reader.name() : name };
}

interface Opened {
  readonly table: Table;
  readonly name: string;
  readonly save: () => void;
}

export function open(place: Place): Opened {
  const { at } = place.reader.next;
  const { database, name } = tableName(place);
  const table = place.tables.read(database, name);
  if (table === undefined) throw new SqlError("no table", [name, database], at);
  return { table, name, save: () => place.tables.write(database, name, table) };
}
