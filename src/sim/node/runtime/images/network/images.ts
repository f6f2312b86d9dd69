/** Cilium's agent, and the space station of its first tutorial. */
import { Late } from "../../../../../shared/late";
import type { RestClient } from "../../../../client/rest-client";
import type { Task } from "../../../../kernel/task";
import { MIB } from "../../image-catalog";
import type { Answer, Asked } from "../../programs/behaviour";
import type { Call, Executable } from "../../programs/call";
import { plain } from "../answers";
import { front } from "../demos";
import { debian, type Entry } from "../entry";
import { operator } from "../operators/images";
import { podClient } from "../proxy/pod-client";
import { standIn, UNKNOWN } from "../stand-in";

export const ciliumDebugger = new Late<(client: RestClient, call: Call) => Task<number>>("cilium-dbg");

const dbg: Executable = (call) => {
  const client = call.context.isMain ? undefined : podClient(call, "cilium-dbg");
  return client === undefined ? standIn(call) : ciliumDebugger.get()(client, call);
};

function deathstar({ method, path }: Asked): Answer {
  if (method === "POST" && path === "/v1/request-landing") return plain("Ship landed\n");
  if (method === "PUT" && path === "/v1/exhaust-port")
    return plain("Panic: deathstar exploded\n\ngoroutine 1 [running]:\nmain.main()\n", 503);
  return /^\/v1\/?$/.test(path) ? plain('{"name": "Death Star"}\n') : plain("404 page not found\n", 404);
}

export const NETWORK_PLUGINS: readonly Entry[] = [
  {
    ...UNKNOWN,
    names: "quay.io/cilium/cilium",
    tags: "any",
    base: [debian],
    size: 220 * MIB,
    anything: operator,
    programs: { "cilium-dbg": dbg, cilium: dbg },
  },
  front("quay.io/cilium/starwars cilium/starwars", { port: 80, answer: deathstar }),
];
