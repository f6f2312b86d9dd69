/** A statement's execution context and result. */
import type { ExpressionContext } from "./expression";
import type { Reader } from "./reader";
import type { Table, Tables } from "./tables";
import { SqlError } from "./errors";

/** What came of a statement, as it goes over the network. */
export interface Reply {
  readonly error?: string;
  /** The server let nobody in. */
  readonly refused?: boolean;
  /** Where in the statement the error is. */
  readonly at?: number | undefined;
  readonly columns?: readonly string[];
  readonly rows?: readonly (readonly (string | null)[])[];
  /** Columns of numbers. */
  readonly right?: readonly boolean[];
  /** Columns that may have nothing in them. */
  readonly nullable?: readonly boolean[];
  /** What stands above and below it. */
  readonly title?: string;
  readonly footer?: string;
  /** PostgreSQL's word for what was done. */
  readonly tag?: string;
  /** The number of affected rows, and MySQL's additional info line. */
  readonly changed?: number;
  readonly more?: string;
  /** The database that is used from now on. */
  readonly database?: string;
}

/** Where a statement is carried out. */
export interface Place extends ExpressionContext {
  readonly tables: Tables;
  readonly reader: Reader;
}

/** The name of a table, and the database that it is in. */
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
