import type { Service } from "../types";

/** The ExternalName Services that an Ingress controller accepts as backends. */
export type ExternalNamePolicy = "refused" | "listed-ports" | "any-port";

/** Says why a controller ignores a rule that leads to this ExternalName Service; undefined for any other rule. */
export function externalNameProblem(
  service: Service | undefined,
  port: string,
  policy: ExternalNamePolicy = "any-port",
): "option" | "port" | undefined {
  if (service?.spec.type !== "ExternalName" || policy === "any-port") return undefined;
  if (policy === "refused") return "option";
  return service.spec.ports?.some((one) => `${one.port}` === port || one.name === port) ? undefined : "port";
}
