/** `replacements` and the older `vars`: copy a value from one object into fields of others. */
import { isRecord } from "../../../shared/data/record";
import { fail } from "../cli/failure";
import { dictsOf, listOf } from "./kustomization";
import { isCalled, kindOf, namespaceOf, scalarText, textOf, type Dict, type Resource } from "./resource";

export function replaceFields(all: readonly Resource[], kustomization: Dict): void {
  for (const { source, targets } of dictsOf(kustomization, "replacements")) {
    if (!isRecord(source)) throw fail("replacements must specify a source and at least one target");
    const [from, ...others] = all.filter((resource) => matchesSelector(resource, source));
    if (from === undefined || others.length > 0)
      throw fail(
        `${from === undefined ? "nothing selected by" : "multiple matches for selector"} ${describe(source)}`,
      );
    const path = textOf(source["fieldPath"]) || "metadata.name";
    const value = read(from.object, split(path));
    if (value === undefined)
      throw fail(`fieldPath \`${path}\` is missing for replacement source ${describe(source)}`);
    for (const target of [targets ?? []].flat().filter(isRecord)) fill(all, target, value);
  }
}

/** A `vars` entry, which refers to a field of an object. */
export interface Variable {
  readonly name: string;
  readonly from: Resource | undefined;
  readonly path: string;
}

export const variablesOf = (all: readonly Resource[], kustomization: Dict): readonly Variable[] =>
  dictsOf(kustomization, "vars").map(({ name, objref, fieldref }) => ({
    name: textOf(name),
    from: all.find((resource) => isRecord(objref) && matchesSelector(resource, objref)),
    path: textOf(at(fieldref, "fieldPath") ?? at(fieldref, "fieldpath")) || "metadata.name",
  }));

/** Variables are substituted only within these fields. */
const WITH_VARIABLES = /^(?:annotations|args|command|env|host|hosts|labels|mountPath|secretName|server)$/;

/** Substitutes `$(NAME)` references. */
export function fillVariables(all: readonly Resource[], variables: readonly Variable[]): void {
  for (const { name, from, path } of variables) {
    if (from === undefined)
      throw fail(`var '${name}' cannot be mapped to a field in the set of known resources`);
    const value = read(from.object, split(path.replace(/\[(\d+)\]/g, ".$1")));
    if (value === undefined)
      throw fail(`field specified in var '${name}' not found in corresponding resource`);
    const visit = (owner: unknown, counts: boolean): void => {
      for (const [key, member] of isRecord(owner) || Array.isArray(owner) ? Object.entries(owner) : []) {
        const here = counts || WITH_VARIABLES.test(key);
        if (here && typeof member === "string")
          write(
            owner,
            key,
            member.replaceAll(`$(${name})`, () => scalarText(value)),
          );
        else visit(member, here);
      }
    };
    for (const { object } of all) visit(object, false);
  }
}

function fill(all: readonly Resource[], target: Dict, value: unknown): void {
  const select = isRecord(target["select"]) ? target["select"] : {};
  const options = isRecord(target["options"]) ? target["options"] : {};
  const isRejected = (one: Resource): boolean =>
    dictsOf(target, "reject").some((other) => matchesSelector(one, other));
  for (const resource of all.filter((one) => matchesSelector(one, select) && !isRejected(one)))
    for (const path of listOf(target, "fieldPaths").map(String)) {
      const parts = split(path);
      const last = parts.pop() ?? "";
      const owners = reach(resource.object, parts);
      const found = owners.filter((owner) => options["create"] === true || at(owner, last) !== undefined);
      if (found.length === 0) throw fail(`unable to find field "${path}" in replacement target`);
      for (const owner of found) write(owner, last, piece(at(owner, last), value, options));
    }
}

/** Applies the `delimiter` and `index` options, which replace one segment of a string. */
function piece(old: unknown, value: unknown, { delimiter, index }: Dict): unknown {
  if (textOf(delimiter) === "") return value;
  const parts = String(old).split(textOf(delimiter));
  parts[Number(index ?? 0)] = String(value);
  return parts.join(textOf(delimiter));
}

const describe = ({ kind, name, namespace }: Dict): string =>
  `${textOf(kind) || "[noKind]"}.[noVer].[noGrp]/${textOf(name) || "[noName]"}.${textOf(namespace) || "[noNs]"}`;

const matchesSelector = (resource: Resource, { kind, name, namespace }: Dict): boolean =>
  (textOf(kind) === "" || kindOf(resource) === kind) &&
  (textOf(name) === "" || isCalled(resource, textOf(name))) &&
  (textOf(namespace) === "" || namespaceOf(resource) === namespace);

/** Splits a field path such as `a.b\.c.[name=x].0`. */
const split = (path: string): string[] =>
  (path.match(/(?:\[[^\]]*\]|\\.|[^.\\])+/g) ?? []).map((part) => part.replace(/\\(.)/g, "$1"));

function items(owner: unknown, part: string): unknown[] {
  if (Array.isArray(owner)) {
    const [, key, value] = /^\[([^=]+)=(.*)\]$/.exec(part) ?? [];
    if (part === "*") return owner;
    if (key !== undefined) return owner.filter((item) => isRecord(item) && String(item[key]) === value);
  }
  const found = at(owner, part);
  return found === undefined ? [] : [found];
}

function reach(owner: unknown, parts: readonly string[]): unknown[] {
  return parts.reduce<unknown[]>((owners, part) => owners.flatMap((one) => items(one, part)), [owner]);
}

const read = (owner: unknown, parts: readonly string[]): unknown => reach(owner, parts)[0];

function at(owner: unknown, key: string): unknown {
  if (Array.isArray(owner)) return owner[Number(key)] as unknown;
  return isRecord(owner) && Object.hasOwn(owner, key) ? owner[key] : undefined;
}

function write(owner: unknown, key: string, value: unknown): void {
  if (Array.isArray(owner)) owner[Number(key)] = value;
  else if (isRecord(owner) && key !== "__proto__") owner[key] = value;
}
