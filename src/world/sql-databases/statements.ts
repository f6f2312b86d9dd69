/** Executes SQL statements. */
import { own } from "../kit/shared";
import { create } from "./definitions";
import {
  expression,
  isTrue,
  order,
  type Expression,
  type Row,
  type Value,
  type ExpressionContext,
} from "./expression";
import { open, tableName, type Place, type Reply } from "./place";
import { Reader } from "./reader";
import { describe, meta, show } from "./show";
import { isNumeric, put, rowOf, type Table } from "./tables";
import { SqlError } from "./errors";

/** Verifies that all referenced columns exist. */
function check({ used }: ExpressionContext, table: Table | undefined, titles: readonly string[] = []): void {
  const names = new Set([...(table?.columns ?? []).map(({ name }) => name.toLowerCase()), ...titles]);
  for (const [name, at] of used) if (!names.has(name)) throw new SqlError("no column", [name], at);
}

const ALL: Expression = () => true;
const where = (place: Place): Expression =>
  place.reader.takes("where") ? expression(place.reader, place) : ALL;

const shown = (value: Value, isMysql: boolean): string | null => {
  if (typeof value === "boolean") return isMysql ? String(Number(value)) : value ? "t" : "f";
  return value === null ? null : String(value);
};

interface Item {
  readonly title: string;
  readonly run: Expression;
}

