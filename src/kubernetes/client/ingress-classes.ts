/** Decides which Ingresses belong to an Ingress controller. */
import { INGRESS_CLASS_ANNOTATION } from "../api/kinds/ingress";
import type { ExternalNamePolicy } from "../api/objects/external-name";
import type { Ingress, IngressClass } from "../api/types";
import type { Kernel } from "../../machine/kernel/kernel";

/** An Ingress controller's class configuration. */
export interface ClassOptions {
  /** The `spec.controller` value of the controller's IngressClasses. */
  readonly controller: string;
  /** The value of the ingress class annotation that selects the controller. */
  readonly annotation: string;
  /** Whether the controller handles Ingresses without a class. */
  readonly takesOthers: boolean;
  /** Restricts the controller to one namespace. Defaults to all namespaces. */
  readonly watchNamespace?: string | undefined;
  /** By default, an ExternalName Service is a valid backend, with any port. */
  readonly externalNames?: ExternalNamePolicy | undefined;
}

const started = new WeakMap<Kernel, Map<string, ClassOptions>>();

/** The controllers that have ever run in a cluster, by the uid of their pod. Only the scene reads this. */
export function startedControllers(kernel: Kernel): Map<string, ClassOptions> {
  const all = started.get(kernel) ?? new Map<string, ClassOptions>();
  started.set(kernel, all);
  return all;
}

/** Returns the controller's logged reason for ignoring an Ingress, or undefined if it handles it. */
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
