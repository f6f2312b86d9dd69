import { X509Certificate } from "node:crypto";
import { expect, it } from "vitest";
import { encodeBase64 } from "../../shared/encoding/base64";
import { writeCertificate } from "../../shared/pki/certificate";
import { newKey } from "../../shared/pki/keys";
import { NO_NAMES } from "../../shared/pki/names";
import { readClaims, signClaims } from "../../shared/pki/signed-claims";
import { CredentialTranslator } from "./credential-translator";

const DAY = 86_400;
const { publicKey } = newKey("ec:prime256v1", "a");
const certificate = (from: string, until: string): string => {
  const [notBefore = 0, notAfter = 0] = [from, until].map((day) => Date.parse(day) / 1000);
  const subject = [["CN", "a"]] as const;
  const about = { serial: "01", issuer: subject, subject, isAuthority: false, usages: [], names: NO_NAMES };
  return writeCertificate({ ...about, notBefore, notAfter, publicKey }, publicKey);
};
const own = certificate("2026-01-01", "2027-01-01");
const secret = (...texts: string[]) => ({
  data: { "tls.crt": encodeBase64(texts.join("")), plain: texts[0] },
});
const until = ({ data }: ReturnType<typeof secret>): string[] =>
  [Buffer.from(data["tls.crt"], "base64").toString(), data.plain ?? ""].map(
    (pem) => new X509Certificate(pem).validTo,
  );

it("shifts certificate validity to the client's clock, and restores it on the way back", () => {
  const credentials = new CredentialTranslator();
  const stored = secret(own, certificate("2020-01-01", "2060-01-01"));
  const translated = JSON.parse(credentials.toClient(JSON.stringify(stored), 300 * DAY)) as typeof stored;
  expect(until(translated)).toEqual(["Oct 28 00:00:00 2027 GMT", "Oct 28 00:00:00 2027 GMT"]);
  expect(translated.data["tls.crt"]).toHaveLength(stored.data["tls.crt"].length);
  expect(credentials.toCluster(translated, 5 * DAY)).toEqual(stored);
  expect(JSON.parse(credentials.toClient(JSON.stringify(stored), 301 * DAY))).toEqual(translated);
});

it("returns a client's own certificates unchanged", () => {
  const credentials = new CredentialTranslator();
  const theirs = secret(certificate("2026-12-01", "2027-12-01"));
  const stored = credentials.toCluster(theirs, 300 * DAY) as typeof theirs;
  expect(until(stored)[0]).toBe("Feb  4 00:00:00 2027 GMT");
  expect(JSON.parse(credentials.toClient(JSON.stringify(stored), 310 * DAY))).toEqual(theirs);
});

it("shifts token times while keeping the token valid for the cluster", () => {
  const claims = { aud: ["a"], exp: 2000, iat: 1000, sub: "b" };
  const token = signClaims("key", claims);
  const { status } = JSON.parse(
    new CredentialTranslator().toClient(JSON.stringify({ status: { token } }), 5000),
  );
  const [, payload = ""] = String(status.token).split(".");
  expect(JSON.parse(Buffer.from(payload, "base64url").toString())).toEqual({
    ...claims,
    exp: 7000,
    iat: 6000,
  });
  expect(readClaims("key", status.token)).toEqual(claims);
  expect(readClaims("another", status.token)).toBeUndefined();
});
