import { expect, it } from "vitest";
import { at } from "../../../shared/data/record";
import { stringsIn } from "../../../shared/data/record";
import { encodeBase64 } from "../../../shared/encoding/base64";
import { isSignedBy, readCertificate } from "../../../shared/pki/read-certificate";
import { readKey } from "../../../shared/pki/read-key";
import { decodedData } from "../../../shared/secrets/in-object";
import { createTlsIdentity } from "../../server/tls";
import { objectsIn } from "../input/manifests";
import { redactManifests } from "./redact";

function after(...objects: readonly object[]): readonly unknown[] {
  const manifests = objects.map((one) => ({ place: "a.yaml", text: JSON.stringify(one) }));
  return objectsIn(redactManifests(manifests)?.manifests ?? manifests);
}
const secret = (stringData: object): object => ({ kind: "Secret", metadata: { name: "db" }, stringData });
const variable = (name: string, value: string): object => ({ kind: "Any", spec: { env: [{ name, value }] } });

it.each<object>([
  secret({ name: "zqx", key: " zqx two\n", file: "a: zqx1\nb: zqx2\n", large: "zqx".repeat(50_000) }),
  secret({ url: "https://zqxa:zqxb@zqx.example/zqxc/d?e=zqxf#zqxg" }),
  secret({ ".dockerconfigjson": '{"auths":{"r.example":{"password":"zqx\\u0026","auth":"zqx2"}}}' }),
  secret({ ssh: "zqx\n-----BEGIN RSA PRIVATE KEY-----\nProc-Type: 4\n\nzqx\n-----END RSA PRIVATE KEY-----" }),
  { kind: "Secret", data: { text: encodeBase64("zqx one").replace(/.{4}/, "$&\n"), bytes: "//zqx///" } },
  { kind: "SecretList", items: [{ stringData: { a: "zqx" } }] },
  { kind: "Template", resources: [secret({ a: "zqx" })] },
  {
    ...secret({ a: "new" }),
    metadata: { annotations: { "kubectl.kubernetes.io/last-applied-configuration": "zqx" } },
  },
  { kind: "ConfigMap", data: { SMTP_PASS: "zqx", "app.ini": 'db:\n  password: "zqx 2"' } },
  { kind: "Any", args: ["--requirepass", "zqx1", "--api-key=zqx2"], spec: { adminPassword: "zqx3" } },
  ...["PGPASSWORD", "STRIPE_KEY", "apiToken", "MYSQL_PWD", "Authorization"].map((name) =>
    variable(name, "zqx"),
  ),
  ...[
    "https://zqx1@git.example/a.git",
    "git+https://zqx1:x-oauth-basic@git.example",
    "get http://zqx1:@api/",
  ].map((url) => variable("SOURCE", url)),
  variable("DATABASE_URL", "mysql://me:zqx@db/shop"),
  ...[
    ["--token", "zqx"],
    ["--db-password", "zqx"],
    ["--cookie-secret=zqx"],
    ["--secret-key", "zqx"],
    ["sh", "-c", "curl -s -u me:zqx http://db"],
    ["sh", "-c", "mysqladmin ping -uroot -pzqx"],
    ["redis-cli", "-h", "db", "-a", "zqx", "ping"],
  ].map((args) => ({ kind: "Any", args })),
  variable("DATABASE", "me:zqx@tcp(db:3306)/shop"),
  variable("DATABASE", "Server=db;Uid=me;Pwd=zqx;"),
  variable("STORAGE", "AccountName=me;AccountKey=zqx"),
  variable("JAVA_OPTS", "-Djwt.secret=zqx"),
  { kind: "ConfigMap", data: { "app.ini": "[security]\nsecret_key = zqx\n" } },
  variable("TOKEN", "$(FIRST)zqx123"),
])("leaves no secret in object %#", (object) => {
  const texts = stringsIn(after(object)).flatMap((text) => [text, decodedData(text)]);
  expect(texts.join()).toContain("replaced0");
  expect(texts.join()).not.toContain("zqx");
});

