import { expect, it, vi } from "vitest";
import { assert } from "../../../shared/assert";
import { readSession } from "../../../cluster/history/read-session";
import { runTestRequest } from "./run-controller-test";

const source = `export const watch = { for: "Site" };
export async function reconcile({ name }, k8s) {
  const site = await k8s.get("Site", name);
  const metadata = { generateName: "a-", ownerReferences: [k8s.ownerRef(site)] };
  for (let i = 0; i < 3; i++) await k8s.create({ kind: "Pod", metadata, spec: site.spec.pod });
}`;

it("posts heartbeats, and returns a valid session even if commands follow the faulty write", () => {
  const post = vi.fn();
  const response = runTestRequest({ source, exercise: "site", test: "slow-watch" }, () => 0, post);
  assert(response.ok, "the request is valid");
  const { history, time } = response.value.result.replay;
  expect(history.entries.at(-1)?.at).toBeGreaterThan(time);
  expect(readSession(response.value.session)).toMatchObject({ ok: true, value: { lines: [{ time }] } });
  expect(post.mock.calls).toEqual([[{ t: "alive", at: 0 }]]);
});
