/**
 * Validation of the data of ConfigMaps and Secrets (`pkg/apis/core/validation/validation.go`).
 */
import { deepEqual } from "../../../shared/data/deep-equal";
import { forbiddenField, invalid, tooLong } from "../field-error";
import type { FieldError } from "../field-error";
import { maxLengthText } from "./names";

/** The limit on the total size of all values. */
const DATA_MAX = 1024 * 1024;
const KEY_MAX = 253;
const BAD_KEY =
  "a valid config key must consist of alphanumeric characters, '-', '_' or '.' (e.g. 'key.name',  or 'KEY_NAME',  " +
  "or 'key-name', regex used for validation is '[-._a-zA-Z0-9]+')";

type Data = Readonly<Record<string, string>>;

/** Validates the keys and returns the total size in bytes. ConfigMap data is plain text; other values are base64. */
export function validateData(
  data: Data | undefined,
  field: string,
  errors: FieldError[],
  isText = false,
): number {
  let size = 0;
  for (const key in data) {
    const at = `${field}[${key}]`;
    for (const text of isConfigKey(key)) errors.push(invalid(at, key, text));
    const value: unknown = data[key];
    if (typeof value === "string") size += isText ? utf8Length(value) : base64Length(value);
    else errors.push(invalid(at, value, "must be a string"));
  }
  return size;
}

function base64Length(text: string): number {
  const padding = text.endsWith("==") ? 2 : Number(text.endsWith("="));
  return (text.length / 4) * 3 - padding;
}

function utf8Length(text: string): number {
  let length = text.length;
  for (let i = 0; i < text.length; i++) {
    const c = text.charCodeAt(i);
    // Each surrogate accounts for two of the pair's four bytes.
    if (c > 127) length += c < 2048 || (c >= 0xd800 && c < 0xe000) ? 1 : 2;
  }
  return length;
}

/** Returns the validation errors for a ConfigMap or Secret key. */
export function isConfigKey(key: string): readonly string[] {
  const messages: string[] = [];
  if (key.length > KEY_MAX) messages.push(maxLengthText(KEY_MAX));
  if (!keyShape(key)) messages.push(BAD_KEY);
  if (key === "." || key === "..") messages.push(`must not be '${key}'`);
  else if (key.startsWith("..")) messages.push("must not start with '..'");
  return messages;
}

function keyShape(key: string): boolean {
  for (let i = 0; i < key.length; i++) {
    const c = key.charCodeAt(i);
    const letter = (c >= 97 && c <= 122) || (c >= 65 && c <= 90);
    if (!letter && !(c >= 48 && c <= 57) && c !== 45 && c !== 46 && c !== 95) return false;
  }
  return key.length > 0;
}

export function validateSize(size: number, field: string, errors: FieldError[]): void {
  if (size > DATA_MAX) errors.push(tooLong(field, DATA_MAX));
}

/** Once `immutable` is set, neither it nor the data may change. */
export function validateImmutable(
  next: object & { immutable?: boolean },
  prev: object & { immutable?: boolean },
  keys: readonly string[],
  errors: FieldError[],
): void {
  if (prev.immutable !== true) return;
  const text = "field is immutable when `immutable` is set";
  if (next.immutable !== true) errors.push(forbiddenField("immutable", text));
  const before = prev as Readonly<Record<string, unknown>>;
  const after = next as Readonly<Record<string, unknown>>;
  for (const key of keys) if (!deepEqual(after[key], before[key])) errors.push(forbiddenField(key, text));
}
