/** Number and time formats shared by all languages. */

let decimalMark = ".";

/** For `activateLanguage`. */
export const setDecimalMark = (mark: string): void => void (decimalMark = mark);

/** A number with the current language's decimal mark. Not for code, which always has a point. */
export const decimalText = (value: number, digits?: number): string =>
  (digits === undefined ? String(value) : value.toFixed(digits)).replace(".", decimalMark);

const tenthsText = (value: number): string => decimalText(Number(value.toFixed(1)));

/** Virtual microseconds as mm:ss.s (or h:mm:ss.s). */
export function clockText(micros: number): string {
  const sign = micros < 0 ? "−" : "";
  const tenths = Math.floor(Math.abs(micros) / 100_000);
  const seconds = (tenths % 600) / 10;
  const minutes = Math.floor(tenths / 600);
  const mm = String(minutes % 60).padStart(2, "0");
  const ss = decimalText(seconds, 1).padStart(4, "0");
  const hours = Math.floor(minutes / 60);
  return hours > 0 ? `${sign}${hours}:${mm}:${ss}` : `${sign}${mm}:${ss}`;
}

/** Formats a rounded duration: 8 s, 3 min, 2 h, 5 d. */
export function spanText(micros: number): string {
  const seconds = Math.round(micros / 1e6);
  if (seconds < 90) return `${seconds} s`;
  const minutes = Math.round(seconds / 60);
  if (minutes < 90) return `${minutes} min`;
  const hours = Math.round(minutes / 60);
  return hours < 72 ? `${hours} h` : `${Math.round(hours / 24)} d`;
}

/** Like `spanText`, but more precise: 6 min 22 s, 0.4 s. */
export function exactSpanText(micros: number): string {
  if (micros < 9.95e6) return `${tenthsText(micros / 1e6)} s`;
  const seconds = Math.round(micros / 1e6);
  const minutes = Math.floor(seconds / 60);
  if (minutes === 0) return `${seconds} s`;
  return seconds % 60 === 0 ? `${minutes} min` : `${minutes} min ${seconds % 60} s`;
}

/**
 * Bytes in the units of Kubernetes quantities. Only zero reads as zero.
 * @param inBytes words an amount below 1Ki, such as the one byte that `128m` is rounded up to
 */
export function quantityText(bytes: number, inBytes: (count: number) => string): string {
  if (bytes >= 2 ** 30) return `${decimalText(bytes / 2 ** 30, 1)}Gi`;
  if (bytes >= 2 ** 20 || bytes <= 0) return `${Math.round(bytes / 2 ** 20)}Mi`;
  return bytes >= 2 ** 10 ? `${Math.round(bytes / 2 ** 10)}Ki` : inBytes(Math.ceil(bytes));
}

export const coresText = (milli: number): string => (milli >= 1000 ? decimalText(milli / 1000) : `${milli}m`);

/** Formats a machine's capacity: 4 CPU · 16 GiB. */
export const sizeText = (cpuMilli: number, memoryBytes: number): string =>
  `${decimalText(cpuMilli / 1000)} CPU · ${Math.round(memoryBytes / 2 ** 30)} GiB`;

/** Formats a playback speed: 0.02×, 1×, 40×. */
export function speedText(speed: number): string {
  if (speed >= 10) return `${Math.round(speed)}×`;
  if (speed >= 1) return `${tenthsText(speed)}×`;
  return `${decimalText(Number(speed.toPrecision(1)))}×`;
}

/** Formats a date and time, omitting the current year. */
export function momentText(time: string): string {
  const then = new Date(time);
  const isOld = then.getFullYear() !== new Date().getFullYear();
  return then.toLocaleString(document.documentElement.lang || undefined, {
    ...(isOld && { year: "numeric" }),
    day: "numeric",
    month: "long",
    hour: "2-digit",
    minute: "2-digit",
  });
}

/** Joins each number to its unit with a no-break space, so that a line does not end between them. */
export const withUnbrokenUnits = (text: string): string =>
  text.replaceAll(/(\d) (?=(?:[mµ]?s|min|h|%|[KMG]i?B|CPU)(?![\p{L}-]))/gu, "$1\u00A0");
