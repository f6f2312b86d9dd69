import { describe, expect, it } from "vitest";
import { encodeBase64 } from "../encoding/base64";
import { EPOCH_SECONDS, ETCD, issue, KUBERNETES, makeAuthority } from "./authorities";
import { EXTENSIONS, writeCertificate } from "./certificate";
import { holderOf } from "./holder";
import { keyText, newKey, type KeyKind } from "./keys";
import { NO_NAMES } from "./names";
import { isSignedBy, readCertificate } from "./read-certificate";
import { readKey } from "./read-key";
import { parseSubject, subjectText } from "./read-names";
import { readRequest, requestText } from "./request";

/** Made by `openssl req -new` 3.0.19 with a key of the curve prime256v1. */
const REAL = `-----BEGIN CERTIFICATE REQUEST-----
MIIBVTCB/QIBADBQMQswCQYDVQQGEwJERTEMMAoGA1UECgwDZGV2MQwwCgYDVQQK
DANvcHMxDTALBgNVBAMMBGphbmUxFjAUBgkqhkiG9w0BCQEWB2pAeC5vcmcwWTAT
BgcqhkjOPQIBBggqhkjOPQMBBwNCAARvTg5eM6FrRksFwSHfIcggStkJ604Io47F
MMuY3oW+21b6n0O3F36t4kzH4cpZMp53xTz5jaX0kytcuDBTK5UToEswSQYJKoZI
hvcNAQkOMTwwOjA4BgNVHREEMTAvggxqYW5lLmV4YW1wbGWHBAoAAAeHEP0AAAAA
AAAAAAAAAAAAAAeBB2pAeC5vcmcwCgYIKoZIzj0EAwIDRwAwRAIgaGrZ0p6cJJyh
SjdiLGvHkTvv0WzZbREBMIaBW+5t0k0CIE8ogUhgBc4pRH7UEMa95nkcsG6HhhkL
yDUoj/FaKiyr
-----END CERTIFICATE REQUEST-----
`;

describe("keys", () => {
  it.each<KeyKind>(["rsa:2048", "rsa:4096", "ec:prime256v1", "ec:secp384r1"])(
    "%s keys are deterministic and round-trip through PEM",
    (kind) => {
      const key = newKey(kind, "seed");
      expect(newKey(kind, "seed")).toEqual(key);
      expect(newKey(kind, "another").publicKey).not.toEqual(key.publicKey);
      expect(readKey(keyText(key))).toEqual(key);
    },
  );

  it.each(["", "no key", "-----BEGIN PRIVATE KEY-----\nAAAA\n-----END PRIVATE KEY-----\n"])(
    "rejects %j",
    (text) => expect(readKey(text)).toBeUndefined(),
  );
});

describe("requests", () => {
  it("parses a request from openssl", () => {
    const request = readRequest(`Some words before it\n${REAL}`);
    expect(subjectText(request?.subject ?? [])).toBe(
      "C = DE, O = dev, O = ops, CN = jane, emailAddress = j@x.org",
    );
    expect(request?.names).toEqual({
      dns: ["jane.example"],
      ips: ["10.0.0.7", "fd00:0:0:0:0:0:0:7"],
      emails: ["j@x.org"],
      uris: [],
    });
  });

  it("round-trips a generated request", () => {
    const key = newKey("rsa:2048", "jane");
    const subject = parseSubject("/O=a\\/b/CN=Jäne") ?? [];
    const names = { ...NO_NAMES, dns: ["x.svc"], ips: ["10.0.0.1", "fd00:0:0:0:0:0:0:1"] };
    const text = requestText({ subject, names }, key);
    expect(readRequest(text)).toEqual({
      subject: [
        ["O", "a/b"],
        ["CN", "Jäne"],
      ],
      names,
      publicKey: key.publicKey,
    });
  });

  it("rejects a truncated or corrupted request", () => {
    expect(readRequest(REAL.slice(0, 200))).toBeUndefined();
    expect(readRequest(REAL.replace("MIIB", "MIIA"))).toBeUndefined();
    expect(readRequest(REAL.replaceAll("CERTIFICATE REQUEST", "CERTIFICATE"))).toBeUndefined();
  });
});

describe("certificates", () => {
  it("round-trip through PEM", () => {
    const key = newKey("ec:prime256v1", "x");
    const certificate = {
      serial: "0a1b",
      issuer: KUBERNETES.subject,
      subject: [["CN", "jane"]] as const,
      notBefore: EPOCH_SECONDS + 3661,
      notAfter: EPOCH_SECONDS + 40 * 365 * 86_400,
      publicKey: key.publicKey,
      isAuthority: false,
      usages: ["digital signature", "decipher only", "server auth", "client auth"],
      names: { ...NO_NAMES, uris: ["spiffe://x"] },
      critical: [EXTENSIONS.keyUsage],
    };
    const text = writeCertificate(certificate, KUBERNETES.key.publicKey);
    expect(readCertificate(text)).toEqual(certificate);
    expect(isSignedBy(text, KUBERNETES.key.publicKey)).toBe(true);
    expect(isSignedBy(text, key.publicKey)).toBe(false);
  });

  it("identify their subject and issuing CA", () => {
    const jane = issue(KUBERNETES, [
      ["O", "dev"],
      ["O", "ops"],
      ["CN", "jane"],
    ]);
    const expected = { commonName: "jane", organizations: ["dev", "ops"], authority: "kubernetes" };
    expect(holderOf(jane.certificate)).toMatchObject(expected);
    expect(holderOf(encodeBase64(jane.certificate))).toMatchObject(expected);
    expect(holderOf(issue(ETCD, [["CN", "x"]]).certificate)?.authority).toBe("etcd-ca");
    expect(holderOf(issue(makeAuthority("kubernetes "), [["CN", "x"]]).certificate)?.authority).toBe("");
    expect(holderOf("x")).toBeUndefined();
  });

  it("are cached by subject, CA, usage and alternative names", () => {
    const subject = [["CN", "node"]] as const;
    const dns = { ...NO_NAMES, dns: ["node.example"] };
    const all = [
      issue(KUBERNETES, subject),
      issue(ETCD, subject),
      issue(KUBERNETES, subject, ["server auth"]),
      issue(KUBERNETES, subject, ["server auth"], dns),
    ];
    expect(new Set(all.map(({ certificate }) => certificate)).size).toBe(all.length);
    expect(issue(KUBERNETES, subject, ["server auth"], { ...dns })).toBe(all[3]);
  });

  it("are cached per CA instance, so that Helm runs do not leak them", () => {
    const [first, second] = [makeAuthority("a/1"), makeAuthority("a/1")];
    const made = issue(first, [["CN", "a"]]);
    expect(issue(first, [["CN", "a"]])).toBe(made);
    expect(issue(second, [["CN", "a"]])).not.toBe(made);
  });
});
