/** A form is a table of fields. Each reads its value from an object, and writes it back. */
import { isRecord, listIn } from "../../../../shared/data/record";
import type { FormMessages } from "../../../i18n/en/forms";
import { getAt, setAt, textAt } from "./object-path";

export type Rows = readonly (readonly string[])[];
export type Value = string | Rows;
/** The values of the fields that the user has touched, by field id. */
export type Values = Readonly<Partial<Record<FieldId | "yaml", Value>>>;

export type FieldId = keyof FormMessages["fields"];

export interface Column {
  readonly id: keyof FormMessages["columns"];
  /** The path within a list's item. */
  readonly path?: string;
  /** Digits are sent as a number. */
  readonly isNumeric?: boolean;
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
    };

export interface FormField {
  readonly id: FieldId;
  readonly control: Control;
  /** The collapsible section that contains the field; undefined for the most used fields. */
  readonly group?: keyof FormMessages["groups"];
  /** Matches the API server's messages about this field, which name it by its path. */
  readonly errors: RegExp;
  /** @returns undefined if the control cannot represent the value */
  readonly read: (object: unknown) => Value | undefined;
  readonly write: (object: unknown, value: Value) => unknown;
}

export const textOf = (value: Value | undefined): string => (typeof value === "string" ? value : "");
export const rowsOf = (value: Value | undefined): Rows => (typeof value === "object" ? value : []);

export const errorsAt = (path: string, suffix = "\\b"): RegExp =>
  new RegExp(path.replaceAll(/[.[\]]/g, "\\$&") + suffix);

/** Parses integers in numeric fields. Other text is sent unchanged, for the API server to validate. */
function scalarOf(text: string, isNumeric = false): string | number | undefined {
  if (text === "") return undefined;
  return isNumeric && /^-?\d{1,15}$/.test(text) ? Number(text) : text;
}

export function scalarField(
  id: FieldId,
  path: string,
  control: Control = { type: "text" },
  isNumeric = control.type === "count",
): FormField {
  return {
    id,
    control,
    errors: errorsAt(path),
    read: (object) => textAt(object, path),
    write: (object, value) => setAt(object, path, scalarOf(textOf(value).trim(), isNumeric)),
  };
}

const filledRows = (value: Value, width: number): Rows =>
  rowsOf(value).filter((row) => row.slice(0, width).some(Boolean));

/** A map of strings, such as labels. */
export function pairsField(id: FieldId, path: string, isMultiline = false): FormField {
  return {
    id,
    control: { type: "rows", columns: [{ id: "key" }, { id: "value", isMultiline }], newRow: ["", ""] },
    errors: errorsAt(path),
    read(object) {
      const map = getAt(object, path);
      return Object.entries(isRecord(map) ? map : {}).map(([key, value]) => [key, String(value)]);
    },
    write(object, value) {
      const pairs = filledRows(value, 2).map(([key = "", text = ""]) => [key.trim(), text] as const);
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
  readonly complete?: (item: unknown) => unknown;
}

/** A list of objects. A row's extra last cell holds its item's index, so that members without a column are kept. */
export function listField(id: FieldId, path: string, options: ListOptions): FormField {
  const { columns, newRow, isSingle = false, supports = () => true, complete = (item) => item } = options;
  const itemsOf = (object: unknown): readonly unknown[] => {
    const member = getAt(object, path);
    return isSingle && member !== undefined ? [member] : listIn(member);
  };
  const itemOf = (row: readonly string[], before: unknown): unknown => {
    const after = columns.reduce((item, { id: name, path: at = name, isNumeric }, i) => {
      const cell = row[i] ?? "";
      return cell === textAt(item, at) ? item : setAt(item, at, scalarOf(cell, isNumeric));
    }, before);
    return after === before ? before : complete(after);
  };
  return {
    id,
    control: { type: "rows", columns, newRow, ...(isSingle && { max: 1 }) },
    errors: errorsAt(path),
    read: (object) =>
      itemsOf(object).every(supports)
        ? itemsOf(object).map((item, i) => [
            ...columns.map((column) => textAt(item, column.path ?? column.id)),
            String(i),
          ])
        : undefined,
    write(object, value) {
      const items = filledRows(value, columns.length).map((row) =>
        itemOf(row, itemsOf(object)[Number(row[columns.length])] ?? {}),
      );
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
