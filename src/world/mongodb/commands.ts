/** Evaluates MongoDB shell call chains, such as `db.pets.find({ … }).sort({ … })`. */
import { formatTime } from "../kit/api";
import type { Process } from "../kit/kernel";
import { isRecord, listIn, own, recordsIn, textIn } from "../kit/shared";
import { matches, projected, sorted, updated, type Store } from "./collections";
import { Nested, objectId, type Chain, type Link } from "./reader";
import { MongoError, type Document, type Value } from "./values";

/** The results of a query, which are printed individually. */
export class Cursor {
  readonly documents: readonly Document[];
  readonly #fields: Value;

  constructor(documents: readonly Document[], fields?: Value) {
    this.documents = documents;
    this.#fields = fields;
  }

  /** Returns a cursor over other documents with the same projection. */
  with(documents: readonly Document[]): Cursor {
    return new Cursor(documents, this.#fields);
  }

  /** The projected documents. */
  get wanted(): readonly Document[] {
    return this.documents.map((one) => projected(one, this.#fields));
  }
}

/** A write's result in the legacy shell. */
export class WriteResult {
  readonly name: string;
  readonly count: number;
  readonly now: Value;

  constructor(name: string, count: number, now: Value) {
    this.name = name;
    this.count = count;
    this.now = now;
  }
}

/** A replica set. The first member is the primary. */
export interface Replicas {
  readonly name: string;
  readonly members: readonly string[];
}

export interface Place {
  readonly store: Store;
  readonly process: Process;
  readonly version: string;
  readonly host: string;
  database: string;
  /** Undefined for a standalone server. Has no members until the replica set is initiated. */
  readonly replicas: Replicas | undefined;
  readonly setReplicas: (members: readonly string[]) => void;
  /** Notifies the other members that a collection changed. */
  readonly changed: (database: string, name: string) => void;
  readonly print: (text: string) => void;
  readonly show: (value: Value) => string;
}

const notHere = (name: string): MongoError =>
  new MongoError(`${name} is not a function that the simulation knows`, "TypeError");

const isPrimary = ({ replicas, host }: Place): boolean =>
  replicas === undefined || replicas.members[0]?.split(/[.:]/)[0] === host;

type Method<T = Value> = (
  place: Place,
  at: { readonly database: string; readonly name: string },
  args: readonly Value[],
) => T;

function save(place: Place, at: { database: string; name: string }, documents: readonly Document[]): void {
  if (!isPrimary(place)) throw new MongoError("not primary");
  place.store.write(at.database, at.name, documents);
  place.changed(at.database, at.name);
}

const insert: Method = (place, at, [given]) => {
  const documents = [...place.store.read(at.database, at.name)];
  const ids: Value[] = [];
  for (const one of Array.isArray(given) ? recordsIn(given) : [isRecord(given) ? given : {}]) {
    const id = one["_id"] ?? objectId(place.process);
    if (documents.some((other) => JSON.stringify(other["_id"]) === JSON.stringify(id)))
      throw new MongoError(
        `E11000 duplicate key error collection: ${at.database}.${at.name} index: _id_ dup key: ` +
          place.show({ _id: id }),
      );
    documents.push({ _id: id, ...one });
    ids.push(id);
  }
  save(place, at, documents);
  return ids;
};

const change =
  (many: boolean): Method =>
  (place, at, [filter, how, options]) => {
    const documents = place.store.read(at.database, at.name);
    const found = documents.filter((one) => matches(one, filter)).slice(0, many ? undefined : 1);
    if (found.length === 0 && isRecord(options) && options["upsert"] === true) {
      const fresh = updated({ _id: objectId(place.process), ...(isRecord(filter) ? filter : {}) }, how);
      save(place, at, [...documents, fresh]);
      return {
        acknowledged: true,
        insertedId: fresh["_id"],
        matchedCount: 0,
        modifiedCount: 0,
        upsertedCount: 1,
      };
    }
    const next = documents.map((one) => (found.includes(one) ? updated(one, how) : one));
    save(place, at, next);
    const modifiedCount = next.filter(
      (one, i) => JSON.stringify(one) !== JSON.stringify(documents[i]),
    ).length;
    return {
      acknowledged: true,
      insertedId: null,
      matchedCount: found.length,
      modifiedCount,
      upsertedCount: 0,
    };
  };

const remove =
  (many: boolean): Method =>
  (place, at, [filter]) => {
    const documents = place.store.read(at.database, at.name);
    const gone = documents.filter((one) => matches(one, filter)).slice(0, many ? undefined : 1);
    save(
      place,
      at,
      documents.filter((one) => !gone.includes(one)),
    );
    return { acknowledged: true, deletedCount: gone.length };
  };

const find: Method<Cursor> = ({ store }, { database, name }, [filter, fields]) =>
  new Cursor(
    store.read(database, name).filter((one) => matches(one, filter)),
    fields,
  );

const count: Method = (place, at, args) => find(place, at, args).documents.length;

/** Supports the pipeline stages that tutorials use. */
const aggregate: Method = (place, at, [steps]) => {
  let documents = place.store.read(at.database, at.name);
  for (const step of recordsIn(steps))
    for (const [name, how] of Object.entries(step)) {
      if (name === "$match") documents = documents.filter((one) => matches(one, how));
      else if (name === "$sort") documents = sorted(documents, how);
      else if (name === "$limit") documents = documents.slice(0, Number(how));
      else if (name === "$sample") documents = documents.slice(0, Number(isRecord(how) ? how["size"] : 1));
      else if (name === "$count") documents = [{ [String(how)]: documents.length }];
      else throw new MongoError(`Unrecognized pipeline stage name: '${name}'`);
    }
  return new Cursor(documents);
};

/** Converts a list to an object keyed by index. */
const numbered = (list: readonly Value[]): Document => Object.fromEntries(list.entries());

const METHODS: Readonly<Record<string, Method>> = {
  insertOne: (place, at, args) => {
    const [insertedId] = listIn(insert(place, at, args));
    return { acknowledged: true, insertedId };
  },
  insertMany: (place, at, args) => ({
    acknowledged: true,
    insertedIds: numbered(listIn(insert(place, at, args))),
  }),
  insert(place, at, args) {
    const ids = listIn(insert(place, at, args));
    return new WriteResult("nInserted", ids.length, { acknowledged: true, insertedIds: numbered(ids) });
  },
  find,
  findOne: (place, at, args) => find(place, at, args).wanted[0] ?? null,
  aggregate,
  countDocuments: count,
  count,
  estimatedDocumentCount: count,
  updateOne: change(false),
  updateMany: change(true),
  deleteOne: remove(false),
  deleteMany: remove(true),
  remove(place, at, args) {
    const now = remove(true)(place, at, args);
    return new WriteResult("nRemoved", Number(isRecord(now) ? now["deletedCount"] : 0), now);
  },
  distinct: ({ store }, { database, name }, [key]) => [
    ...new Set(store.read(database, name).map((one) => own(one, String(key)))),
  ],
  createIndex: (_place, _at, [keys]) =>
    Object.entries(isRecord(keys) ? keys : {})
      .map(([key, way]) => `${key}_${String(way)}`)
      .join("_"),
  drop(place, at) {
    const isGone = place.store.drop(at.database, at.name);
    place.changed(at.database, at.name);
    return isGone;
  },
};

/** Cursor methods. */
function ofCursor(place: Place, cursor: Cursor, { name, args = [] }: Link): Value {
  const { documents, wanted } = cursor;
  switch (name) {
    case "pretty":
      return cursor;
    case "sort":
      return cursor.with(sorted(documents, args[0]));
    case "limit":
      return cursor.with(documents.slice(0, Number(args[0]) || undefined));
    case "skip":
      return cursor.with(documents.slice(Number(args[0]) || 0));
    case "count":
    case "size":
    case "itcount":
      return documents.length;
    case "toArray":
      return wanted;
    case "next":
      return wanted[0] ?? null;
    case "forEach":
      for (const one of wanted) place.print(place.show(one));
      return undefined;
    default:
      throw notHere(name);
  }
}

const hello = (place: Place): Document => ({
  isWritablePrimary: isPrimary(place),
  ...(place.replicas === undefined
    ? {}
    : { setName: place.replicas.name, hosts: place.replicas.members, primary: place.replicas.members[0] }),
  localTime: { $date: formatTime(place.process.wallTime) },
  ok: 1,
});

/** Database methods. */
function ofDatabase(place: Place, database: string, { name, args = [] }: Link): Value {
  const { store } = place;
  const [first] = args;
  switch (name) {
    case "runCommand":
    case "adminCommand": {
      const command =
        typeof first === "string" ? first : (Object.keys(isRecord(first) ? first : {})[0] ?? "");
      if (/^(?:hello|isMaster)$/i.test(command)) return hello(place);
      if (command === "replSetGetStatus") return ofReplicas(place, { name: "status", args: [] });
      return { ok: 1 };
    }
    case "hello":
    case "isMaster":
      return hello(place);
    case "serverStatus":
    case "stats":
      return { host: place.host, version: place.version, process: "mongod", ok: 1 };
    case "version":
      return place.version;
    case "getName":
      return database;
    case "getCollectionNames":
      return store.collections(database);
    case "createCollection":
      save(place, { database, name: String(first) }, store.read(database, String(first)));
      return { ok: 1 };
    case "createUser": {
      const at = { database: "admin", name: "system.users" };
      const { user, pwd } = isRecord(first) ? first : {};
      save(place, at, [
        ...store.read(at.database, at.name),
        { _id: `${database}.${String(user)}`, user, pwd },
      ]);
      return { ok: 1 };
    }
    case "shutdownServer":
      return place.process.exit(0, "Completed");
    case "dropDatabase":
      for (const one of store.collections(database)) METHODS["drop"]?.(place, { database, name: one }, []);
      return { ok: 1, dropped: database };
    default:
      throw notHere(`db.${name}`);
  }
}

function ofReplicas(place: Place, { name, args = [] }: Link): Value {
  const { replicas } = place;
  if (replicas === undefined) throw new MongoError("not running with --replSet");
  const { members } = replicas;
  if (name === "initiate") {
    if (members.length > 0) throw new MongoError("already initialized");
    const given = recordsIn(isRecord(args[0]) ? args[0]["members"] : undefined).map((one) =>
      textIn(one, "host"),
    );
    place.setReplicas(given.length === 0 ? [`${place.host}:27017`] : given);
    return { ok: 1 };
  }
  if (members.length === 0) throw new MongoError("no replset config has been received");
  const all = members.map((host, id) => ({ _id: id, host }));
  switch (name) {
    case "add":
    case "remove": {
      const host = typeof args[0] === "string" ? args[0] : textIn(args[0], "host");
      const full = host.includes(":") ? host : `${host}:27017`;
      const others = members.filter((one) => one !== full);
      place.setReplicas(name === "add" ? [...others, full] : others);
      return { ok: 1 };
    }
    case "conf":
    case "config":
      return { _id: replicas.name, version: members.length, members: all };
    case "status":
      return {
        set: replicas.name,
        date: { $date: formatTime(place.process.wallTime) },
        myState: isPrimary(place) ? 1 : 2,
        members: all.map(({ _id, host }) => ({
          _id,
          name: host,
          health: 1,
          state: _id === 0 ? 1 : 2,
          stateStr: _id === 0 ? "PRIMARY" : "SECONDARY",
        })),
        ok: 1,
      };
    case "secondaryOk":
    case "slaveOk":
      return undefined;
    default:
      return ofDatabase(place, "admin", { name, args });
  }
}

/** Evaluates a call chain from left to right. */
export function follow(place: Place, chain: Chain): Value {
  const known = (value: Value): Value => (value instanceof Nested ? follow(place, value.chain) : value);
  const [first, ...rest] = chain.map(({ name, args }) =>
    args === undefined ? { name } : { name, args: args.map(known) },
  );
  if (first === undefined) return undefined;
  let links: readonly Link[] = rest;
  let value: Value;
  if (first.name === "db" && first.args === undefined) {
    let { database } = place;
    while (/^get(?:SiblingDB|DB)$/.test(links[0]?.name ?? "")) {
      database = String(links[0]?.args?.[0]);
      links = links.slice(1);
    }
    const called = links.findIndex(({ args }) => args !== undefined);
    if (called < 0) return [database, ...links.map(({ name }) => name)].join(".");
    const [link, next] = [links[called], links[called + 1]];
    if (link === undefined) return undefined;
    if (link.name === "getCollection" && next !== undefined) {
      value = ofCollection(place, { database, name: String(link.args?.[0]) }, next);
      links = links.slice(called + 2);
    } else {
      const name = links.slice(0, called).map((one) => one.name);
      value =
        called === 0
          ? ofDatabase(place, database, link)
          : ofCollection(place, { database, name: name.join(".") }, link);
      links = links.slice(called + 1);
    }
  } else if (first.name === "rs" && rest[0] !== undefined) {
    value = ofReplicas(place, rest[0]);
    links = rest.slice(1);
  } else if (/^print(?:json)?$/.test(first.name)) {
    const [text] = first.args ?? [];
    place.print(typeof text === "string" ? text : place.show(text));
  } else if (first.name !== "sleep") throw new MongoError(`${first.name} is not defined`, "ReferenceError");
  for (const link of links) {
    if (value instanceof Cursor) value = ofCursor(place, value, link);
    else if (Array.isArray(value))
      value = link.name === "length" ? value.length : listIn(value)[Number(link.name)];
    else value = isRecord(value) ? own(value, link.name) : undefined;
  }
  return value;
}

function ofCollection(
  place: Place,
  at: { database: string; name: string },
  { name, args = [] }: Link,
): Value {
  const method = own(METHODS, name);
  if (method === undefined) throw notHere(`db.${at.name}.${name}`);
  return method(place, at, args);
}
