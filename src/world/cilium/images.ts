/** Cilium's agent and operator, and the Star Wars demo from its tutorial. */
import { plain } from "../kit/responses";
import { controllerImage } from "../kit/controller-image";
import type { Entry } from "../kit/entry";
import { podClient } from "../kit/pod-client";
import type { ProgramResponse, ProgramRequest, Executable } from "../kit/runtime";
import { standIn } from "../kit/stand-in";
import { front } from "../kit/web-app";
import { ciliumAgent, ciliumDbg, ciliumOperator } from "./agent";

const dbg: Executable = (call) => {
  const client = call.context.isMain ? undefined : podClient(call, "cilium-dbg");
  return client === undefined ? standIn(call) : ciliumDbg(client, call);
};

function deathstar({ method, path }: ProgramRequest): ProgramResponse {
  if (method === "POST" && path === "/v1/request-landing") return plain("Ship landed\n");
  if (method === "PUT" && path === "/v1/exhaust-port")
    return plain("Panic: deathstar exploded\n\ngoroutine 1 [running]:\nmain.main()\n", 503);
  return /^\/v1\/?$/.test(path) ? plain('{"name": "Death Star"}\n') : plain("404 page not found\n", 404);
}

export const IMAGES: readonly Entry[] = [
  {
    ...controllerImage("quay.io/cilium/cilium", ciliumAgent, 220),
    programs: { "cilium-dbg": dbg, cilium: dbg },
  },
  controllerImage("quay.io/cilium/operator-generic", ciliumOperator),
  front("quay.io/cilium/starwars cilium/starwars", { port: 80, handleRequest: deathstar }),
];
