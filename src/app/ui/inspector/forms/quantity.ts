/** Detects common mistakes in CPU and memory quantities. Validation is left to the API server. */

export interface Suggestion {
  readonly reason: "decimal-comma" | "unit" | "millibytes" | "bytes" | "cores";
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
  const [, digits, space, unit = ""] = /^(\d*[.,]?\d+)(\s*)([a-z]*)$/i.exec(text.trim()) ?? [];
  if (digits === undefined) return undefined;
  const amount = digits.replace(",", ".");
  const suggestion = (type === "cpu" ? suggestCpu : suggestMemory)(amount, unit);
  if (suggestion || (amount === digits && space === "")) return suggestion;
  return { reason: amount === digits ? "unit" : "decimal-comma", value: amount + unit };
}

/** True for a well-formed quantity, or for empty text, which removes the value. */
export const isQuantity = (text: string): boolean =>
  /^(?:[+-]?[\d.]+(?:[numkMGTPE]|[KMGTPE]i|[eE][+-]?\d+)?)?$/.test(text.trim());

/** Converts a CPU quantity to millicores; 0 if it cannot be parsed. */
export const milliCpuOf = (text: string): number =>
  (text.endsWith("m") ? Number(text.slice(0, -1)) : Number(text) * 1000) || 0;
