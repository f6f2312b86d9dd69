/**
 * Field selectors: `spec.nodeName=worker-1,status.phase!=Failed` (apimachinery `pkg/fields/selector.go`).
 */
import { memoize } from "../../../shared/data/memoize";
import type { ResourceDefinition } from "../resource";
import { SelectorError } from "./selector";
import type { ApiObject } from "../types";

export interface FieldRequirement {
  readonly field: string;
  /** False for `!=`. */
  readonly equal: boolean;
  readonly value: string;
}

/** A compiled field selector of one resource. */
export interface FieldSelector {
  matches(obj: ApiObject): boolean;
  readonly empty: boolean;
  /** The exact value required of a field, if any. Used for watch dispatch and single-key reads. */
  exact(field: string): string | undefined;
  readonly requirements: readonly FieldRequirement[];
}

/** Parses the text. Throws `SelectorError` with upstream's message. */
export const parseFieldRequirements = memoize(1024, (text: string): readonly FieldRequirement[] =>
  splitTerms(text)
    .filter((term) => term !== "")
    .map(parseTerm),
);

/**
 * Compiles a field selector for a resource. Throws `SelectorError`: a malformed text, or
 * `field label not supported: X`.
 */
export function compileFieldSelector(resource: ResourceDefinition, text: string): FieldSelector {
  const requirements = text === "" ? [] : parseFieldRequirements(text);
  for (const { field } of requirements) {
    if (!resource.hasField(field)) throw new SelectorError(unsupported(resource, field));
  }
  return {
    requirements,
    empty: requirements.length === 0,
    matches(obj) {
      for (const { field, equal, value } of requirements) {
        if ((resource.fieldValue(obj, field) === value) !== equal) return false;
      }
      return true;
    },
    exact: (field) => requirements.find((r) => r.field === field && r.equal)?.value,
  };
}

/** Upstream's message depends on whether the kind has its own selectable fields. */
function unsupported(resource: ResourceDefinition, field: string): string {
  const common =
    resource.custom === undefined && resource.fieldNames.every((name) => name.startsWith("metadata."));
  return common
    ? `"${field}" is not a known field selector: only "metadata.name", "metadata.namespace"`
    : `field label not supported: ${field}`;
}

/** Splits at commas that no backslash escapes. */
function splitTerms(text: string): string[] {
  const terms: string[] = [];
  let start = 0;
  for (let i = 0; i < text.length; i++) {
    if (text[i] === "\\") i++;
    else if (text[i] === ",") {
      terms.push(text.slice(start, i));
      start = i + 1;
    }
  }
  terms.push(text.slice(start));
  return terms;
}

function parseTerm(term: string): FieldRequirement {
  for (let i = 0; i < term.length; i++) {
    if (term[i] === "!" && term[i + 1] === "=") {
      return { field: term.slice(0, i), equal: false, value: unescapeValue(term.slice(i + 2)) };
    }
    if (term[i] === "=") {
      const from = term[i + 1] === "=" ? i + 2 : i + 1;
      return { field: term.slice(0, i), equal: true, value: unescapeValue(term.slice(from)) };
    }
  }
  throw new SelectorError(`invalid selector: '${term}'; can't understand '${term}'`);
}

/** Unescapes `\\`, `\,` and `\=`. These characters are invalid unescaped. */
function unescapeValue(text: string): string {
  if (!/[\\=]/u.test(text)) return text;
  let made = "";
  for (let i = 0; i < text.length; i++) {
    const c = text[i]!;
    // Upstream prints the character code.
    if (c === "=") throw new SelectorError("invalid field selector: unescaped character in value: 61");
    if (c !== "\\") {
      made += c;
      continue;
    }
    const next = text[++i];
    if (next !== "\\" && next !== "," && next !== "=") {
      throw new SelectorError(`invalid field selector: invalid escape sequence: \\${next ?? ""}`);
    }
    made += next;
  }
  return made;
}
