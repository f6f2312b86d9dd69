/** Cilium's agent, the space station of its first tutorial, and what Flannel and Weave bring for machines. */
import { Late } from "../../../../../shared/late";
import { programText } from "../../../../../shared/program-text";
import type { RestClient } from "../../../../client/rest-client";
import type { Task } from "../../../../kernel/task";
import { MIB } from "../../image-catalog";
import type { Answer, Asked } from "../../programs/behaviour";
import type { Call, Executable } from "../../programs/call";
import { plain } from "../answers";
import { front } from "../demos";
import { alpine, debian, type Entry } from "../entry";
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

/** An image with the file of a plugin, which its pod copies to the machine. */
const bringing = (names: string, path: string, plugin: string): Entry => ({
  ...UNKNOWN,
  names,
  tags: "any",
  base: [alpine],
  size: 20 * MIB,
  files: { [path]: programText(plugin, "latest") },
  scripts: [path],
});

export const NETWORK_PLUGINS: readonly Entry[] = [
  bringing("ghcr.io/flannel-io/flannel-cni-plugin flannel/flannel-cni-plugin", "/flannel", "flannel"),
  bringing("weaveworks/weave-kube", "/usr/bin/weaveutil", "weave-net"),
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
