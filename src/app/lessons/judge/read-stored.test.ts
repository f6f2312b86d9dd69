import { describe, expect, it } from "vitest";
import { assertDefined } from "../../../shared/assert";
import { encodeBase64 } from "../../../shared/encoding/base64";
import type { Scene } from "../../worker/protocol/protocol";
import { readCondition } from "../format/condition";
import { ProblemCollector } from "../format/problem";
import { holds } from "./check-evaluator";
import type { CommandOutputLookup } from "./command-result";
import { rightsText, surplusRight } from "./rights";

const scene = { workloads: {}, pods: {} } as Scene;

/** @param outputs by a part of the command; any other command is pending */
function isMet(text: string, outputs: Readonly<Record<string, unknown>>): boolean {
  const condition = assertDefined(readCondition(text, 1, new ProblemCollector()), text);
  const outputOf: CommandOutputLookup = (line) => {
    const output = Object.entries(outputs).find(([part]) => line.includes(part))?.[1];
    const stdout = JSON.stringify(output);
    return output === undefined ? undefined : { code: 0, printed: stdout, stdout };
  };
  return holds(condition, { scene, begin: scene, names: {}, outputOf });
}

describe("rights", () => {
  it.each([
    ["list pods namespace=a", "get,list pods,secrets", undefined],
    ["get pods name=web", "* * group=*", undefined],
    ["get url=/apis/apps", "get url=/apis/*", undefined],
    ["", "", undefined],
    ["get,list pods namespace=a", "get pods namespace=a", "list pods namespace=a"],
    ["get pods", "get pods namespace=a", "get pods"],
    ["get pods", "get pods name=web", "get pods"],
    ["get pods group=,apps", "get pods", "get pods group=apps"],
    ["* pods", "get,list,watch pods", "* pods"],
    ["get pods/log", "get pods", "get pods/log"],
    ["get url=/metrics", "get *", "get url=/metrics"],
  ])("of %j, %j does not allow %j", (rights, allowed, surplus) => {
    const found = surplusRight(rights, allowed);
    expect(found && rightsText([found]).replace(" binding=", "")).toBe(surplus);
  });

  it("cannot be hidden by separators in a name", () => {
    const rule = { verbs: ["get"], apiGroups: [""], resources: ["pods namespace=a;", "secrets"] };
    const rights = rightsText([{ rule, namespace: "", binding: "ClusterRoleBinding/a; b" }]);
    expect(surplusRight(rights, "get pods,secrets namespace=a")).toMatchObject({
      rule: { resources: ["pods namespace=a;"] },
      binding: "ClusterRoleBinding/a; b",
    });
  });

  it.each([
    [{ kind: "ServiceAccount", name: "api" }, true],
    [{ kind: "ServiceAccount", name: "api", namespace: "default" }, false],
    [{ kind: "User", name: "system:serviceaccount:shop:api" }, true],
    [{ kind: "User", name: "api" }, false],
    [{ kind: "Group", name: "system:serviceaccounts:shop" }, true],
    [{ kind: "Group", name: "system:serviceaccounts:default" }, false],
  ])("of a binding to %j count: %j", (subject, isBound) => {
    const metadata = { name: "a", namespace: "shop" };
    const items = [
      { kind: "Role", metadata, rules: [{ verbs: ["get"], apiGroups: [""], resources: ["pods"] }] },
      { kind: "RoleBinding", metadata, subjects: [subject], roleRef: { kind: "Role", name: "a" } },
    ];
    expect(isMet('serviceaccount shop/api.rights allows only ""', { roles: { items } })).toBe(!isBound);
    const allows = 'serviceaccount shop/api.rights allows "get pods namespace=shop"';
    expect(isMet(allows, { roles: { items } })).toBe(isBound);
  });
});

describe("a Secret's key", () => {
  const secret = { "secret/db": { data: { password: encodeBase64("ä tulip\n") } } };

  it("has a length", () => {
    expect(isMet("secret db/password.length is 8", secret)).toBe(true);
    expect(isMet("secret db/user.there is no", secret)).toBe(true);
  });

  it.each([
    [{ data: { a: "no tulip" } }, ""],
    [{ data: { a: "pass ä tulip" } }, "ConfigMap shop/a (data.a)"],
    [{ binaryData: { a: encodeBase64("=ä tulip") } }, "ConfigMap shop/a (binaryData.a)"],
    [{ data: { "ä tulip": "ä tulip" } }, "ConfigMap shop/a (data.••••)"],
  ])("is found in %j at %j", (fields, place) => {
    const items = [{ kind: "ConfigMap", metadata: { name: "a", namespace: "shop" }, ...fields }];
    expect(isMet(`secret db/password.copiedTo is "${place}"`, { ...secret, configmaps: { items } })).toBe(
      true,
    );
  });
});

it.each([
  'serviceaccount a.rights allows only "* *"',
  "serviceaccount a.there is no",
  'secret db/password.copiedTo is ""',
])("does not meet %j while its command is pending", (text) => {
  expect(isMet(text, {})).toBe(false);
});

it("refuses to compare with `before`, which no command has read", () => {
  expect(
    readCondition("serviceaccount a.rights allows only before", 1, new ProblemCollector()),
  ).toBeUndefined();
});
