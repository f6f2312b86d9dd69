/** Bind addresses: the local IPs at which a listener accepts connections. */

export const LOCALHOST = "127.0.0.1";

/**
 * Bind addresses from a program's configuration: `127.0.0.1`, `localhost:80`, `[::1]:80`, `:80`, `80` or a URL. An
 * address with a port applies only to that port. Undefined entries are omitted settings.
 */
export type BindAddresses = readonly (string | undefined)[];

export const isLoopback = (ip: string): boolean => ip.startsWith("127.");

/**
 * The IPs that a port is bound to; undefined for all. Wildcards and host names other than `localhost` mean all. The
 * network has no IPv6, so `::1` counts as 127.0.0.1.
 */
export function boundIps(addresses: BindAddresses, port: number | string): readonly string[] | undefined {
  const hosts = addresses.flatMap((address) => {
    if (address === undefined) return [];
    const text = address.replace(/^\w+:\/\//, "").replace(/^\d+$/, ":$&");
    const [, host = text, only = port] = /^(\[.*\]|[^:]*):(\d+)$/.exec(text) ?? [];
    if (Number(only) !== port) return [];
    return /^(?:localhost|\[?::1\]?)$/.test(host) ? LOCALHOST : host;
  });
  return hosts.length > 0 && hosts.every((host) => /^[1-9]\d*(?:\.\d+){3}$/.test(host)) ? hosts : undefined;
}

/** True if a listener that is bound to `ips` accepts connections to `destination`. */
export const acceptsAt = (ips: readonly string[] | undefined, destination: string): boolean =>
  ips?.includes(destination) ?? true;
