/** Authenticates a bearer token through the API server (webhook authentication). */
import { tokenReviews } from "../../../api/kinds/virtual";
import type { ClientCertificate } from "../../../../shared/http/http";
import type { TokenReview } from "../../../api/types";
import type { Task } from "../../../../machine/kernel/task";
import type { ServerParts } from "./parts";

/** Returns undefined if the token is not authenticated. */
export function* bearerOf(
  { client }: ServerParts,
  authorization: string,
): Task<ClientCertificate | undefined> {
  const spec = { token: authorization.replace(/^Bearer /i, "") };
  const review = { apiVersion: "authentication.k8s.io/v1", kind: "TokenReview", metadata: {}, spec };
  const response = yield* client.create<TokenReview>(tokenReviews, undefined, review, { quiet: true });
  const { authenticated, user } = (response.ok ? response.value.status : undefined) ?? {};
  return authenticated === true
    ? { commonName: user?.username ?? "", organizations: user?.groups ?? [] }
    : undefined;
}
