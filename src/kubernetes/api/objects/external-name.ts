import type { Service } from "../types";

/**
 * The ExternalName Services that an Ingress controller accepts as backends. A controller with such a policy validates
 * every backend, as Traefik does. One without keeps all rules, as ingress-nginx does.
 */
export type ExternalNamePolicy = "refused" | "listed-ports" | "any-port";

/** Says why a controller ignores a rule that leads to this Service; undefined if it keeps the rule. */
export function backendRefusal(
  service: Service | undefined,
  port: string,
  policy: ExternalNamePolicy | undefined,
): "service" | "option" | "port" | undefined {
  if (policy === undefined) return undefined;
  if (service === undefined) return "service";
  if (service.spec.type === "ExternalName" && policy !== "listed-ports")
    return policy === "refused" ? "option" : undefined;
  return service.spec.ports?.some((one) => `${one.port}` === port || one.name === port) ? undefined : "port";
}
