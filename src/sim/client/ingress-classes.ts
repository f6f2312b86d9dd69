/** Which Ingresses are this controller's. */
import { INGRESS_CLASS_ANNOTATION } from "../api/kinds/ingress";
import type { Ingress, IngressClass } from "../api/types";
import type { Kernel } from "../kernel/kernel";

/** What a controller is told of itself. */
export interface ClassOptions {
  /** Its name in IngressClasses. */
  readonly controller: string;
  /** The name that annotations call it by. */
  readonly annotation: string;
  /** Does it take those that name no class? */
  readonly takesOthers: boolean;
  /** Only Ingresses of this namespace; default: all. */
  readonly watchNamespace?: string | undefined;
}

const started = new WeakMap<Kernel, Map<string, ClassOptions>>();

/** The controllers that have ever run in a cluster, by the uid of their pod. Only the scene reads this. */
export function startedControllers(kernel: Kernel): Map<string, ClassOptions> {
  const all = started.get(kernel) ?? new Map<string, ClassOptions>();
  started.set(kernel, all);
  return all;
}

/** undefined: it is; else why not, as the controller's log says. */
export function classProblem(
  { metadata, spec }: Ingress,
  classes: (name: string) => IngressClass | undefined,
  { controller, annotation, takesOthers }: ClassOptions,
): string | undefined {
  const name = spec.ingressClassName;
  const old = metadata.annotations?.[INGRESS_CLASS_ANNOTATION];
  if (old !== undefined && old !== "") {
    return old === annotation
      ? undefined
      : "ingress class annotation is not equal to the expected by Ingress Controller";
  }
  if (name === undefined) {
    return takesOthers ? undefined : "ingress does not contain a valid IngressClass";
  }
  const found = classes(name);
  if (found === undefined) return `no object matching key "${name}" in local store`;
  return found.spec.controller === controller ? undefined : "ingress does not contain a valid IngressClass";
}
