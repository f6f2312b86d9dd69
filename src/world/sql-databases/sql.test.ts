import { expect, it } from "vitest";
import { ContainerMachine } from "../../testing/harness/containers";
import { statementsIn } from "./reader";

const machine = new ContainerMachine();
const variables = (given: Readonly<Record<string, string>>) => ({
  env: Object.entries(given).map(([name, value]) => ({ name, value })),
});

const mysql = machine.run("mysql:8.4", variables({ MYSQL_ROOT_PASSWORD: "secret", MYSQL_DATABASE: "shop" }));
const ask = (text: string, ...more: readonly string[]) =>
  mysql.exec("mysql", "-psecret", ...more, "-e", text, "shop").output.replace(/^mysql: \[Warning\].*\n?/, "");

const postgres = machine.run("postgres:17", variables({ POSTGRES_PASSWORD: "secret", POSTGRES_DB: "shop" }));
const tell = (text: string, ...more: readonly string[]) =>
  postgres.exec("psql", "-U", "postgres", "-d", "shop", ...more, "-c", text).output.trimEnd();

it("mysql stores and queries tables", () => {
  ask("CREATE TABLE pets (id INT AUTO_INCREMENT PRIMARY KEY, name VARCHAR(20) NOT NULL, age INT DEFAULT 1)");
  ask(
    "INSERT INTO pets (name, age) VALUES ('Ada', 3), ('Bob; \\'B\\'', NULL); INSERT INTO pets (name) VALUES ('Cy')",
  );
  expect(ask("SELECT * FROM pets")).toBe("id\tname\tage\n1\tAda\t3\n2\tBob; 'B'\tNULL\n3\tCy\t1");
  expect(ask("select name from pets where age is not null and id < 9 order by name desc limit 1")).toBe(
    "name\nCy",
  );
  expect(ask("select count(*), max(age) as oldest from pets", "-N")).toBe("3\t3");
  ask("update pets set age = age + 1 where name = 'ada'; delete from pets where id in (2, 7)");
  expect(ask("select name, age from pets where name like 'a%' or not age <> 1", "-s")).toBe("Ada\t4\nCy\t1");
  expect(ask("select name, age from pets limit 1", "-t")).toBe(
    "+------+------+\n| name | age  |\n+------+------+\n| Ada  |    4 |\n+------+------+",
  );
  expect(ask("describe pets")).toContain("id\tint\tNO\tPRI\tNULL\tauto_increment\n");
  expect(ask("show databases; show tables")).toMatch(/^Database\n[^]*\nshop\nsys\nTables_in_shop\npets$/);
});

it.each([
  ["select * from nobody", "ERROR 1146 (42S02) at line 1: Table 'shop.nobody' doesn't exist"],
  ["select 1;\nselect nothing from pets", "Unknown column 'nothing' in 'field list'"],
  ["insert into pets (id, name) values (1, 'x')", "Duplicate entry '1' for key 'pets.PRIMARY'"],
  ["insert into pets (name) values (null)", "ERROR 1048 (23000) at line 1: Column 'name' cannot be null"],
  [
    "insert into pets (name, age) values ('x', 'old')",
    "ERROR 1366 (HY000) at line 1: Incorrect integer value",
  ],
  ["selec 1", "near 'selec 1' at line 1"],
  ["select name from pets group by name", "ERROR 1235 (42000) at line 1:"],
  ["use nowhere", "ERROR 1049 (42000) at line 1: Unknown database 'nowhere'"],
  ["select frob(1)", "FUNCTION shop.frob does not exist"],
])("mysql rejects %s", (text, error) => {
  expect(ask(text)).toContain(error);
});

it("mysql rejects expressions that are nested too deeply", () => {
  for (const text of [`select ${"(".repeat(9999)}`, `select 1${" is null".repeat(9999)}`])
    expect(ask(text)).toContain("ERROR 1436 (HY000) at line 1: Thread stack overrun");
});

it("mysql authenticates by password, including over the network", () => {
  const client = machine.run("mysql:8", { command: ["sleep", "1000"] }, { hosts: [`${mysql.ip}\tdb`] });
  expect(
    client.exec("mysql", "-hdb", "-uroot", "-psecret", "-Nse", "select database() is null, 1 + 2 * 3").output,
  ).toMatch(/(^|\n)1\t7$/);
  const wrong = client.exec("mysql", "-h", "db", "-pwrong", "-e", "select 1");
  expect(wrong.exitCode).toBe(1);
  expect(wrong.output).toContain(
    `ERROR 1045 (28000): Access denied for user 'root'@'${client.ip}' (using password: YES)`,
  );
  expect(client.exec("mysql", "-h", "nobody", "-e", "select 1").output).toContain("ERROR 2005 (HY000)");
  expect(client.exec("mysql", "-e", "select 1").output).toContain("ERROR 2002 (HY000)");
});

