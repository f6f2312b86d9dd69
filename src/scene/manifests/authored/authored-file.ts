/** Converts a stored object into the file that its author would have written. */
import { fieldElement } from "../../../kubernetes/api/fields/element";
import { childOf, type MaybeSet } from "../../../kubernetes/api/fields/field-set";
import type { ResourceDefinition } from "../../../kubernetes/api/resource";
import type { Shape } from "../../../kubernetes/api/schema/shape";
import { shapeOf } from "../../../kubernetes/api/schema/shapes";
import type { ApiObject } from "../../../kubernetes/api/types";
import type { ManifestFile } from "../../../shared/contracts/manifests";
import { decodeBase64 } from "../../../shared/encoding/base64";
import { isKind } from "../../objects/stored";
import { withoutDefaults } from "./defaults";
import { withoutGenerated } from "./generated";
import { manifestText } from "./manifest-text";
import { ownedPart, ownershipOf } from "./ownership";

/** The API server stores `stringData` as `data`. This moves the keys back that were written as text. */
function withStringData(object: ApiObject, written: MaybeSet): object {
  const texts = childOf(written, fieldElement("stringData"));
  if (!isKind(object, "Secret") || texts === undefined) return object;
  const { data = {}, ...rest } = object;
  const values = Object.entries(data).map(([key, encoded]) => ({
    key,
    encoded,
    text: childOf(texts, fieldElement(key)) && decodeBase64(encoded),
  }));
  const encoded = values.flatMap((one) => (one.text === undefined ? [[one.key, one.encoded] as const] : []));
  const plain = values.flatMap(({ key, text }) => (text === undefined ? [] : [[key, text] as const]));
  return {
    ...rest,
    ...(encoded.length > 0 && { data: Object.fromEntries(encoded) }),
    ...(plain.length > 0 && { stringData: Object.fromEntries(plain) }),
  };
}

/** Leaves room for the kind and a number within the limit of a file name. */
const MAX_NAME_LENGTH = 60;

/** Such as `api-deployment.yaml`. The name of a Role may contain any character. */
const fileName = ({ kind, metadata: { name = "" } }: ApiObject): string =>
  `${name.slice(0, MAX_NAME_LENGTH)}-${kind}.yaml`
    .toLowerCase()
    .replace(/[^a-z0-9.]+/g, "-")
    .replace(/^[-.]+/, "");

const shapeFor = ({ apiVersion, kind }: ApiObject, definition: ResourceDefinition): Shape | undefined =>
  definition.custom?.shape ?? shapeOf(apiVersion, kind);

/** @param definition the object's kind, in the object's version */
export function authoredContent(object: ApiObject, definition: ResourceDefinition): object {
  const shape = shapeFor(object, definition);
  const ownership = ownershipOf(object, shape);
  const content = withoutGenerated(ownedPart(object, definition, shape, ownership), shape, ownership);
  return withStringData(withoutDefaults(content, definition, shape, ownership.written), ownership.written);
}

export const authoredFile = (object: ApiObject, definition: ResourceDefinition): ManifestFile => ({
  name: fileName(object),
  text: manifestText(authoredContent(object, definition), shapeFor(object, definition)),
});
