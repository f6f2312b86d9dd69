/** Creates a class's streams, and logs the failures that the class survives. */
import { JetStreamApiError, type JetStreamManager, type StreamConfig } from "@nats-io/jetstream";

/** Each device needs consumers. Since 2.15, a stream allows only 1,000 unless it sets a positive limit of its own. */
const MAX_CONSUMERS = 100_000;
/** JetStream's error codes. */
const TOO_MANY_CONSUMERS = 10_026;
const OTHER_CONFIGURATION = 10_058;

const reported = new Set<string>();

/** Logs each failure once, since a device repeats its request. */
export function reportFailure(consequence: string, error: unknown): void {
  const key = `${consequence} ${String(error)}`;
  if (reported.has(key)) return;
  reported.add(key);
  // oxlint-disable-next-line eslint/no-console -- for the operator of NATS; a student can do nothing about it
  console.warn(`NATS: ${consequence}`, error);
}

/** Also accepts a stream that exists, since a stream outlives its class. */
export async function addStream(
  { streams }: JetStreamManager,
  config: Partial<StreamConfig> & Pick<StreamConfig, "name">,
): Promise<void> {
  const limit = { max_consumers: MAX_CONSUMERS };
  try {
    await streams.add({ ...config, ...limit });
  } catch (error) {
    const code = error instanceof JetStreamApiError ? error.code : undefined;
    // The account has a lower limit, which then applies in place of the default.
    if (code === TOO_MANY_CONSUMERS) {
      await streams.add(config);
      return;
    }
    if (code !== OTHER_CONFIGURATION) throw error;
    // A limit that an operator has set stays. Older servers cannot change it, but have no default either.
    const { config: existing } = await streams.info(config.name);
    if (existing.max_consumers > 0) return;
    await streams
      .update(config.name, { ...existing, ...limit })
      .catch((failure: unknown) => reportFailure(`${config.name} keeps its limit of consumers.`, failure));
  }
}
