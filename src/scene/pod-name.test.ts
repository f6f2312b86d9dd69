import { expect, it } from "vitest";
import { shortPodName } from "./pod-name";

it.each([
  ["web-6d9c5b7f4-x7k2p", "web-x7k2p"],
  ["metrics-server-668d6bf9bc-wn24w", "metrics-server-wn24w"],
  ["kube-proxy-x7k2p", "kube-proxy-x7k2p"],
  ["my-db-0", "my-db-0"],
  ["backup-29384756-x7k2p", "backup-29384756-x7k2p"],
  ["backup-29454222-x7k2p", "backup-29454222-x7k2p"],
  ["hello", "hello"],
])("shortens %s to %s", (name, short) => {
  expect(shortPodName(name)).toBe(short);
});