it("replaces a value consistently in every location and encoding", () => {
  const uses = (word: string): object => ({
    args: [
      `-p${word}`,
      `/?a=${encodeURIComponent(word)}`,
      `Basic ${encodeBase64(`me:${word}`)}`,
      JSON.stringify([word]),
    ],
  });
  expect(after(secret({ a: 'p@ss"$&\n' }), uses('p@ss"$&'))).toEqual([
    secret({ a: "replaced001\n" }),
    uses("replaced001"),
  ]);
});

it.each([
  ["48392017", "60001"],
  ["7", "60001"],
  ["60001", "60002"],
  ["80", "60001"],
  ["true", "replaced001"],
  ["No", "replaced001"],
  ["x", "replaced001"],
  ["db", "replaced001"],
])("replaces the password %s wherever it is one", (password, placeholder) => {
  const uses = (word: string): readonly object[] => [
    secret({ a: word, DB_PASSWORD: `${word}\n` }),
    { kind: "Secret", data: { a: encodeBase64(word) } },
    { kind: "ConfigMap", data: { DB_PASS: word, "app.ini": `[db]\npassword = ${word}\n` } },
    variable("PGPASSWORD", word),
    variable("DATABASE_URL", `postgres://me:${word}@db/shop`),
    { args: ["mysql", `-p${word}`, "--token", word], path: `/?token=${word}`, port: 80 },
  ];
  expect(after(...uses(password))).toEqual(uses(placeholder));
});

it("replaces an unquoted number by a number, and a long number wherever it recurs", () => {
  expect(after({ password: 48_392_017, args: ["login", "48392017"] })).toEqual([
    { password: 60_001, args: ["login", "60001"] },
  ]);
});

it("keeps a short value where it is no secret", () => {
  const other = { args: ["sleep", "1"], labels: { on: "true" } };
  expect(after(secret({ a: "1", b: "true" }), other)).toEqual([
    secret({ a: "60001", b: "replaced002" }),
    other,
  ]);
});

it("keeps the manifests' own addresses, and words that only look like a value", () => {
  const same = [
    secret({ port: "5432", host: "db", DB_ADDR: "db.default.svc:5432", none: "" }),
    { kind: "Service", spec: { ports: [{ port: 5432 }] } },
    variable("MYSQL_ALLOW_EMPTY_PASSWORD", "yes"),
    { metadata: { name: "my-shop-web" }, image: "redis:7", command: ["redis-server"], key: "password" },
    variable("PASSWORD_FILE", "/run/word"),
    variable("PASSWORD", "$(OTHER)"),
  ];
  expect(after(secret({ a: "redis", b: "my-shop", password: "password" }), ...same)).toEqual([
    secret({ a: "replaced001", b: "replaced002", password: "replaced003" }),
    ...same,
  ]);
});

it("regenerates keys and certificates as matching pairs", () => {
  const old = createTlsIdentity();
  const [made, hook] = after(secret(old), { caBundle: encodeBase64(old.cert) });
  const cert = String(at(made, "stringData.cert"));
  const publicKey = readKey(String(at(made, "stringData.key")))?.publicKey ?? [];
  expect(publicKey).not.toEqual(readKey(old.key)?.publicKey);
  expect(readCertificate(cert)).toEqual({ ...readCertificate(old.cert), publicKey });
  expect(isSignedBy(cert, publicKey)).toBe(true);
  expect(hook).toEqual({ caBundle: encodeBase64(cert) });
});

it("keeps flags that only mention secrets", () => {
  const args = [
    "--token-file",
    "/a",
    "--tls-secret=shop/tls",
    "--use-token",
    "--port",
    "mkdir -pv a",
    "id -u a:b",
    "ssh://deploy@git.example/a.git",
    "https://example.org?to=me@example.org",
  ];
  expect(after({ kind: "Any", args })).toEqual([{ kind: "Any", args }]);
});
