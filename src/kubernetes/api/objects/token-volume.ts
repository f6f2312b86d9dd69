/** The ServiceAccount token volume (`plugin/pkg/admission/serviceaccount/admission.go`). */
import type { Volume } from "../types";

export const TOKEN_PATH = "/var/run/secrets/kubernetes.io/serviceaccount";
/**
 * Slightly over an hour: this value marks tokens by which legacy clients can be detected
 * (`pkg/serviceaccount/claims.go`).
 */
export const TOKEN_SECONDS = 3607;
const MODE = 0o644;

/** The projected sources, shared by all pods. */
const TOKEN_SOURCES: NonNullable<Volume["projected"]> = {
  defaultMode: MODE,
  sources: [
    { serviceAccountToken: { expirationSeconds: TOKEN_SECONDS, path: "token" } },
    { configMap: { name: "kube-root-ca.crt", items: [{ key: "ca.crt", path: "ca.crt" }] } },
    {
      downwardAPI: {
        items: [{ path: "namespace", fieldRef: { apiVersion: "v1", fieldPath: "metadata.namespace" } }],
      },
    },
  ],
};

/** A volume with token, root certificate and namespace. */
export function tokenVolume(name: string): Volume {
  return { name, projected: TOKEN_SOURCES };
}
