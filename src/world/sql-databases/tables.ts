/** Stores each database as a folder and each table as a file. */
import { isRecord, listIn, readJson } from "../kit/shared";
import { FileError, type Folders } from "../kit/shell";
import type { Row, Value } from "./expression";
import { SqlError } from "./errors";

export interface Column {
  readonly name: string;
  readonly type: string;
  readonly nullable: boolean;
  /** Whether the column auto-increments. */
  readonly counts: boolean;
  /** The default value, as SQL. */
  readonly usual?: string | undefined;
}

export interface Table {
  readonly columns: readonly Column[];
  /** Primary and unique keys. */
  readonly keys: readonly { readonly name: string; readonly columns: readonly string[] }[];
  rows: (readonly Value[])[];
  /** The next auto-increment value. */
  next: number;
}

/** Maximum characters per table, to limit the browser's memory usage. */
const MAX_SIZE = 2_000_000;

/** Encodes an identifier as a MySQL filename. */
const fileOf = (name: string): string =>
  name.replaceAll(/[^\w$-]/g, (c) => `@${c.charCodeAt(0).toString(16).padStart(4, "0")}`);
const nameOf = (file: string): string =>
  file.replaceAll(/@([\da-f]{4})/g, (_, code: string) => String.fromCharCode(parseInt(code, 16)));

const isTable = (value: unknown): value is Table =>
  isRecord(value) &&
  typeof value.next === "number" &&
  [value.columns, value.keys].every((list) => listIn(list).every(isRecord)) &&
  listIn(value.rows).every(Array.isArray);

const SUFFIX = ".table";

export class Tables {
  readonly #files: Folders;
  readonly #folder: string;

  constructor(files: Folders, folder: string) {
    this.#files = files;
    this.#folder = folder;
  }

  get databases(): readonly string[] {
    const names = this.#files.list(this.#folder) ?? [];
    return names.filter((name) => /^[\w$@-]+\/$/.test(name)).map((name) => nameOf(name.slice(0, -1)));
  }

  has(database: string): boolean {
    return database !== "" && this.#files.isFolder(this.#path(database));
  }

  make(database: string): void {
    this.#files.mkdir(this.#path(database));
    // Replication transfers only files, so an empty folder would be lost.
    this.#files.write(`${this.#path(database)}/.made`, "");
  }

  drop(database: string, table?: string): void {
    const path = this.#path(database, table);
    if (table === undefined) this.#files.rmdir(path);
    else this.#files.remove(path);
  }

  in(database: string): readonly string[] {
    const names = this.#files.list(this.#path(database)) ?? [];
    return names.filter((name) => name.endsWith(SUFFIX)).map((name) => nameOf(name.slice(0, -SUFFIX.length)));
  }

  read(database: string, name: string): Table | undefined {
    const table = readJson(this.#files.read(this.#path(database, name)) ?? "");
    return isTable(table) ? table : undefined;
  }

  write(database: string, name: string, table: Table): void {
    const text = JSON.stringify(table);
    if (text.length > MAX_SIZE) throw new FileError(name, "No space left on device");
    this.#files.write(this.#path(database, name), text);
  }

  #path(database: string, table?: string): string {
    const folder = `${this.#folder}/${fileOf(database)}`;
    return table === undefined ? folder : `${folder}/${fileOf(table)}${SUFFIX}`;
  }
}

export const rowOf = ({ columns }: Table, values: readonly Value[]): Row =>
  new Map(columns.map(({ name }, i) => [name.toLowerCase(), values[i] ?? null]));

const NUMBERS = /^(?:(?:tiny|small|medium|big)?int|integer|serial|decimal|numeric|float|double|real)/;
export const isNumeric = ({ type }: Column): boolean => NUMBERS.test(type);

/** Coerces a value to its column's type. */
function fitted(value: Value, column: Column, table: string): Value {
  const { name, type, nullable } = column;
  if (value === null && !nullable) throw new SqlError("null", [name, table]);
  if (value === null) return null;
  if (isNumeric(column)) {
    const number = value === "" ? NaN : Number(value);
    if (Number.isNaN(number)) throw new SqlError("no number", [String(value), name, type]);
    return /int|serial/.test(type) ? Math.round(number) : number;
  }
  if (type === "boolean") return /^(?:t|true|y|yes|on|1)$/i.test(String(value));
  const most = /^char.*\((\d+)\)|^varchar\((\d+)\)/.exec(type);
  if (most !== null && String(value).length > Number(most[1] ?? most[2]))
    throw new SqlError("too long", [name, type]);
  return String(value);
}

/** Replaces or appends a row, enforcing the table's constraints. */
export function put(
  name: string,
  table: Table,
  values: readonly Value[],
  isMysql: boolean,
  at?: number,
): void {
  const row = table.columns.map((column, i) => fitted(values[i] ?? null, column, name));
  const same = (one: Value): string => (isMysql ? String(one).toLowerCase() : String(one));
  for (const key of table.keys) {
    const places = key.columns.map((column) => table.columns.findIndex((one) => one.name === column));
    const isTaken = table.rows.some(
      (other, i) =>
        i !== at && places.every((p) => row[p] !== null && same(row[p] ?? null) === same(other[p] ?? null)),
    );
    if (!isTaken) continue;
    throw new SqlError("duplicate", [
      places.map((p) => row[p]).join("-"),
      isMysql ? `${name}.${key.name}` : key.name,
    ]);
  }
  table.rows[at ?? table.rows.length] = row;
}
