import { compareText } from "../../../shared/text/compare";
import { at, recordsIn, textIn } from "../../../shared/data/record";
import { serviceUnavailable } from "../../api/requests/status";
import type { Status } from "../../api/types";
import type { RestClient } from "../../client/rest-client";
import type { Task } from "../../../machine/kernel/task";

const HEADERS = { accept: "application/json;g=apidiscovery.k8s.io;v=v2;as=APIGroupDiscoveryList" };

export interface DiscoveryFailure {
  readonly error: Status;
  /** Number of stale group versions; 0 if the request itself failed. */
  readonly staleCount: number;
}

/** Checks that every API group can list its resources. Until then, no namespace is known to be empty. */
export function* checkDiscovery(client: RestClient): Task<DiscoveryFailure | undefined> {
  const response = yield* client.raw({
    method: "GET",
    path: "/apis",
    query: {},
    headers: HEADERS,
    body: undefined,
  });
  if (!response.ok) return { error: response.error, staleCount: 0 };
  const { status, body } = response.value;
  if (status >= 400) return { error: serviceUnavailable(textIn(body, "message")), staleCount: 0 };
  const stale = recordsIn(at(body, "items")).flatMap((group) =>
    recordsIn(group["versions"])
      .filter(({ freshness }) => freshness === "Stale")
      .map((version) => `${textIn(group["metadata"], "name")}/${textIn(version, "version")}`),
  );
  if (stale.length === 0) return undefined;
  const causes = stale.map((name) => `${name}: stale GroupVersion discovery: ${name}`).sort(compareText);
  const error = serviceUnavailable(
    `unable to retrieve the complete list of server APIs: ${causes.join(", ")}`,
  );
  return { error, staleCount: stale.length };
}
