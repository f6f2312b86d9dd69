/** Validation of projected volumes. */
import { forbiddenField, invalid, required } from "../../field-error";
import type { FieldError } from "../../field-error";
import type { Volume } from "../../types";
import { validateFilePath } from "./paths";
import { validateFieldFile, validateItems } from "./volume-items";

type Source = NonNullable<NonNullable<Volume["projected"]>["sources"]>[number];
type Token = NonNullable<Source["serviceAccountToken"]>;

const TOKEN_SECONDS_MIN = 600;
const TOKEN_SECONDS_MAX = 4_294_967_296;

export function validateProjected(sources: readonly Source[], field: string, errors: FieldError[]): void {
  const paths = new Set<string>();
  /** @param blamed the value to report in the error: the source name or the path */
  const take = (path: string | undefined, blamed: string | undefined): void => {
    if (!path) return;
    if (paths.has(path)) errors.push(invalid(field, blamed ?? "", "conflicting duplicate paths"));
    paths.add(path);
  };
  for (const [i, source] of sources.entries()) {
    const at = `${field}.sources[${i}]`;
    const { secret, configMap, downwardAPI, serviceAccountToken } = source;
    for (const [kind, ref] of Object.entries({ secret, configMap })) {
      if (ref === undefined) continue;
      if (!ref.name) errors.push(required(`${at}.${kind}.name`));
      validateItems(ref.items, `${at}.${kind}.items`, errors);
      for (const { path } of ref.items ?? []) take(path, ref.name);
    }
    for (const file of downwardAPI?.items ?? []) {
      validateFieldFile(file, `${at}.downwardAPI`, errors);
      take(file.path, file.path);
    }
    if (serviceAccountToken !== undefined) validateToken(serviceAccountToken, field, at, errors);
    if (Object.keys(source).length > 1) {
      errors.push(forbiddenField(at, "may not specify more than 1 volume type per source"));
    }
  }
}

function validateToken(
  { expirationSeconds: seconds = 0, path }: Token,
  volume: string,
  source: string,
  errors: FieldError[],
): void {
  const field = `${source}.serviceAccountToken.expirationSeconds`;
  if (seconds < TOKEN_SECONDS_MIN) {
    errors.push(invalid(field, seconds, "may not specify a duration less than 10 minutes"));
  }
  if (seconds > TOKEN_SECONDS_MAX) {
    errors.push(invalid(field, seconds, "may not specify a duration larger than 2^32 seconds"));
  }
  if (!path) errors.push(required(`${volume}.path`));
  else validateFilePath(path, `${volume}.path`, errors);
}
