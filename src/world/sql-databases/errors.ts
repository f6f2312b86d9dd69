/** SQL error messages, in pairs: MySQL (with codes) and PostgreSQL. */
type ErrorFormatter = (one: string, two: string, three: string) => string;

const ERROR_MESSAGES = {
  syntax: [
    (_, rest) =>
      "1064 (42000): You have an error in your SQL syntax; check the manual that corresponds to your " +
      `MySQL server version for the right syntax to use near '${rest}' at line 1`,
    (near) => (near === "" ? "syntax error at end of input" : `syntax error at or near "${near}"`),
  ],
  unsupported: [
    (what) => `1235 (42000): This version of MySQL doesn't yet support '${what}'`,
    (what) => `${what} is not supported`,
  ],
  "too deep": [() => "1436 (HY000): Thread stack overrun", () => "stack depth limit exceeded"],
  "no database": [
    (name) => `1049 (42000): Unknown database '${name}'`,
    (name) => `database "${name}" does not exist`,
  ],
  "none selected": [() => "1046 (3D000): No database selected", () => "no database selected"],
  "database exists": [
    (name) => `1007 (HY000): Can't create database '${name}'; database exists`,
    (name) => `database "${name}" already exists`,
  ],
  "database in use": [
    (name) => `1044 (42000): Access denied to database '${name}'`,
    () => "cannot drop the currently open database",
  ],
  "no table": [
    (name, database) => `1146 (42S02): Table '${database}.${name}' doesn't exist`,
    (name) => `relation "${name}" does not exist`,
  ],
  "no table to drop": [
    (name, database) => `1051 (42S02): Unknown table '${database}.${name}'`,
    (name) => `table "${name}" does not exist`,
  ],
  "table exists": [
    (name) => `1050 (42S01): Table '${name}' already exists`,
    (name) => `relation "${name}" already exists`,
  ],
  "no column": [
    (name) => `1054 (42S22): Unknown column '${name}' in 'field list'`,
    (name) => `column "${name}" does not exist`,
  ],
  "no function": [
    (name, database) => `1305 (42000): FUNCTION ${database}.${name} does not exist`,
    (name) => `function ${name}() does not exist`,
  ],
  "wrong count": [
    (_, row) => `1136 (21S01): Column count doesn't match value count at row ${row}`,
    (more) => `INSERT has more ${more} than ${more === "expressions" ? "target columns" : "expressions"}`,
  ],
  "no value": [
    (name) => `1364 (HY000): Field '${name}' doesn't have a default value`,
    (name, table) => `null value in column "${name}" of relation "${table}" violates not-null constraint`,
  ],
  null: [
    (name) => `1048 (23000): Column '${name}' cannot be null`,
    (name, table) => `null value in column "${name}" of relation "${table}" violates not-null constraint`,
  ],
  "no number": [
    (value, name) => `1366 (HY000): Incorrect integer value: '${value}' for column '${name}' at row 1`,
    (value, _, type) => `invalid input syntax for type ${type}: "${value}"`,
  ],
  "too long": [
    (name) => `1406 (22001): Data too long for column '${name}' at row 1`,
    (_, type) => `value too long for type ${type}`,
  ],
  duplicate: [
    (value, key) => `1062 (23000): Duplicate entry '${value}' for key '${key}'`,
    (_, key) => `duplicate key value violates unique constraint "${key}"`,
  ],
  disk: [
    (why) => `1030 (HY000): Got error '${why}' from storage engine`,
    (why) => `could not write to file: ${why}`,
  ],
} satisfies Readonly<Record<string, readonly [mysql: ErrorFormatter, postgres: ErrorFormatter]>>;

/** Thrown when a statement fails. */
export class SqlError extends Error {
  /** The error's offset in the statement. */
  readonly at: number | undefined;
  readonly #words: readonly [ErrorFormatter, ErrorFormatter];
  readonly #names: readonly string[];

  constructor(kind: keyof typeof ERROR_MESSAGES, names: readonly string[] = [], at?: number) {
    super(kind);
    this.at = at;
    this.#words = ERROR_MESSAGES[kind];
    this.#names = names;
  }

  /** Formats the error for MySQL or PostgreSQL. */
  in(isMysql: boolean): string {
    const [one = "", two = "", three = ""] = this.#names;
    return this.#words[isMysql ? 0 : 1](one, two, three);
  }
}
