/** The hosts and origins that the class server accepts. */
export class AllowedHosts {
  /** The URL that students open. */
  readonly address: string;
  readonly #hosts: ReadonlySet<string>;
  readonly #origins: ReadonlySet<string>;

  /**
   * @param own the address that this server listens on
   * @param outside the address of a tunnel or reverse proxy in front of it
   */
  constructor(own: string, outside?: string) {
    // Local proxies may address this server as localhost.
    const local = own.replace("//127.0.0.1:", "//localhost:");
    const all = [own, local, ...(outside === undefined ? [] : [outside])].map((address) => new URL(address));
    this.address = outside ?? own;
    this.#hosts = new Set(all.map(({ host }) => host));
    this.#origins = new Set(all.map(({ origin }) => origin));
  }

  /** Guards against DNS rebinding, where Host carries the attacker's name. */
  allowsHost(host: string | null | undefined): boolean {
    return this.#hosts.has((host ?? "").toLowerCase());
  }

  /** Any page can open a WebSocket, so its Origin must be checked. */
  allowsOrigin(origin: string | undefined): boolean {
    return origin !== undefined && this.#origins.has(origin);
  }
}
