/** Encryption at rest (apiserver `pkg/storage/value`). Values are only labeled with their key, not encrypted. */
import type { ApiObject } from "../../api/types";
import { encryptionKeyOf, type EncryptionKey } from "./stored-value";

export interface Transformer {
  /** The key that a write to this etcd key uses; undefined for plain text. */
  writeKey(key: string, object: ApiObject): EncryptionKey | undefined;
  /** Why a stored object cannot be decrypted; undefined if it can. */
  readError(key: string, object: ApiObject): string | undefined;
}

/** The transformer for resources that are not listed in the EncryptionConfiguration. */
export const IDENTITY: Transformer = {
  writeKey: () => undefined,
  readError: (_key, object) => encryptionKeyOf(object) && "identity transformer tried to read encrypted data",
};
