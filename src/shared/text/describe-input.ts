const MAX_LENGTH = 60;

/** Formats an untrusted value for an error message: always short, and quoted unless it is a plain word. */
export function describeInput(value: unknown): string {
  if (Array.isArray(value)) return "a list";
  if (typeof value === "object" && value !== null) return "an object";
  if (typeof value !== "string" || /^[a-z][\w-]{0,40}$/i.test(value)) return String(value);
  return JSON.stringify(value.length > MAX_LENGTH ? `${value.slice(0, MAX_LENGTH)}…` : value);
}
