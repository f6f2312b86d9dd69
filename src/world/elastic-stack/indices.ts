/** Elasticsearch indices: indexing, counting and word search. */
import { bodyOf, json, plain } from "../kit/responses";
import type { ProgramResponse, ProgramRequest } from "../kit/runtime";
import {
  at,
  compareText,
  matchesWildcards,
  isRecord,
  jsonOrText,
  textIn,
  textOrJson,
  parseWildcards,
} from "../kit/shared";
import { FileError, inColumns, type Files } from "../kit/shell";

const DATA = "/usr/share/elasticsearch/data";
/** Maximum documents per index. The oldest are dropped. */
const KEPT = 500;
const NAME = /^[a-z\d.][a-z\d._+-]*$/;

interface Hit {
  readonly _index: string;
  readonly _id: string;
  readonly _source: unknown;
}

interface Index {
  /** Number of generated ids. */
  made: number;
  hits: Hit[];
}

type Named = readonly (readonly [name: string, index: Index])[];

export const refusal = (status: number, type: string, reason: string): ProgramResponse =>
  json({ error: { type, reason }, status }, status);
const beyond = (what: string): ProgramResponse =>
  refusal(400, "illegal_argument_exception", `${what} is not simulated`);

/** Query parameters that are supported or safe to ignore. */
const PARAMETERS = /^(?:q|size|from|sort|format|v|pretty|refresh|timeout)$/;

const wordsOf = (text: string): readonly string[] => text.toLowerCase().match(/[\p{L}\d_]+/gu) ?? [];

/** A field's scalar values, including those in arrays and under dotted keys. An empty name selects all fields. */
function valuesOf(value: unknown, field: string): readonly unknown[] {
  if (Array.isArray(value)) return value.flatMap((one) => valuesOf(one, field));
  if (!isRecord(value)) return field === "" && value !== null ? [value] : [];
  return Object.entries(value).flatMap(([name, one]) =>
    field === "" || `${field}.`.startsWith(`${name}.`) ? valuesOf(one, field.slice(name.length + 1)) : [],
  );
}

/** Text fields match any of the words. Numbers, IDs and `FIELD.keyword` require an exact match. */
function having(field: string, text: string): (hit: Hit) => boolean {
  const [words, bare] = [new Set(wordsOf(text)), field.replace(/\.keyword$/, "")];
  const isIt = (value: unknown): boolean =>
    typeof value === "string" && bare === field
      ? wordsOf(value).some((word) => words.has(word))
      : String(value) === text || (field === "" && words.has(String(value)));
  return ({ _id, _source }) => (field === "_id" ? _id === text : valuesOf(_source, bare).some(isIt));
}

/** Builds a document predicate. Returns undefined for unsupported queries. */
function soughtIn(q: string | undefined, query: unknown): ((hit: Hit) => boolean) | undefined {
  if (q !== undefined && q !== "*" && q !== "*:*") {
    const [, field = "", text] = /^(?:([\w.@]+):(?=\S*$))?([\p{L}\d_ ]*)$/u.exec(q) ?? [];
    return text === undefined || /\b(?:AND|NOT)\b/.test(text)
      ? undefined
      : having(field, text.replaceAll(" OR ", " "));
  }
  if (query === undefined || at(query, "match_all") !== undefined) return () => true;
  const match = at(query, "match");
  const [field, text] = Object.entries(isRecord(match) ? match : {})[0] ?? [];
  return field === undefined || typeof text === "object" ? undefined : having(field, textOrJson(text));
}

/** Formats a `/_cat` table. */
export function columns(
  head: readonly string[],
  rows: readonly (readonly string[])[],
  query: ProgramRequest["query"],
): ProgramResponse {
  if (query["format"] === "json")
    return json(rows.map((row) => Object.fromEntries(head.map((name, i) => [name, row[i]]))));
  return plain(inColumns(query["v"] === undefined ? rows : [head, ...rows], 1));
}

/** Each index is a file in the data folder. */
export class Indices {
  readonly #files: Files;
  readonly #all = new Map<string, Index>();

  constructor(files: Files) {
    this.#files = files;
    for (const name of files.list(DATA) ?? []) {
      const kept = name.endsWith(".index") ? jsonOrText(files.read(`${DATA}/${name}`) ?? "") : undefined;
      const [made, hits] = [at(kept, "made"), at(kept, "hits")];
      if (typeof made === "number" && Array.isArray(hits))
        this.#all.set(name.slice(0, -6), { made, hits: hits.filter((one): one is Hit => isRecord(one)) });
    }
  }

  get isEmpty(): boolean {
    return this.#all.size === 0;
  }

