/** Collections of documents: each is a file in the data folder. */
import { compareText, isRecord, listIn, own, readJson, recordsIn } from "../kit/shared";
import type { Folders } from "../kit/shell";
import { MongoError, type Document, type Value } from "./values";

/** Looks up a dotted path such as `address.city`. */
const at = (document: Value, path: string): Value =>
  path
    .split(".")
    .reduce<Value>((from, key) => (isRecord(from) ? own(from, key) : listIn(from)[Number(key)]), document);

const same = (a: Value, b: Value): boolean => JSON.stringify(a ?? null) === JSON.stringify(b ?? null);

function order(a: Value, b: Value): number {
  if (typeof a === "number" && typeof b === "number") return a - b;
  return compareText(JSON.stringify(a ?? null), JSON.stringify(b ?? null));
}

const OPERATORS: Readonly<Record<string, (value: Value, wanted: Value) => boolean>> = {
  $eq: same,
  $ne: (value, wanted) => !same(value, wanted),
  $gt: (value, wanted) => value !== undefined && order(value, wanted) > 0,
  $gte: (value, wanted) => value !== undefined && order(value, wanted) >= 0,
  $lt: (value, wanted) => value !== undefined && order(value, wanted) < 0,
  $lte: (value, wanted) => value !== undefined && order(value, wanted) <= 0,
  $in: (value, wanted) => listIn(wanted).some((one) => same(value, one)),
  $nin: (value, wanted) => !listIn(wanted).some((one) => same(value, one)),
  $exists: (value, wanted) => (value !== undefined) === Boolean(wanted),
};

function fits(value: Value, wanted: Value): boolean {
  const operators = isRecord(wanted) ? Object.entries(wanted).filter(([key]) => key.startsWith("$")) : [];
  if (operators.length === 0 || !isRecord(wanted) || "$oid" in wanted || "$date" in wanted)
    return same(value, wanted) || listIn(value).some((one) => same(one, wanted));
  return operators.every(([name, one]) => {
    const operator = own(OPERATORS, name);
    if (operator === undefined) throw new MongoError(`unknown operator: ${name}`);
    return operator(value, one);
  });
}

/** True if a document matches a filter. */
export function matches(document: Document, filter: Value): boolean {
  return Object.entries(isRecord(filter) ? filter : {}).every(([key, wanted]) => {
    if (key === "$and") return recordsIn(wanted).every((one) => matches(document, one));
    if (key === "$or") return recordsIn(wanted).some((one) => matches(document, one));
    return fits(at(document, key), wanted);
  });
}

export function sorted(documents: readonly Document[], by: Value): readonly Document[] {
  const keys = Object.entries(isRecord(by) ? by : {});
  return documents.toSorted((a, b) => {
    for (const [key, way] of keys) {
      const difference = order(at(a, key), at(b, key));
      if (difference !== 0) return difference * (Number(way) || 1);
    }
    return 0;
  });
}

/** Applies an inclusion or exclusion projection. */
export function projected(document: Document, fields: Value): Document {
  if (!isRecord(fields) || Object.keys(fields).length === 0) return document;
  const wants = Object.entries(fields).some(([key, value]) => key !== "_id" && Boolean(value));
  return Object.fromEntries(
    Object.entries(document).filter(([key]) =>
      key in fields ? Boolean(fields[key]) : !wants || key === "_id",
    ),
  );
}

export function updated(document: Document, change: Value): Document {
  if (!isRecord(change)) throw new MongoError("the update operation document must contain atomic operators");
  const next: Record<string, Value> = { ...document };
  for (const [operator, fields] of Object.entries(change)) {
    if (!operator.startsWith("$"))
      throw new MongoError("Update document requires atomic operators", "MongoInvalidArgumentError");
    for (const [key, value] of Object.entries(isRecord(fields) ? fields : {})) {
      if (operator === "$set") next[key] = value;
      else if (operator === "$unset") delete next[key];
      else if (operator === "$inc") next[key] = Number(next[key] ?? 0) + Number(value);
      else if (operator === "$push") next[key] = [...listIn(next[key]), value];
      else throw new MongoError(`Unknown modifier: ${operator}`);
    }
  }
  return next;
}

export class Store {
  readonly #files: Folders;
  readonly #folder: string;

  constructor(files: Folders, folder: string) {
    this.#files = files;
    this.#folder = folder;
  }

  #path(database: string, name: string): string {
    return `${this.#folder}/${database}/${name}.json`;
  }

  databases(): readonly string[] {
    const folders = (this.#files.list(this.#folder) ?? []).filter((one) => one.endsWith("/"));
    return folders.map((one) => one.slice(0, -1)).filter((name) => this.collections(name).length > 0);
  }

  collections(database: string): readonly string[] {
    const files = this.#files.list(`${this.#folder}/${database}`) ?? [];
    return files.filter((one) => one.endsWith(".json")).map((one) => one.slice(0, -".json".length));
  }

  read(database: string, name: string): readonly Document[] {
    return recordsIn(readJson(this.#files.read(this.#path(database, name)) ?? ""));
  }

  write(database: string, name: string, documents: readonly Document[]): void {
    this.#files.write(this.#path(database, name), JSON.stringify(documents));
  }

  drop(database: string, name: string): boolean {
    return this.#files.remove(this.#path(database, name));
  }
}
