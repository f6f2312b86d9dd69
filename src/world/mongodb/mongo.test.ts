import { expect, it } from "vitest";
import { ContainerMachine } from "../../testing/harness/containers";

const machine = new ContainerMachine();
const mongo = machine.run("mongo:8");
const ask = (text: string, ...more: readonly string[]): string =>
  mongo.exec("mongosh", "--quiet", ...more, "--eval", text).output.trimEnd();

it("stores and queries documents, and prints them in mongosh's format", () => {
  expect(ask("db.pets.insertOne({ name: 'Ada', age: 3 })", "zoo")).toMatch(
    /^\{\n {2}acknowledged: true,\n {2}insertedId: ObjectId\('[\da-f]{24}'\)\n\}$/,
  );
  ask('db.pets.insertMany([{ _id: 1, name: "Bob", age: 1, tags: ["old"], }, { _id: 2, name: "Cy" }])', "zoo");
  expect(ask("db.pets.find({ age: { $lt: 3 } })", "zoo")).toBe(
    "[ { _id: 1, name: 'Bob', age: 1, tags: [ 'old' ] } ]",
  );
  expect(ask('db.getSiblingDB("zoo").pets.countDocuments()')).toBe("3");
  expect(ask("db.pets.updateOne({ _id: 2 }, { $set: { age: 9 } }).modifiedCount", "zoo")).toBe("1");
  expect(
    ask("db.pets.find({}, { _id: 0, name: 1 }).sort({ age: -1 }).limit(1).toArray()[0].name", "zoo"),
  ).toBe("Cy");
  expect(ask("db.pets.deleteMany({ _id: { $in: [1, 2] } })", "zoo")).toBe(
    "{ acknowledged: true, deletedCount: 2 }",
  );
  expect(ask("show dbs")).toMatch(/^admin {3}\S+ KiB\nconfig[^]*\nzoo /);
});

it.each([
  ["db.pets.frob()", "TypeError: db.pets.frob is not a function"],
  ["db.pets.insertOne({ _id: 1 }); db.pets.insertOne({ _id: 1 })", "E11000 duplicate key error"],
  ["db.pets.find({", "SyntaxError: Unexpected end of input"],
  ["frob", "ReferenceError: frob is not defined"],
  ["rs.initiate()", "MongoServerError: not running with --replSet"],
])("rejects %s", (text, error) => {
  expect(ask(text)).toContain(error);
});

it("requires authentication once a root user is configured", () => {
  const env = ["USERNAME", "PASSWORD"].map((name) => ({ name: `MONGO_INITDB_ROOT_${name}`, value: "root" }));
  const shut = machine.run("mongo:7", { env });
  const tell = (...words: readonly string[]): string =>
    shut.exec("mongosh", "--quiet", "--eval", "db.a.countDocuments()", ...words).output;
  expect(tell()).toContain("requires authentication");
  expect(tell("-u", "root", "-p", "wrong")).toContain("Authentication failed");
  expect(tell("-u", "root", "-p", "root")).toBe("0");
  expect(tell("mongodb://r%6Fot:ro%6Ft@127.0.0.1/")).toBe("0");
});

it("keeps the root user of its first start after the variables are removed", () => {
  const env = ["USERNAME", "PASSWORD"].map((name) => ({ name: `MONGO_INITDB_ROOT_${name}`, value: "root" }));
  const mounts = [{ containerPath: "/data/db", hostPath: "/kept-root" }];
  machine.run("mongo:7", { env, mounts }).stop();
  const again = machine.run("mongo:7", { args: ["--auth"], mounts });
  const logins = [[], ["-u", "root", "-p", "wrong"], ["-u", "root", "-p", "root"]];
  expect(logins.map((login) => again.exec("mongosh", ...login, "--eval", "show dbs").exitCode)).toEqual([
    1, 1, 0,
  ]);
});

it("replicates to secondaries, which reject writes", () => {
  const args = ["--replSet", "rs0", "--bind_ip_all"];
  const second = machine.run("mongo:8", { args });
  const first = machine.run("mongo:8", { args }, { hosts: [`${second.ip}\t${second.name}`] });
  const at = (one: typeof first, text: string): string => {
    const { output } = one.exec("mongosh", "--quiet", "--eval", text);
    machine.wait(1);
    return output.trimEnd();
  };
  const members = [first, second].map(({ name }, _id) => `{ _id: ${_id}, host: "${name}:27017" }`);
  expect(at(first, `rs.initiate({ _id: "rs0", members: [${members.join()}] })`)).toBe("{ ok: 1 }");
  at(first, "db.pets.insertOne({ _id: 1 })");
  expect(at(second, "db.pets.find()")).toBe("[ { _id: 1 } ]");
  expect(at(second, "db.pets.insertOne({ _id: 2 })")).toBe("MongoServerError: not primary");
  expect(at(second, "rs.status().members[1].stateStr")).toBe("SECONDARY");
});

it.each([
  "numactl --interleave=all mongod --bind_ip_all",
  "numactl -i all mongod",
  "gosu mongodb mongod",
  "gosu mongodb numactl --interleave all mongod",
])("starts the server with %s", (line) => {
  const server = machine.run("mongo:6.0", { command: line.split(" ") });
  expect(server.exec("mongosh", "--quiet", "--eval", "db.a.countDocuments()").output).toBe("0");
});
