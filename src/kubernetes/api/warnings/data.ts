/** Warnings about deprecated or probably unintended values in volumes, claims and Secrets. */
import { own } from "../../../shared/data/own";
import { textIn } from "../kinds/secret";
import { BETA_CLASS } from "../kinds/volume-parts";
import type { PersistentVolume, PersistentVolumeClaim, Secret } from "../types";

const RECYCLE =
  "spec.persistentVolumeReclaimPolicy: The Recycle reclaim policy is deprecated. Instead, the recommended approach " +
  "is to use dynamic provisioning.";

export function storageWarnings({ metadata, spec }: PersistentVolume | PersistentVolumeClaim): string[] {
  const texts: string[] = [];
  if (own(metadata.annotations ?? {}, BETA_CLASS) !== undefined) {
    const instead = 'use "storageClassName" attribute instead';
    texts.push(`metadata.annotations[${BETA_CLASS}]: deprecated since v1.8; ${instead}`);
  }
  if ("persistentVolumeReclaimPolicy" in spec && spec.persistentVolumeReclaimPolicy === "Recycle")
    texts.push(RECYCLE);
  return texts;
}

export function secretWarnings(secret: Secret): string[] {
  if (secret.type !== "kubernetes.io/tls") return [];
  const lacks = (key: string): boolean => !textIn(secret, key).includes("-----BEGIN ");
  if (!lacks("tls.crt") && !lacks("tls.key")) return [];
  return [`tls: failed to find any PEM data in ${lacks("tls.crt") ? "certificate" : "key"} input`];
}
