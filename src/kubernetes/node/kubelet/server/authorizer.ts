import type { ApiResponse, ClientCertificate } from "../../../../shared/http/http";
import { subjectAccessReviews } from "../../../api/kinds/virtual";
import type { SubjectAccessReview } from "../../../api/types";
import type { RestClient } from "../../../client/rest-client";
import type { Process } from "../../../../machine/kernel/process";
import type { Task } from "../../../../machine/kernel/task";
import { MINUTE, SECOND, type Micros } from "../../../../machine/kernel/time";
import type { KubeletOptions } from "../options";
import { text } from "./parts";

/** Groups that are always authorized: that of kubeadm's `apiserver-kubelet-client`, and `system:masters`. */
const TRUSTED = new Set(["kubeadm:cluster-admins", "system:masters"]);
/** pkg/kubelet/apis/config/v1beta1/defaults.go: webhook cacheAuthorizedTTL, cacheUnauthorizedTTL. */
const ALLOWED_FOR: Micros = 5 * MINUTE;
const REFUSED_FOR: Micros = 30 * SECOND;

const ANONYMOUS = { commonName: "system:anonymous", organizations: ["system:unauthenticated"] };

interface CachedDecision {
  readonly allowed: boolean;
  readonly until: Micros;
}

/**
 * Authorizes kubelet requests through the API server and caches the decisions (`pkg/kubelet/server/auth.go`, Webhook
 * mode).
 */
export class KubeletAuthorizer {
  readonly #process: Process;
  readonly #client: RestClient;
  readonly #accessOptions: KubeletOptions["access"];
  readonly #decisions = new Map<string, CachedDecision>();

  constructor(process: Process, client: RestClient, accessOptions: KubeletOptions["access"]) {
    this.#accessOptions = accessOptions;
    this.#process = process;
    this.#client = client;
  }

  isCachedAsAllowed(identity: unknown, path: string): boolean {
    if (identity === undefined) return false;
    const known = this.#decisions.get(keyOf(identity as ClientCertificate, path));
    return known?.allowed === true && known.until > this.#process.now;
  }

  /** Returns an error response, or undefined if the request is allowed. */
  *authorize(presented: unknown, path: string): Task<ApiResponse | undefined> {
    const identity = presented ?? (this.#accessOptions?.anonymous === true ? ANONYMOUS : undefined);
    if (identity === undefined) return text(401, "Unauthorized");
    if (this.#accessOptions?.all === true) return undefined;
    const { commonName: user, organizations } = identity as ClientCertificate;
    if (organizations.some((o) => TRUSTED.has(o))) return undefined;
    const subresource = subresourceOf(path);
    const key = keyOf(identity as ClientCertificate, path);
    const known = this.#decisions.get(key);
    if (known !== undefined && known.until > this.#process.now)
      return refusalOf(known.allowed, user, subresource);
    const decision = yield* this.#review(identity as ClientCertificate, subresource);
    if (decision === undefined) return text(500, "Authorization error");
    const until = this.#process.now + (decision ? ALLOWED_FOR : REFUSED_FOR);
    this.#decisions.set(key, { allowed: decision, until });
    return refusalOf(decision, user, subresource);
  }

  /** Returns undefined if the API server did not respond. */
  *#review({ commonName, organizations }: ClientCertificate, subresource: string): Task<boolean | undefined> {
    const resourceAttributes = { verb: "get", version: "v1", resource: "nodes", subresource };
    const review = {
      apiVersion: "authorization.k8s.io/v1",
      kind: "SubjectAccessReview",
      metadata: {},
      spec: { user: commonName, groups: [...organizations], resourceAttributes },
    };
    const response = yield* this.#client.create<SubjectAccessReview>(
      subjectAccessReviews,
      undefined,
      review,
      {
        quiet: true,
      },
    );
    return response.ok ? response.value.status?.allowed === true : undefined;
  }
}

/** Maps a path to the node subresource to authorize. */
function subresourceOf(path: string): string {
  return path.startsWith("/metrics") ? "metrics" : "proxy";
}

function keyOf({ commonName }: ClientCertificate, path: string): string {
  return `${commonName} ${subresourceOf(path)}`;
}

function refusalOf(allowed: boolean, user: string, subresource: string): ApiResponse | undefined {
  if (allowed) return undefined;
  return text(403, `Forbidden (user=${user}, verb=get, resource=nodes, subresource(s)=[${subresource}])\n`);
}
