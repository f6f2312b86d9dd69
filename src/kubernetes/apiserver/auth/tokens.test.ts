import { beforeEach, describe, expect, it } from "vitest";
import { pods } from "../../api/kinds/pod";
import { secrets } from "../../api/kinds/secret";
import { serviceAccounts } from "../../api/kinds/service-account";
import { storageKey } from "../../api/registry";
import type { ResourceDefinition } from "../../api/resource";
import type { ApiObject } from "../../api/types";
import { SECOND } from "../../../machine/kernel/time";
import { Caches } from "../cache/caches";
import { Authenticator } from "./authenticator";
import { decodeBase64Url, encodeBase64Url } from "../../../shared/encoding/base64";
import { ServiceAccountTokens } from "./service-account-tokens";

let caches: Caches;
let tokens: ServiceAccountTokens;
let revision = 0;

function put(def: ResourceDefinition, name: string, rest: object | undefined): void {
  const { metadata, ...body } = (rest ?? {}) as { metadata?: object };
  const object = {
    kind: def.kind,
    apiVersion: def.apiVersion,
    metadata: { name, namespace: "ns", ...metadata },
    ...body,
  };
  const key = storageKey(def, "ns", name);
  caches
    .of(def)
    .apply(key, rest === undefined ? undefined : (object as unknown as ApiObject), ++revision, 0, false);
}

beforeEach(() => {
  caches = new Caches();
  tokens = new ServiceAccountTokens("key", caches);
  put(serviceAccounts, "robot", { metadata: { uid: "sa-uid" } });
  put(pods, "p", { metadata: { uid: "pod-uid" }, spec: { nodeName: "n1" } });
});

function userOf(token: string, now: number) {
  const known = tokens.authenticate(token, now);
  return known?.ok ? known.value : undefined;
}

const SUBJECT = { namespace: "ns", name: "robot", uid: "sa-uid" };
const POD = { name: "p", uid: "pod-uid", node: "n1" };