it("psql prints results in its own table format", () => {
  expect(tell("create table pets (id serial primary key, name varchar(20) not null, tame boolean)")).toBe(
    "CREATE TABLE",
  );
  expect(tell("insert into pets (name, tame) values ('Ada', true), ('Bob', null)")).toBe("INSERT 0 2");
  expect(tell("select id, name, tame from pets")).toBe(
    " id | name | tame \n----+------+------\n  1 | Ada  | t\n  2 | Bob  | \n(2 rows)",
  );
  expect(tell("select count(*) from pets", "-tA")).toBe("2");
  expect(tell("\\dt")).toContain(" public | pets | table | postgres\n(1 row)");
  expect(tell("\\d pets")).toContain('    "pets_pkey" PRIMARY KEY, btree (id)');
  expect(tell("\\l")).toContain(" shop ");
  expect(tell("select * from nobody")).toBe(
    'ERROR:  relation "nobody" does not exist\nLINE 1: select * from nobody\n                      ^',
  );
  expect(postgres.exec("psql", "-c", "select 1").output).toContain('FATAL:  role "root" does not exist');
  const address = (password: string) => `postgresql://postgres:${password}@${postgres.ip}/shop`;
  const client = machine.run("postgres:17", { command: ["sleep", "1000"] });
  expect(client.exec("psql", address("secret"), "-tAc", "select name from pets where id = 1").output).toBe(
    "Ada",
  );
  expect(client.exec("psql", address("wrong"), "-c", "select 1")).toMatchObject({
    exitCode: 2,
    output: expect.stringContaining("password authentication failed"),
  });
  expect(postgres.log).toMatch(/UTC \[\d+\] FATAL: {2}password authentication failed for user "postgres"/);
});

it.each([
  ["trust", "scram-sha-256", 0],
  ["scram-sha-256", "trust", 2],
])("keeps the host authentication %s of its first start", (first, second, exitCode) => {
  const mounts = [{ containerPath: "/var/lib/postgresql/data", hostPath: `/auth-${first}` }];
  const start = (method: string) =>
    machine.run("postgres:17", {
      ...variables({ POSTGRES_PASSWORD: "secret", POSTGRES_HOST_AUTH_METHOD: method }),
      mounts,
    });
  start(first).stop();
  const address = `postgresql://postgres:wrong@${start(second).ip}/postgres`;
  expect(postgres.exec("psql", address, "-c", "select 1").exitCode).toBe(exitCode);
});

it("reads multiline statements and statements from a file", () => {
  expect(statementsIn("select ';' -- a; b\n;\n\n insert\nx; rest")).toEqual({
    whole: [
      { text: "select ';' -- a; b", line: 1, vertical: false },
      { text: "insert\nx", line: 4, vertical: false },
    ],
    rest: " rest",
  });
  const script =
    "create table notes (text varchar(9));\ninsert into notes\nvalues ('hi');\nselect text\nfrom notes;\nfrob;";
  const shell = `printf "%s" "${script}" > /tmp/a.sql; mysql -psecret shop < /tmp/a.sql`;
  expect(mysql.exec("sh", "-c", shell).output).toMatch(/text\nhi\nERROR 1064 \(42000\) at line 6: /);
});

it("initializes the users and tables that a pod specifies, and retains them", () => {
  const { disk } = machine.host;
  disk.write("/init/a.sql", "create table notes (text varchar(9)); insert into notes values ('hi');");
  const mounts = [
    { containerPath: "/docker-entrypoint-initdb.d", hostPath: "/init" },
    { containerPath: "/var/lib/mysql", hostPath: "/data" },
  ];
  const start = (password: string) => {
    const names = { MARIADB_USER: "ada", MARIADB_PASSWORD: password, MARIADB_DATABASE: "shop" };
    return machine.run("mariadb:11.4", { ...variables({ ...names, MARIADB_ROOT_PASSWORD: "x" }), mounts });
  };
  const read = (from: ReturnType<typeof start>, password: string) =>
    from.exec("mariadb", "-uada", `-p${password}`, "shop", "-Ne", "select text from notes").output;
  const first = start("old");
  expect(read(first, "old")).toBe("hi");
  expect(first.exec("mariadb", "-uada", "-pold", "mysql", "-e", "select 1").output).toContain("ERROR 1044");
  first.stop();
  const second = start("new");
  expect([read(second, "old"), second.log.includes("a.sql")]).toEqual(["hi", false]);
  expect(read(second, "new")).toContain("ERROR 1045 (28000): Access denied for user 'ada'@'localhost'");
});

it("restores a database from its dump", () => {
  const made = "create table toys (id serial primary key, name varchar(9) default 'x', price decimal(5,2))";
  const filled = "insert into toys (name, price) values ('a''b; c', 1.5), (null, null)";
  tell(`${made}; ${filled}`);
  const copy = 'createdb() { psql -U postgres -c "create database $1"; }; createdb copy';
  const there = "pg_dump -U postgres -t toys shop > /tmp/a.sql; psql -U postgres -d copy -f /tmp/a.sql";
  postgres.exec("sh", "-c", `${copy}; ${there}`);
  const whole = postgres.exec("psql", "-U", "postgres", "-d", "copy", "-tAc", "select * from toys").output;
  expect(whole).toBe("1|a'b; c|1.5\n2||");
  ask(
    "create table toys (id int auto_increment primary key, name varchar(9) default 'x', price decimal(5,2))",
  );
  ask("insert into toys (name, price) values ('a\\'b; c', 1.5), (null, null)");
  const twice = "mysqldump -psecret --databases shop | sed 's/`shop`/`copy`/' | mysql -psecret";
  mysql.exec("sh", "-c", twice);
  expect(ask("select * from copy.toys", "-N")).toBe("1\ta'b; c\t1.5\n2\tNULL\tNULL");
});

it("reports why a dump failed", () => {
  const { exitCode, output } = postgres.exec("pg_dump", "-h", "nobody", "-U", "postgres", "shop");
  expect(exitCode).toBe(1);
  expect(output).toBe(
    'pg_dump: error: could not translate host name "nobody" to address: Name or service not known',
  );
  const wrong = mysql.exec("mysqldump", "-pwrong", "shop");
  expect(wrong.exitCode).toBe(2);
  expect(wrong.output).toContain(
    "mysqldump: Got error: 1045: Access denied for user 'root'@'localhost' (using password: YES) " +
      "when trying to connect",
  );
});
