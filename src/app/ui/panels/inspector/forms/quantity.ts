/** Detects common mistakes in CPU and memory quantities. */
import { readQuantity } from "../../../../../shared/kubernetes/quantity";

export interface Suggestion {
  readonly reason: "decimal-comma" | "thousands" | "unit" | "millibytes" | "bytes" | "cores";
  readonly value: string;
}

/** A memory quantity below this value is probably missing its unit. */
const MIN_PLAUSIBLE_BYTES = 100_000;
/** A CPU quantity of at least this value is probably missing the `m` suffix. */
const MIN_IMPLAUSIBLE_CPUS = 100;

function suggestMemory(amount: string, unit: string): Suggestion | undefined {
  if (unit === "m") return { reason: "millibytes", value: `${amount}Mi` };
  if (unit === "")
    return Number(amount) > 0 && Number(amount) < MIN_PLAUSIBLE_BYTES
      ? { reason: "bytes", value: `${amount}${Number(amount) < 32 ? "Gi" : "Mi"}` }
      : undefined;
  const prefix = /^([kmgt])i?b?$/i.exec(unit)?.[1];
  return prefix === undefined || /^(?:[KMGT]i|[kMGT])$/.test(unit)
    ? undefined
    : { reason: "unit", value: `${amount}${prefix.toUpperCase()}i` };
}

function suggestCpu(amount: string, unit: string): Suggestion | undefined {
  if (unit === "")
    return Number(amount) >= MIN_IMPLAUSIBLE_CPUS ? { reason: "cores", value: `${amount}m` } : undefined;
  if (/^(?:v?cpus?|cores?)$/i.test(unit)) return { reason: "unit", value: amount };
  return unit !== "m" && /^m(?:i|illi\w*)?$/i.test(unit)
    ? { reason: "unit", value: `${amount}m` }
    : undefined;
}

export function suggestQuantity(type: "cpu" | "memory", text: string): Suggestion | undefined {
  const [, digits, space, unit = ""] = /^(\d*[.,]?\d+|\d+(?:,\d{3})+)(\s*)([a-z]*)$/i.exec(text.trim()) ?? [];
  if (digits === undefined) return undefined;
  const isGrouped = /^[1-9]\d*(?:,\d{3})+$/.test(digits);
  const amount = digits.replaceAll(",", isGrouped ? "" : ".");
  const suggestion = (type === "cpu" ? suggestCpu : suggestMemory)(amount, unit);
  if (suggestion || (amount === digits && space === "")) return suggestion;
  return {
    reason: amount === digits ? "unit" : isGrouped ? "thousands" : "decimal-comma",
    value: amount + unit,
  };
}

/** Converts a CPU quantity to millicores; 0 if it cannot be parsed. */
export function milliCpuOf(text: string): number {
  const quantity = readQuantity(text.trim());
  return typeof quantity === "string" ? 0 : quantity.milli;
}
