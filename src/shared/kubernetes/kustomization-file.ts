/** Matches the names under which Kustomize looks for a kustomization. */
export const KUSTOMIZATION_FILE = /^(?:kustomization\.ya?ml|Kustomization)$/;
