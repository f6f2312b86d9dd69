import { expect, it } from "vitest";
import type { Command, HttpRequestSpec } from "../commands";
import { substitutePodNames } from "./substitute-pod-names";

const OLD = "web-6bd9785cd7-5qggc";
const NOW = "web-6bd9785cd7-x2x2x";

/** A fake `PodSubstitutes` that substitutes one pod and records its calls. */
function standIns(): {
  resolve: (name: string, namespace?: string) => string;
  markDeleted: () => void;
  calls: string[];
} {
  const calls: string[] = [];
  const resolve = (name: string, namespace = "any"): string => {
    calls.push(`${namespace}/${name}`);
    return name === OLD ? NOW : name;
  };
  return { resolve, markDeleted: () => void calls.push("deleted"), calls };
}

const typed = (line: string): Command => ({ type: "shell", id: "a", session: "1", line, width: 80 });

function line(text: string): string {
  const command = substitutePodNames(typed(text), standIns());
  return command.type === "shell" ? command.line : "";
}

it.each([
  `kubectl delete pod ${OLD}`,
  `kubectl logs pod/${OLD} | grep x`,
  `k exec -n default ${OLD} -- hostname;k get pods/${OLD}`,
  `kubectl cp ${OLD}:/etc/hosts hosts && kubectl cp default/${OLD}:/a b`,
  `kubectl delete pod "${OLD}" '${OLD}' $(echo ${OLD})`,
  `cat <<EOF | tee x\nfine\nEOF\nkubectl delete pod ${OLD}`,
  `echo don\\'t; kubectl get pod ${OLD} # the first`,
])("substitutes the pod name in %j", (text) => {
  expect(line(text)).toBe(text.replaceAll(OLD, NOW));
});

it.each([
  `echo "${OLD} is gone"`,
  `echo '${OLD} is gone'`,
  `cat <<EOF > note\n${OLD}\nEOF\necho`,
  `cat <<-'E' <<F\n a\n E\n${OLD}\nF`,
  `cat <<EOF\n${OLD}`,
  `touch ${OLD}.txt my-${OLD} /tmp/x/${OLD} a=${OLD}`,
  `kubectl get pods # not ${OLD}\n`,
])("leaves %j unchanged", (text) => {
  const command = typed(text);
  expect(substitutePodNames(command, standIns())).toBe(command);
});

it("resolves in the command's namespace, and reports deletions", () => {
  const resolver = standIns();
  substitutePodNames(typed(`kubectl -n kube-system delete pod ${OLD}`), resolver);
  expect(resolver.calls).toContain(`kube-system/${OLD}`);
  expect(resolver.calls).toContain("deleted");
});

const request = (method: HttpRequestSpec["method"], path: string, body?: unknown): Command => ({
  type: "http",
  id: "r",
  request: { method, path, ...(body === undefined ? {} : { body }) },
});

it.each([
  ["GET", `/api/v1/namespaces/default/pods/${OLD}/log?container=web`],
  ["POST", `/api/v1/namespaces/default/pods/${OLD}/exec?command=ls`],
  ["DELETE", `/api/v1/namespaces/default/pods/${OLD}`],
  ["GET", `/api/v1/namespaces/default/pods?fieldSelector=metadata.name%3D${OLD}&watch=true`],
  ["GET", `/api/v1/namespaces/default/events?fieldSelector=involvedObject.name%3D${OLD}`],
] as const)("substitutes the pod name in %s %s", (method, path) => {
  const result = substitutePodNames(request(method, path), standIns());
  expect(result).toEqual({ ...request(method, path.replace(OLD, NOW)), insteadOf: [[OLD, NOW]] });
});

it("substitutes the pod name in an eviction's body", () => {
  const path = `/api/v1/namespaces/default/pods/${OLD}/eviction`;
  const body = { kind: "Eviction", metadata: { name: OLD, namespace: "default" } };
  const result = substitutePodNames(request("POST", path, body), standIns());
  expect(result).toMatchObject({
    request: { body: { kind: "Eviction", metadata: { name: NOW, namespace: "default" } } },
  });
});

it("leaves requests for other resources unchanged", () => {
  const other = request("GET", `/apis/discovery.k8s.io/v1/namespaces/default/endpointslices/${OLD}`);
  expect(substitutePodNames(other, standIns())).toBe(other);
});

it("keeps the original name when a substitute is itself substituted", () => {
  const command: Command = {
    type: "crash-container",
    namespace: "default",
    pod: OLD,
    insteadOf: [["first", OLD]],
  };
  expect(substitutePodNames(command, standIns())).toEqual({
    ...command,
    pod: NOW,
    insteadOf: [["first", NOW]],
  });
});

it("handles very long lines without quadratic scanning", () => {
  const lines = [
    `"${"\\".repeat(500_000)}`,
    "<<a\n".repeat(250_000),
    "'".repeat(999_999),
    `${OLD} `.repeat(40_000),
  ];
  expect(lines.map((text) => line(text).length)).toEqual(lines.map((text) => text.length));
});
