/** Math functions whose native results differ between engines, rebuilt from basic arithmetic for determinism. */

const HALF_PI = Math.PI / 2;

/** Sums a series until its terms are negligible. `next` derives each term from the previous one. */
function series(
  first: number,
  next: (term: number, n: number) => number,
  weight: (n: number) => number,
): number {
  let [sum, term] = [0, first];
  for (let n = 0; n < 200; n++) {
    const more = sum + term * weight(n);
    if (more === sum && n > 0) break;
    sum = more;
    term = next(term, n);
  }
  return sum;
}

const one = (): number => 1;

export function log(x: number): number {
  if (!(x > 0) || x === Number.POSITIVE_INFINITY)
    return x === 0 ? Number.NEGATIVE_INFINITY : x > 0 ? x : Number.NaN;
  let [rest, twos] = [x, 0];
  for (; rest > 1.5; twos++) rest /= 2;
  for (; rest < 0.75; twos--) rest *= 2;
  const y = (rest - 1) / (rest + 1);
  return (
    twos * Math.LN2 +
    2 *
      series(
        y,
        (term) => term * y * y,
        (n) => 1 / (2 * n + 1),
      )
  );
}

export function exp(x: number): number {
  if (x > 710) return Number.POSITIVE_INFINITY;
  if (x < -746) return 0;
  if (Number.isNaN(x)) return x;
  const twos = Math.round(x / Math.LN2);
  let value = series(1, (term, n) => (term * (x - twos * Math.LN2)) / (n + 1), one);
  for (let i = 0; i < Math.abs(twos); i++) value = twos > 0 ? value * 2 : value / 2;
  return value;
}

/** Uses multiplication for integer exponents, so that `2 ** 10` is exactly 1024. */
export function pow(base: number, exponent: number): number {
  if (!Number.isInteger(exponent) || Math.abs(exponent) > 1100) return exp(exponent * log(base));
  let result = 1;
  for (let i = 0; i < Math.abs(exponent); i++) result *= base;
  return exponent < 0 ? 1 / result : result;
}

export function sin(x: number): number {
  if (!Number.isFinite(x)) return Number.NaN;
  const rest = x - Math.round(x / (2 * Math.PI)) * 2 * Math.PI;
  return series(rest, (term, n) => (-term * rest * rest) / ((2 * n + 2) * (2 * n + 3)), one);
}

export const cos = (x: number): number => (x === 0 ? 1 : sin(x + HALF_PI));

export function atan(x: number): number {
  if (Math.abs(x) > 1) return Math.sign(x) * HALF_PI - atan(1 / x);
  // Halve the angle twice so that the series converges faster.
  const half = x / (1 + Math.sqrt(1 + x * x));
  const quarter = half / (1 + Math.sqrt(1 + half * half));
  return (
    4 *
    series(
      quarter,
      (term) => -term * quarter * quarter,
      (n) => 1 / (2 * n + 1),
    )
  );
}

export function atan2(y: number, x: number): number {
  if (x > 0) return atan(y / x);
  if (x < 0) return atan(y / x) + (y < 0 ? -Math.PI : Math.PI);
  return y === 0 ? 0 : Math.sign(y) * HALF_PI;
}
