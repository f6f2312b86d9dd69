import { expect, it } from "vitest";
import { TestTerminal } from "../../../../tools/terminal/test-terminal";

it("creates a user certificate with the documented manual steps", () => {
  const t = new TestTerminal();
  const run = (line: string): string => {
    t.run(line);
    expect([line, t.code]).toEqual([line, 0]);
    return t.out;
  };
  run("openssl genrsa -out ca.key 2048");
  run('openssl req -x509 -new -nodes -key ca.key -subj "/CN=10.0.0.1" -days 10000 -out ca.crt');
  run("openssl genrsa -out jane.key 2048");
  run(
    "openssl req -new -key jane.key -out jane.csr -subj /CN=jane/O=dev -addext subjectAltName=DNS:jane.local",
  );
  expect(run("openssl req -in jane.csr -noout -subject")).toBe("subject=CN = jane, O = dev\n");
  expect(run("openssl req -in jane.csr -noout -text")).toContain("DNS:jane.local");
  run("openssl x509 -req -in jane.csr -CA ca.crt -CAkey ca.key -CAcreateserial -out jane.crt -days 365");
  expect(t.err).toBe("Certificate request self-signature ok\nsubject=CN = jane, O = dev\n");
  expect(run("openssl x509 -in jane.crt -noout -subject -issuer -dates")).toMatch(
    /^issuer=CN = 10.0.0.1\nsubject=CN = jane, O = dev\nnotBefore=Jan {2}1 .* 2026 GMT\nnotAfter=Jan {2}1 .* GMT\n$/,
  );
  expect(run("openssl x509 -in jane.crt -text -noout")).toMatch(
    /Issuer: CN = 10\.0\.0\.1\n[^]*Subject: CN = jane, O = dev\n[^]*Public-Key: \(2048 bit\)/,
  );
  expect(run("openssl verify -CAfile ca.crt jane.crt")).toBe("jane.crt: OK\n");
  t.run("openssl verify -CAfile jane.crt jane.crt");
  expect([t.code, t.err]).toEqual([2, expect.stringContaining("unable to get local issuer certificate")]);
});

it.each([
  ["echo -n hello | openssl base64", "aGVsbG8=\n"],
  ["echo aGVsbG8= | openssl base64 -d", "hello"],
  ["openssl rand -hex 8 | wc -c", "17\n"],
  ["echo -n abc | openssl dgst -sha256 | cut -c1-24", "SHA2-256(stdin)= ba7816b\n"],
  ["openssl ecparam -name prime256v1 -genkey -noout | head -1", "-----BEGIN EC PRIVATE KEY-----\n"],
  ["openssl genpkey -algorithm RSA | openssl pkey -pubout | head -1", "-----BEGIN PUBLIC KEY-----\n"],
])("%s", (line, expected) => {
  const t = new TestTerminal();
  t.run(line);
  expect(t.out).toBe(expected);
});

it.each([
  ["openssl x509 -in no.crt", "Could not open file or uri for loading certificate from no.crt\n"],
  ["openssl nosuch", `Invalid command 'nosuch'; type "help" for a list.\n`],
  ["openssl req -new -key", "req: Option -key needs a value\n"],
  ["echo x | openssl x509 -noout", "Could not read certificate from <stdin>\n"],
])("%s fails", (line, expected) => {
  const t = new TestTerminal();
  t.run(line);
  expect([t.code, t.err.slice(0, expected.length)]).toEqual([1, expected]);
});