/** The header of a computed column. */
function titleOf(source: string, isMysql: boolean): string {
  const name = /^(?:\w+\.)?[`"]?([a-z_]\w*)[`"]?(\(.*\))?$/is.exec(source);
  if (isMysql)
    return name !== null && name[2] === undefined ? (name[1] ?? "") : source.replace(/^'(.*)'$/s, "$1");
  return name?.[1]?.toLowerCase() ?? "?column?";
}

function item(place: Place): Item | "*" {
  const { reader } = place;
  const { at } = reader.next;
  if (reader.takes("*")) return "*";
  const run = expression(reader, place);
  const source = reader.since(at);
  const isNamed = reader.takes("as") || (/word|name/.test(reader.next.kind) && !isClause(reader.next.text));
  return { run, title: isNamed ? reader.take().text : titleOf(source, reader.isMysql) };
}

const isClause = (word: string): boolean =>
  /^(?:from|where|order|limit|group|having|union|join|inner|left|right|cross|natural|for|into)$/i.test(word);

function select(place: Place): Reply {
  const { reader } = place;
  const given = reader.list(() => item(place));
  const table = reader.takes("from") ? open(place).table : undefined;
  if (
    table !== undefined &&
    (reader.takes("as") || (reader.next.kind === "word" && !isClause(reader.next.text)))
  )
    reader.name();
  const items = given.flatMap((one): readonly Item[] => {
    if (one !== "*") return [one];
    if (table === undefined) return reader.fail();
    return table.columns.map(({ name }) => ({
      title: name,
      run: (row) => row.get(name.toLowerCase()) ?? null,
    }));
  });
  const condition = where(place);
  check(place, table);
  const orders = reader.takes("order by")
    ? reader.list(() => {
        const run = expression(reader, place);
        const isDown = reader.takes("desc");
        if (!isDown) reader.takes("asc");
        return { run, sign: isDown ? -1 : 1 };
      })
    : [];
  check(
    place,
    table,
    items.map(({ title }) => title.toLowerCase()),
  );
  const [from, count] = limits(reader);
  reader.end();
  const all =
    table === undefined ? [new Map<string, Value>()] : table.rows.map((values) => rowOf(table, values));
  const found = all.filter((row) => isTrue(condition(row, all)));
  const whole = place.gathers ? [found[0] ?? new Map<string, Value>()] : found;
  const made = whole.map((row) => {
    const values = items.map(({ run }) => run(row, found));
    // `ORDER BY` can also use column aliases.
    const named: Row = new Map([
      ...items.map(({ title }, i) => [title.toLowerCase(), values[i] ?? null] as const),
      ...row,
    ]);
    return { values, by: orders.map(({ run }) => run(named, found)) };
  });
  made.sort((a, b) => {
    for (const [i, { sign }] of orders.entries()) {
      const difference = order(a.by[i] ?? null, b.by[i] ?? null, reader.isMysql) * sign;
      if (difference !== 0) return difference;
    }
    return 0;
  });
  const rows = made.slice(from, from + count).map(({ values }) => values);
  return {
    columns: items.map(({ title }) => title),
    rows: rows.map((values) => values.map((value) => shown(value, reader.isMysql))),
    nullable: items.map(({ title }) => table?.columns.find(({ name }) => name === title)?.nullable === true),
    right: items.map(({ title }, i) => {
      const column = table?.columns.find(({ name }) => name === title);
      return column === undefined ? rows.some((values) => typeof values[i] === "number") : isNumeric(column);
    }),
  };
}

/** Parses `LIMIT 5`, `LIMIT 5 OFFSET 10` or `LIMIT 10, 5` into an offset and a count. */
function limits(reader: Reader): readonly [from: number, count: number] {
  if (!reader.takes("limit")) return [0, Infinity];
  const number = (): number => (reader.next.kind === "number" ? Number(reader.take().text) : reader.fail());
  const first = number();
  if (reader.takes(",")) return [first, number()];
  return [reader.takes("offset") ? number() : 0, first];
}

function insert(place: Place): Reply {
  const { reader } = place;
  reader.needs("into");
  const { table, name, save } = open(place);
  const { columns } = table;
  const column = (): string => {
    place.used.set(reader.next.text.toLowerCase(), reader.next.at);
    return reader.name();
  };
  const named = reader.takes("(") ? reader.list(column) : undefined;
  if (named !== undefined) reader.needs(")");
  check(place, table);
  const names = (named ?? columns.map((column) => column.name)).map((one) => one.toLowerCase());
  if (!reader.takes("values")) reader.needs("value");
  const rows = reader.list(() => {
    reader.needs("(");
    const values = reader.list(() => (reader.takes("default") ? undefined : expression(reader, place)));
    reader.needs(")");
    return values;
  });
  reader.end();
  check(place, table);
  for (const [i, given] of rows.entries()) {
    const isMore = given.length > names.length;
    if (isMore || (given.length < names.length && (reader.isMysql || named !== undefined)))
      throw new SqlError("wrong count", [isMore ? "expressions" : "target columns", String(i + 1)]);
    const values = columns.map((column): Value => {
      const value = given[names.indexOf(column.name.toLowerCase())]?.(new Map(), []);
      if (column.counts && (value === undefined || (reader.isMysql && !isTrue(value)))) return table.next++;
      if (value !== undefined) {
        if (column.counts) table.next = Math.max(table.next, Number(value) + 1);
        return value;
      }
      if (column.usual !== undefined)
        return expression(new Reader(column.usual, reader.isMysql), place)(new Map(), []);
      if (!column.nullable) throw new SqlError("no value", [column.name, name]);
      return null;
    });
    put(name, table, values, reader.isMysql);
  }
  save();
  const more = rows.length > 1 ? `Records: ${rows.length}  Duplicates: 0  Warnings: 0` : "";
  return { changed: rows.length, tag: `INSERT 0 ${rows.length}`, more };
}

function update(place: Place): Reply {
  const { reader } = place;
  const { table, name, save } = open(place);
  reader.needs("set");
  const changes = reader.list(() => {
    const { at } = reader.next;
    const column = reader.name().toLowerCase();
    place.used.set(column, at);
    reader.needs("=");
    return [column, expression(reader, place)] as const;
  });
  const condition = where(place);
  reader.end();
  check(place, table);
  let [matched, changed] = [0, 0];
  for (const [i, values] of table.rows.entries()) {
    const row = rowOf(table, values);
    if (!isTrue(condition(row, []))) continue;
    matched++;
    const made = new Map([...row, ...changes.map(([column, run]) => [column, run(row, [])] as const)]);
    put(name, table, [...made.values()], reader.isMysql, i);
    if (JSON.stringify(table.rows[i]) !== JSON.stringify(values)) changed++;
  }
  save();
  const more = `Rows matched: ${matched}  Changed: ${changed}  Warnings: 0`;
  return { changed: reader.isMysql ? changed : matched, tag: `UPDATE ${matched}`, more };
}

function remove(place: Place): Reply {
  const { reader } = place;
  reader.needs("from");
  const { table, save } = open(place);
  const condition = where(place);
  reader.end();
  check(place, table);
  const before = table.rows.length;
  table.rows = table.rows.filter((values) => !isTrue(condition(rowOf(table, values), [])));
  save();
  const changed = before - table.rows.length;
  return { changed, tag: `DELETE ${changed}` };
}

function truncate(place: Place): Reply {
  place.reader.takes("table");
  const { table, save } = open(place);
  place.reader.end();
  table.rows = [];
  if (place.reader.isMysql) table.next = 1;
  save();
  return { changed: 0, tag: "TRUNCATE TABLE" };
}

function drop(place: Place): Reply {
  const { reader, tables } = place;
  const isDatabase = reader.takes("database") || reader.takes("schema");
  if (!isDatabase) reader.needs("table");
  const isCareful = reader.takes("if exists");
  if (isDatabase) {
    const name = reader.name();
    reader.end();
    if (!reader.isMysql && name === place.database) throw new SqlError("database in use", [name]);
    if (tables.has(name)) tables.drop(name);
    else if (!isCareful) throw new SqlError("no database", [name]);
    return { changed: 0, tag: "DROP DATABASE", ...(name === place.database && { database: "" }) };
  }
  const found = reader.list(() => tableName(place));
  reader.end();
  for (const { database, name } of found)
    if (tables.in(database).includes(name)) tables.drop(database, name);
    else if (!isCareful) throw new SqlError("no table to drop", [name, database]);
  return { changed: 0, tag: "DROP TABLE" };
}

function use({ reader, tables }: Place): Reply {
  const name = reader.name();
  reader.end();
  if (!tables.has(name)) throw new SqlError("no database", [name]);
  return { database: name };
}

const BOTH = { select, insert, update, delete: remove, truncate, drop, create } as const;
const MYSQL: Readonly<Record<string, (place: Place) => Reply>> = {
  ...BOTH,
  use,
  show,
  describe,
  desc: describe,
};
const POSTGRES: Readonly<Record<string, (place: Place) => Reply>> = { ...BOTH, "\\": meta };

/** Executes a statement, and throws if it fails. */
export function run(
  text: string,
  isMysql: boolean,
  given: Pick<Place, "tables" | "database" | "constants">,
): Reply {
  const reader = new Reader(text, isMysql);
  const act = own(isMysql ? MYSQL : POSTGRES, reader.next.text.toLowerCase());
  if (act === undefined) return reader.fail();
  reader.take();
  return act({ ...given, reader, used: new Map(), gathers: false });
}
