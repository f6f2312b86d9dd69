import { at, recordsIn, textIn } from "../../shared/data/record";
import { err, ok, type Result } from "../../shared/result";
import { resources } from "../../kubernetes/api/registry";
import { genericFailure, isStatus } from "../../kubernetes/api/requests/status";
import { defineResource, type ResourceDefinition } from "../../kubernetes/api/resource";
import type { Status } from "../../kubernetes/api/types";
import type { RestClient } from "../../kubernetes/client/rest-client";
import type { Task } from "../../machine/kernel/task";

/** The Status reason for a kind that the API server does not serve. */
export const NO_KIND_MATCH = "NoKindMatch";

/** Maps kinds to resources. Built-in kinds are compiled in and take precedence; others come from discovery. */
export class RestMapper {
  readonly #client: RestClient;
  #known: readonly ResourceDefinition[] = resources;

  constructor(client: RestClient) {
    this.#client = client;
  }

  /** Looks a kind up without a request. An empty `apiVersion` matches any. */
  find(kind: string, apiVersion = ""): ResourceDefinition | undefined {
    return this.#known.find(
      (def) => def.kind === kind && (apiVersion === "" || def.apiVersion === apiVersion),
    );
  }

  *resolve(kind: string, apiVersion = ""): Task<Result<ResourceDefinition, Status>> {
    const failure = this.find(kind, apiVersion) ? undefined : yield* this.#discover();
    const def = this.find(kind, apiVersion);
    return def ? ok(def) : err(failure ?? this.#noMatch(kind, apiVersion));
  }

  #noMatch(kind: string, apiVersion: string): Status {
    const name = kind.toLowerCase();
    const similar = this.#known.find((def) => def.singular === name || def.resource === name);
    const version = apiVersion === "" ? "" : ` in version "${apiVersion}"`;
    const hint = similar
      ? `Did you mean "${similar.kind}" (${similar.apiVersion})?`
      : "Is its CustomResourceDefinition installed?";
    return genericFailure(400, `no matches for kind "${kind}"${version}. ${hint}`, NO_KIND_MATCH);
  }

  /** Returns the failure, if the API server did not list its groups. */
  *#discover(): Task<Status | undefined> {
    const groups = yield* this.#get("/apis");
    if (!groups.ok) return groups.error;
    const found = [...resources];
    for (const entry of recordsIn(at(groups.value, "groups"))) {
      const group = textIn(entry, "name");
      if (resources.some((def) => def.group === group)) continue;
      for (const version of recordsIn(entry["versions"]).map((one) => textIn(one, "version"))) {
        const list = yield* this.#get(`/apis/${group}/${version}`);
        for (const one of list.ok ? recordsIn(at(list.value, "resources")) : []) {
          const [kind, resource, namespaced] = [
            textIn(one, "kind"),
            textIn(one, "name"),
            one["namespaced"] === true,
          ];
          if (!resource.includes("/"))
            found.push(defineResource({ group, version, kind, resource, namespaced }));
        }
      }
    }
    this.#known = found;
    return undefined;
  }

  *#get(path: string): Task<Result<unknown, Status>> {
    const headers = { accept: "application/json", "user-agent": this.#client.userAgent };
    const response = yield* this.#client.raw({ method: "GET", path, query: {}, headers, body: undefined });
    if (!response.ok) return response;
    const { body } = response.value;
    return isStatus(body) ? err(body) : ok(body);
  }
}
