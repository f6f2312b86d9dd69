/** Assigns errors to a form's fields. */
import { formMessages } from "../../../../i18n/forms";
import type { Draft } from "./drafts";
import type { FormField, Values } from "./fields";
import { isWithin } from "../../../../../shared/kubernetes/field-path";

/** Messages by the id of their field; "" for those that belong to no field. */
type FieldErrors = ReadonlyMap<string, string>;

/** The errors in the touched fields that prevent **Apply**. */
export const inputErrors = (object: unknown, fields: readonly FormField[], values: Values): FieldErrors =>
  new Map(
    fields.flatMap(({ id, validate }) => {
      const error = values[id] === undefined ? undefined : validate?.(values[id], object);
      return error === undefined ? [] : [[id, formMessages().inputErrors[error]] as const];
    }),
  );

/** The field that contains the path, or else the only touched field below it. */
function fieldAt(path: string, fields: readonly FormField[], values: Values): FormField | undefined {
  const [touched, another] = fields.filter(
    ({ id, errorPaths }) => id in values && errorPaths.some((own) => isWithin(own, path)),
  );
  const containing = fields.find(({ errorPaths }) => errorPaths.some((own) => isWithin(path, own)));
  return containing ?? (another ? undefined : touched);
}

/** The errors of the last **Apply**, located by the API server's `Status`. */
export function errorsByField({ result, values }: Draft, fields: readonly FormField[]): FieldErrors {
  if (result?.isOk !== false) return new Map();
  const { reason, message = "", details } = result.failure?.type === "status" ? result.failure.status : {};
  // These two reasons have no causes.
  const isNamespaceMissing = reason === "NotFound" && details?.kind === "namespaces";
  const subject = reason === "AlreadyExists" ? "name" : isNamespaceMissing ? "namespace" : undefined;
  if (subject && fields.some(({ id }) => id === subject)) return new Map([[subject, message]]);
  const causes = Map.groupBy(
    details?.causes ?? [],
    ({ field = "" }) => fieldAt(field, fields, values)?.id ?? "",
  );
  if ([...causes.keys()].every((id) => id === "")) return new Map([["", result.text]]);
  return new Map(
    [...causes].map(([id, own]) => [
      id,
      own
        // Show only the first name error: the API server repeats it for each field that contains the name.
        .slice(0, id === "name" ? 1 : undefined)
        .map((cause) => [cause.field, cause.message].filter(Boolean).join(": "))
        .join("\n"),
    ]),
  );
}
