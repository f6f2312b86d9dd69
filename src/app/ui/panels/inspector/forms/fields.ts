/** A form is a table of fields. Each reads its value from an object, and writes it back. */
import { isRecord, listIn } from "../../../../../shared/data/record";
import type { FormMessages } from "../../../../i18n/en/forms";
import { getAt, setAt, textAt } from "./object-path";
import { inputErrorOf, scalarOf, type Constraints, type InputError } from "./validation";

export type Rows = readonly (readonly string[])[];
export type Value = string | Rows;
/** The values of the fields that the user has touched, by field id. */
export type Values = Readonly<Partial<Record<FieldId | "yaml", Value>>>;

export type FieldId = keyof FormMessages["fields"];

export interface Column extends Constraints {
  readonly id: keyof FormMessages["columns"];
  /** The path within a list's item. */
  readonly path?: string;
  readonly isMultiline?: boolean;
  readonly options?: readonly string[];
}

export type Control =
  | { readonly type: "text" | "count" | "image" | "cpu" | "memory" }
  | { readonly type: "select"; readonly options: readonly string[] }
  | {
      readonly type: "rows";
      readonly columns: readonly Column[];
      readonly newRow: readonly string[];
      readonly max?: number;
      /** Tests a row's first cell. Matching rows are collapsed. */
      readonly isBuiltIn?: (key: string) => boolean;
    };

export interface FormField {
  readonly id: FieldId;
  readonly control: Control;
  /** The collapsible section that contains the field; undefined for the most used fields. */
  readonly group?: keyof FormMessages["groups"];
  /** The paths under which the API server reports this field's errors, in `Status.details.causes`. */
  readonly errorPaths: readonly string[];
  /** A field that cannot be set together with this one. Entering a value here discards that field's input. */
  readonly excludes?: FieldId;
  /** Checks the user's input before it is written to the object. */
  readonly validate?: (value: Value, object: unknown) => InputError | undefined;
  /** @returns undefined if the control cannot represent the value */
  readonly read: (object: unknown) => Value | undefined;
  readonly write: (object: unknown, value: Value) => unknown;
}

export const textOf = (value: Value | undefined): string => (typeof value === "string" ? value : "");
export const rowsOf = (value: Value | undefined): Rows => (typeof value === "object" ? value : []);

export function scalarField(
  id: FieldId,
  path: string,
  control: Control = { type: "text" },
  constraints: Constraints = {},
): FormField {
  return {
    id,
    control,
    errorPaths: [path],
    validate: (value) => inputErrorOf(textOf(value), constraints),
    read: (object) => textAt(object, path),
    write: (object, value) => setAt(object, path, scalarOf(textOf(value).trim(), constraints.format)),
  };
}

/** Omits new rows that are still empty. The row of an existing list item is never empty, since it holds an index. */
const filledRows = (value: Value): Rows => rowsOf(value).filter((row) => row.some(Boolean));

/** A map of strings, such as labels. */
export function pairsField(
  id: FieldId,
  path: string,
  isMultiline = false,
  isBuiltIn?: (key: string) => boolean,
): FormField {
  return {
    id,
    control: {
      type: "rows",
      columns: [{ id: "key" }, { id: "value", isMultiline }],
      newRow: ["", ""],
      ...(isBuiltIn && { isBuiltIn }),
    },
    errorPaths: [path],
    read(object) {
      const map = getAt(object, path);
      return Object.entries(isRecord(map) ? map : {}).map(([key, value]) => [key, String(value)]);
    },
    write(object, value) {
      const pairs = filledRows(value).map(([key = "", text = ""]) => [key.trim(), text] as const);
      return setAt(object, path, pairs.length === 0 ? undefined : Object.fromEntries(pairs));
    },
  };
}

interface ListOptions {
  readonly columns: readonly Column[];
  readonly newRow: readonly string[];
  /** The field holds a single item instead of a list. */
  readonly isSingle?: boolean;
  readonly supports?: (item: unknown) => boolean;
  /** Completes an item that the user has added or changed. */
  readonly complete?: (item: unknown, before: unknown) => unknown;
}

interface RowEdit {
  readonly before: unknown;
  readonly cells: readonly { readonly column: Column; readonly at: string; readonly text: string }[];
}

/** A list of objects. A row's extra last cell holds its item's index, so that members without a column are kept. */
export function listField(id: FieldId, path: string, options: ListOptions): FormField {
  const { columns, newRow, isSingle = false, supports = () => true, complete = (item) => item } = options;
  const itemsOf = (object: unknown): readonly unknown[] => {
    const member = getAt(object, path);
    return isSingle && member !== undefined ? [member] : listIn(member);
  };
  /** Each row's item before the edit, and its empty or changed cells. */
  const editsOf = (object: unknown, value: Value): readonly RowEdit[] =>
    filledRows(value).map((row) => {
      const before = itemsOf(object)[Number(row[columns.length])] ?? {};
      const cells = columns.map((column, i) => ({
        column,
        at: column.path ?? column.id,
        text: row[i] ?? "",
      }));
      return { before, cells: cells.filter(({ at, text }) => text === "" || text !== textAt(before, at)) };
    });
  const itemOf = ({ before, cells }: RowEdit): unknown => {
    const after = cells.reduce(
      (item, { column, at, text }) =>
        text === textAt(item, at) ? item : setAt(item, at, scalarOf(text, column.format)),
      before,
    );
    return after === before ? before : complete(after, before);
  };
  return {
    id,
    control: { type: "rows", columns, newRow, ...(isSingle && { max: 1 }) },
    errorPaths: [path],
    read: (object) =>
      itemsOf(object).every(supports)
        ? itemsOf(object).map((item, i) => [
            ...columns.map((column) => textAt(item, column.path ?? column.id)),
            String(i),
          ])
        : undefined,
    validate: (value, object) =>
      editsOf(object, value)
        .flatMap(({ cells }) => cells.map(({ column, text }) => inputErrorOf(text, column)))
        .find(Boolean),
    write(object, value) {
      const items = editsOf(object, value).map(itemOf);
      return setAt(object, path, isSingle || items.length === 0 ? items[0] : items);
    },
  };
}

/** Makes a field read-only for objects that do not have the shape it expects. */
export const onlyIf = (isSupported: (object: unknown) => boolean, field: FormField): FormField => ({
  ...field,
  read: (object) => (isSupported(object) ? field.read(object) : undefined),
});

export const inGroup = (
  group: NonNullable<FormField["group"]>,
  ...fields: readonly FormField[]
): readonly FormField[] => fields.map((field) => ({ ...field, group }));

/** Writes the touched fields, in the table's order. */
export const applyValues = (object: unknown, fields: readonly FormField[], values: Values): unknown =>
  fields.reduce(
    (result, { id, write }) => (values[id] === undefined ? result : write(result, values[id])),
    object,
  );
