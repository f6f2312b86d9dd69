/** Rejects a request whose `Accept` lists no supported media type (go-restful's route selection). */
import { badRequest } from "../../api/requests/status";
import type { Status } from "../../api/types";

const JSON_TYPE = "application/json";
const PROTOBUF = "application/vnd.kubernetes.protobuf";
const TYPES = [JSON_TYPE, "application/yaml", PROTOBUF];
const STREAMS = [JSON_TYPE, PROTOBUF].map((type) => `${type};stream=watch`);

export function checkAccept(accept: string | undefined, verb: string): Status | undefined {
  if (!accept || accept === JSON_TYPE) return undefined;
  const mediaTypes = accept.split(",").map((one) => one.replace(/;.*/, "").trim());
  if (mediaTypes.some((type) => type === "*/*" || TYPES.includes(type))) return undefined;
  const offered = verb === "list" || verb === "watch" ? [...TYPES, ...STREAMS] : TYPES;
  const message = `406: Not Acceptable\n\nAvailable representations: ${offered.join(", ")}`;
  return { ...badRequest(message), reason: "NotAcceptable", details: {}, code: 406 };
}
