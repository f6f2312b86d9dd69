/**
 * Coerces values written by other tools to API types: `yes` to true, 5 to "5", a timestamp with a space to RFC 3339.
 * Drops only the values that cannot be coerced.
 */
import { isRecord } from "../../../shared/data/record";
import { quantityProblem } from "../notation/quantity";
import { parseTime } from "../../../shared/time/time";
import { fits, plainBase64 } from "../schema/scalars";
import type { ScalarShape, Shape } from "../schema/shape";

export function coerceToShape(value: unknown, shape: Shape): unknown {
  if (typeof shape === "string") return coerceScalar(value, shape);
  if ("list" in shape) {
    const items: readonly unknown[] = Array.isArray(value) ? value : [];
    return items.map((item) => coerceToShape(item, shape.list)).filter((item) => item !== undefined);
  }
  if (!isRecord(value)) return undefined;
  const made = Object.entries(value).flatMap(([key, member]) => {
    const own = "map" in shape ? shape.map : shape.fields[key];
    const kept = own === undefined ? undefined : coerceToShape(member, own);
    return kept === undefined ? [] : [[key, kept] as const];
  });
  return Object.fromEntries(made);
}

const YES = /^(?:true|yes|on)$/i;
const NO = /^(?:false|no|off)$/i;
const LOOSE_TIME = /^(\d{4}-\d\d-\d\d)[ T](\d\d:\d\d:\d\d(?:\.\d+)?) ?(?:([+-]\d\d):?(\d\d)|Z)?$/;

function coerceScalar(value: unknown, shape: ScalarShape): unknown {
  if (shape === "any" || shape === "object" || fits(value, shape)) return value;
  if (typeof value !== "string" && typeof value !== "number" && typeof value !== "boolean") return undefined;
  const text = String(value);
  switch (shape) {
    case "string":
    case "intOrString":
      return text;
    case "bool":
      return YES.test(text) || (NO.test(text) ? false : undefined);
    case "int32":
    case "int64":
    case "double": {
      const number = text.trim() === "" ? Number.NaN : Number(text);
      return fits(number, shape) && !Number.isNaN(number) ? number : undefined;
    }
    case "quantity":
      return quantityProblem(text) === undefined ? text : undefined;
    case "time":
    case "microTime": {
      const time = text.replace(
        LOOSE_TIME,
        (_all, day, hour, hours = "+00", minutes = "00") => `${day}T${hour}${hours}:${minutes}`,
      );
      return Number.isNaN(parseTime(time)) ? undefined : time;
    }
    case "bytes":
      return isBase64(text) ? text : undefined;
  }
}

function isBase64(text: string): boolean {
  try {
    plainBase64(text);
    return true;
  } catch {
    return false;
  }
}
