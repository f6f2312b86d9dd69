import type { RequestInfo } from "../../api/requests/request-info";

/** The request count for one set of labels and status code. */
export interface RequestCount extends Pick<
  RequestInfo,
  "verb" | "group" | "version" | "resource" | "subresource"
> {
  readonly code: number;
  count: number;
}

/** Counts completed requests, for `/metrics`. */
export class RequestCounts {
  readonly #byResource = new Map<string, RequestCount[]>();

  count({ verb, group, version, resource, subresource }: RequestInfo, code: number): void {
    let counts = this.#byResource.get(resource);
    if (counts === undefined) this.#byResource.set(resource, (counts = []));
    for (const known of counts) {
      if (known.code !== code || known.verb !== verb || known.subresource !== subresource) continue;
      if (known.group !== group || known.version !== version) continue;
      known.count++;
      return;
    }
    counts.push({ code, verb, group, version, resource, subresource, count: 1 });
  }

  all(): readonly RequestCount[] {
    return [...this.#byResource.values()].flat();
  }
}