  /** `hasOthers` is true if there are nodes to hold replicas. */
  handle(asked: ProgramRequest, hasOthers: boolean): ProgramResponse {
    const { method, path, query } = asked;
    const [name = "", verb, id] = path.split("/").filter((part) => part !== "");
    const text = bodyOf(asked);
    const isWrite = method === "POST" || method === "PUT";
    const other = Object.keys(query).find((key) => !PARAMETERS.test(key));
    if (other !== undefined) return beyond(`the parameter ${other}`);
    if (name === "_cat" && verb === "indices")
      return this.#with(id, (indices) => this.#table(indices, query, hasOthers ? "green" : "yellow"));
    if ((verb ?? name) === "_bulk" && isWrite) return this.#bulk(text, verb === undefined ? "" : name);
    if (/^_(?:search|count)$/.test(verb ?? name))
      return this.#with(verb && name, (indices) => this.#search(indices, asked, text));
    if (name.startsWith("_") || (verb ?? "_doc") !== "_doc") return beyond(`${method} ${path}`);
    if (!NAME.test(name)) return refusal(400, "invalid_index_name_exception", `Invalid index name [${name}]`);
    const index = this.#all.get(name);
    if (verb !== undefined && isWrite) {
      const done = this.#put(name, id, jsonOrText(text));
      this.#save(name);
      return done === undefined
        ? refusal(400, "mapper_parsing_exception", "failed to parse")
        : json(done, done.status);
    }
    if (method === "PUT") {
      if (index !== undefined)
        return refusal(400, "resource_already_exists_exception", `index [${name}] already exists`);
      this.#all.set(name, { made: 0, hits: [] });
    } else if (index === undefined)
      return refusal(404, "index_not_found_exception", `no such index [${name}]`);
    else if (method === "GET" && id !== undefined) {
      const hit = index.hits.find((one) => one._id === id);
      return json({ _index: name, _id: id, found: hit !== undefined, ...hit }, hit === undefined ? 404 : 200);
    } else if (method === "DELETE" && verb === undefined) this.#all.delete(name);
    else return beyond(`${method} ${path}`);
    this.#save(name);
    return json({ acknowledged: true });
  }

  /** Builds a response from the indices that match `names`, e.g. `logs-*,shop`. */
  #with(names = "_all", answer: (indices: Named) => ProgramResponse): ProgramResponse {
    const wanted = names.replace(/^_all$/, "*").split(/,|%2C/i);
    const missing = wanted.find((one) => !one.includes("*") && !this.#all.has(one));
    if (missing !== undefined) return refusal(404, "index_not_found_exception", `no such index [${missing}]`);
    if (wanted.some((one) => one.startsWith("-"))) return beyond("leaving out indices");
    return answer(
      [...this.#all].filter(([name]) =>
        wanted.some((one) => matchesWildcards(name, parseWildcards(one, "*"))),
      ),
    );
  }

  /** Returns undefined if the document is invalid. */
  #put(
    name: string,
    id: string | undefined,
    _source: unknown,
  ): { _index: string; _id: string; result: string; status: number } | undefined {
    if (!isRecord(_source) || !NAME.test(name)) return undefined;
    const index = this.#all.get(name) ?? { made: 0, hits: [] };
    this.#all.set(name, index);
    const _id = id ?? (++index.made).toString(36).padStart(20, "A");
    const before = id === undefined ? -1 : index.hits.findIndex((one) => one._id === id);
    if (before >= 0 || index.hits.length >= KEPT) index.hits.splice(Math.max(0, before), 1);
    index.hits.push({ _index: name, _id, _source });
    return {
      _index: name,
      _id,
      ...(before < 0 ? { result: "created", status: 201 } : { result: "updated", status: 200 }),
    };
  }

  #save(name: string): void {
    const index = this.#all.get(name);
    try {
      if (index === undefined) this.#files.remove(`${DATA}/${name}.index`);
      else this.#files.write(`${DATA}/${name}.index`, JSON.stringify(index));
    } catch (e) {
      // If the write fails, the documents remain in memory only.
      if (!(e instanceof FileError)) throw e;
    }
  }

  #bulk(text: string, usual: string): ProgramResponse {
    const lines = text
      .split("\n")
      .filter((line) => line !== "")
      .map(jsonOrText);
    const heads = lines.filter((_, i) => i % 2 === 0).map((line) => at(line, "index"));
    if (!heads.every(isRecord)) return beyond("an action other than index");
    const done = heads.map((head, i) =>
      this.#put(textIn(head, "_index") || usual, textIn(head, "_id") || undefined, lines[2 * i + 1]),
    );
    for (const name of new Set(done.flatMap((one) => one?._index ?? []))) this.#save(name);
    return json({
      took: 1,
      errors: done.includes(undefined),
      items: done.map((one) => ({ index: one ?? { status: 400 } })),
    });
  }

  #table(indices: Named, query: ProgramRequest["query"], health: string): ProgramResponse {
    const rows = indices.map(([index, { hits }]) => [health, "open", index, "1", "1", String(hits.length)]);
    return columns(["health", "status", "index", "pri", "rep", "docs.count"], rows, query);
  }

  #search(indices: Named, { path, query }: ProgramRequest, text: string): ProgramResponse {
    const body = text === "" ? {} : jsonOrText(text);
    const sought = soughtIn(query["q"], at(body, "query"));
    const [by = "", order] = query["sort"]?.split(":") ?? [];
    if (
      sought === undefined ||
      !isRecord(body) ||
      Object.keys(body).some((name) => name !== "query" && name !== "size")
    )
      return beyond("this query");
    const [from, size] = [Number(query["from"] ?? 0), Number(query["size"] ?? body["size"] ?? 10)];
    if (!(from >= 0 && size >= 0))
      return refusal(400, "illegal_argument_exception", "[from] and [size] cannot be negative");
    const found = indices.flatMap(([, { hits }]) => hits.filter(sought));
    if (path.endsWith("_count")) return json({ count: found.length });
    const keyOf = ({ _source }: Hit): unknown => at(_source, by);
    const sorted = found.toSorted(
      (a, b) =>
        Number(keyOf(a)) - Number(keyOf(b)) || compareText(textIn(a._source, by), textIn(b._source, by)),
    );
    const hits = (order === "desc" ? sorted.toReversed() : sorted).slice(from, from + size);
    return json({
      took: 1,
      timed_out: false,
      hits: { total: { value: found.length, relation: "eq" }, hits },
    });
  }
}
