/** Assumes HTTP for an address that does not start with a scheme, as curl does. */
export function withScheme(address: string): string {
  const url = address.trim();
  return /^[a-z][a-z\d+.-]*:\/\//i.test(url) ? url : `http://${url}`;
}
