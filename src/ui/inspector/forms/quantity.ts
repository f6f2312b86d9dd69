/** Recognizes common mistakes in amounts of CPU and memory. The API server remains the one that validates. */

export interface Suggestion {
  readonly reason: "decimal-comma" | "unit" | "millibytes" | "bytes" | "cores";
  readonly value: string;
}

/** A bare number below this was hardly meant as bytes. */
const MIN_PLAUSIBLE_BYTES = 100_000;
/** A bare number from this on was hardly meant as whole CPUs. */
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

/** True for an empty text too, which removes the amount. */
export const isQuantity = (text: string): boolean =>
  /^(?:[+-]?[\d.]+(?:[numkMGTPE]|[KMGTPE]i|[eE][+-]?\d+)?)?$/.test(text.trim());

/** An amount of CPU in thousandths; 0 if it is not a plain one. */
export const milliCpuOf = (text: string): number =>
  (text.endsWith("m") ? Number(text.slice(0, -1)) : Number(text) * 1000) || 0;
