/** Consul: a stand-in that names a leader, which is what the probes of its chart ask for. */
import { MIB } from "../image-catalog";
import type { Answer, Asked } from "../programs/behaviour";
import type { Call } from "../programs/call";
import { JSON_TYPE, plain } from "./answers";
import { alpine, type Entry } from "./entry";
import { standIn, UNKNOWN } from "./stand-in";

/** Agents know nothing of each other: each takes itself for the leader. */
function answer({ path }: Asked, { process, context }: Call): Answer {
  if (path !== "/v1/status/leader") return plain(`${context.sandbox.name} ${context.container.image}\n`);
  return { status: 200, headers: JSON_TYPE, body: `"${process.ip}:8300"` };
}

export const CONSUL: Entry = {
  ...UNKNOWN,
  names: "consul hashicorp/consul",
  tags: "any",
  base: [alpine],
  size: 50 * MIB,
  exposes: [8500],
  anything: (call) => standIn(call, answer),
};
