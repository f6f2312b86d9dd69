import type { UserAction } from "./user-actions";
import type { HttpRequestSpec } from "../../cluster/commands";

interface Body {
  readonly metadata?: { readonly name?: string };
  readonly spec?: {
    readonly replicas?: number;
    readonly unschedulable?: boolean;
    readonly template?: { readonly spec?: { readonly containers?: readonly { readonly image?: string }[] } };
  };
}

/**
 * Captures resource, name and subresource of a path such as
 * `/apis/apps/v1/namespaces/default/deployments/web/scale`.
 */
const PATH =
  /^\/(?:api\/[^/]+|apis\/[^/]+\/[^/]+)\/(?:namespaces\/[^/]+\/)?([^/]+)(?:\/([^/]+))?(?:\/([^/]+))?$/;

/** Describes a request as a user action, in kubectl's terms where possible. */
export function requestAction({ method, path, body }: HttpRequestSpec): UserAction {
  const [plain = path] = path.split("?");
  const [, resource, name, subresource] = PATH.exec(plain) ?? [];
  if (resource === undefined) return { key: "sent", values: { method, path: plain } };
  const content = typeof body === "object" && body !== null ? (body as Body) : {};
  const object = name === undefined ? resource : `${resource}/${name}`;
  if (method === "POST") {
    if (subresource === "eviction") return { key: "evict", values: { name: name ?? "" } };
    if (subresource !== undefined) return { key: "ask", values: { subresource, object } };
    const createdName = content.metadata?.name;
    return { key: "create", values: { object: createdName ? `${resource}/${createdName}` : resource } };
  }
  if (method === "DELETE") return { key: "delete", values: { object } };
  return (
    (name === undefined ? undefined : changeOf(name, subresource, content)) ?? {
      key: "change",
      values: { object },
    }
  );
}

function changeOf(name: string, subresource: string | undefined, { spec }: Body): UserAction | undefined {
  if (subresource === "scale" && spec?.replicas !== undefined)
    return { key: "scale", values: { name, replicas: spec.replicas } };
  if (spec?.unschedulable !== undefined)
    return { key: spec.unschedulable ? "cordon" : "uncordon", values: { name } };
  const image = spec?.template?.spec?.containers?.find((container) => container.image)?.image;
  return image === undefined ? undefined : { key: "image", values: { name, image } };
}
