const LOOPBACK = /^(?:(?:.+\.)?localhost\.?|127\.[\d.]+|0\.0\.0\.0|\[::1?\])$/;

/**
 * True if other computers cannot open this URL: it has a loopback host, or is not a web address, like `file:`.
 *
 * @param href normalized, as `URL` gives it
 */
export function isLocalUrl(href: string): boolean {
  const host = /^https?:\/\/(?:[^/@]*@)?(\[[^\]]*\]|[^/:]+)/.exec(href)?.[1];
  return host === undefined || LOOPBACK.test(host);
}