describe("a ServiceAccount token", () => {
  it("authenticates as the ServiceAccount until it expires", () => {
    const token = tokens.issue(SUBJECT, ["a"], 5 * SECOND, 605 * SECOND);
    expect(token.split(".")).toHaveLength(3);
    expect(userOf(token, 600 * SECOND)).toMatchObject({
      name: "system:serviceaccount:ns:robot",
      uid: "sa-uid",
      groups: ["system:serviceaccounts", "system:serviceaccounts:ns", "system:authenticated"],
    });
    expect(userOf(token, 605 * SECOND)).toBeUndefined();
  });

  it("reports why it is no longer valid", () => {
    const token = tokens.issue({ ...SUBJECT, pod: POD }, [], 0, 600 * SECOND);
    const why = (): string => new Authenticator(caches, tokens, []).tokenError(token, 0);
    put(pods, "p", undefined);
    expect(why()).toBe("[invalid bearer token, service account token has been invalidated]");
    put(serviceAccounts, "robot", undefined);
    expect(why()).toBe('[invalid bearer token, serviceaccounts "robot" not found]');
  });

  it("has a unique ID and a not-before time", () => {
    const claimsAt = (now: number) =>
      JSON.parse(decodeBase64Url(tokens.issue(SUBJECT, [], now, 600 * SECOND).split(".")[1] ?? "") ?? "");
    const [first, second] = [claimsAt(7 * SECOND), claimsAt(7 * SECOND + 1)];
    expect(first.nbf).toBe(Date.UTC(2026, 0, 1, 0, 0, 7) / 1000);
    expect(first.jti).toMatch(/^[\da-f]{8}-[\da-f]{4}-4[\da-f]{3}-[89ab][\da-f]{3}-[\da-f]{12}$/);
    expect(second.jti).not.toBe(first.jti);
    const user = userOf(tokens.issue(SUBJECT, [], 7 * SECOND, 600 * SECOND), 8 * SECOND);
    expect(user?.extra).toEqual({ "authentication.kubernetes.io/credential-id": [`JTI=${first.jti}`] });
  });

  it("is accepted only by servers that have the signing key", () => {
    const token = tokens.issue(SUBJECT, [], 0, 600 * SECOND);
    expect(new ServiceAccountTokens("key", caches).authenticate(token, 0)).toMatchObject({
      value: { uid: "sa-uid" },
    });
    expect(new ServiceAccountTokens("other", caches).authenticate(token, 0)).toBeUndefined();
  });

  it("identifies its pod and node, and is invalidated when the pod is deleted", () => {
    const token = tokens.issue({ ...SUBJECT, pod: POD }, [], 0, 600 * SECOND);
    expect(userOf(token, 0)?.extra).toMatchObject({
      "authentication.kubernetes.io/pod-name": ["p"],
      "authentication.kubernetes.io/node-name": ["n1"],
    });
    put(pods, "p", undefined);
    expect(userOf(token, 0)).toBeUndefined();
  });

  it("is invalidated when its bound Secret is deleted", () => {
    put(secrets, "s", { metadata: { uid: "secret-uid" } });
    const object = { kind: "secret", name: "s", uid: "secret-uid" } as const;
    const token = tokens.issue({ ...SUBJECT, object }, [], 0, 600 * SECOND);
    expect(userOf(token, 0)?.name).toBe("system:serviceaccount:ns:robot");
    put(secrets, "s", undefined);
    expect(userOf(token, 0)).toBeUndefined();
  });

  it("is invalidated when the ServiceAccount is recreated", () => {
    const token = tokens.issue(SUBJECT, [], 0, 600 * SECOND);
    put(serviceAccounts, "robot", { metadata: { uid: "another" } });
    expect(userOf(token, 0)).toBeUndefined();
  });

  it("is rejected if tampered with", () => {
    const [head, body, signature] = tokens.issue(SUBJECT, [], 0, 600 * SECOND).split(".") as [
      string,
      string,
      string,
    ];
    const forged = encodeBase64Url((decodeBase64Url(body) ?? "").replace("robot", "admin"));
    expect(userOf(`${head}.${forged}.${signature}`, 0)).toBeUndefined();
    for (const junk of ["", ".", "a.b.c", `${head}.${body}.`, `${head}.${body}`]) {
      expect(userOf(junk, 0)).toBeUndefined();
    }
  });
});

describe("the authenticator", () => {
  const jane = { token: "jane-token", user: "jane", groups: ["team"] };
  const authenticate = (authorization?: string, identity?: unknown) =>
    new Authenticator(caches, tokens, [jane]).authenticate(identity, authorization, 0);

  it.each<[string | undefined, string | undefined]>([
    [undefined, "system:anonymous"],
    ["Bearer jane-token", "jane"],
    ["bearer jane-token", "jane"],
    ["Bearer wrong", undefined],
    ["Basic YTpi", "system:anonymous"],
  ])("authenticates %s as %s", (authorization, name) => {
    expect(authenticate(authorization)?.name).toBe(name);
  });

  it("prefers a certificate over a token, and adds system:authenticated", () => {
    const certificate = { commonName: "system:kube-scheduler", organizations: ["ops"] };
    expect(authenticate("Bearer wrong", certificate)).toMatchObject({
      name: "system:kube-scheduler",
      groups: ["ops", "system:authenticated"],
    });
  });

  it("accepts a legacy token while its Secret exists", () => {
    const authenticator = new Authenticator(caches, tokens, []);
    const annotations = {
      "kubernetes.io/service-account.name": "robot",
      "kubernetes.io/service-account.uid": "sa-uid",
    };
    const data = { token: Buffer.from("long-lived").toString("base64") };
    put(secrets, "s", { metadata: { annotations }, type: "kubernetes.io/service-account-token", data });
    const user = () => authenticator.authenticate(undefined, "Bearer long-lived", 0)?.name;
    expect(user()).toBe("system:serviceaccount:ns:robot");
    put(secrets, "s", undefined);
    expect(user()).toBeUndefined();
  });
});
