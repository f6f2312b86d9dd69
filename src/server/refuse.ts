import { STATUS_CODES } from "node:http";
import type { Duplex } from "node:stream";
import { serviceUnavailable } from "../sim/api/requests/status";
import type { Status } from "../sim/api/types";
import type { Answer } from "../sim/cluster/workstation";

/** Rejects a protocol upgrade with an HTTP response, and closes the connection. */
export function refuse(socket: Duplex, status: Status): void {
  refuseWith(socket, { status: status.code ?? 500, headers: {}, body: status, error: "" });
}

/** Like `rejectUpgrade`, but forwards the API server's response. */
export function refuseWith(socket: Duplex, answer: Answer): void {
  const status = answer.status === 0 ? 503 : answer.status;
  const body = answer.status === 0 ? serviceUnavailable(answer.error) : answer.body;
  const text = typeof body === "string" ? body : JSON.stringify(body);
  const lines = [
    `HTTP/1.1 ${status} ${STATUS_CODES[status] ?? ""}`,
    "content-type: application/json",
    `content-length: ${Buffer.byteLength(text)}`,
    "connection: close",
  ];
  socket.end(`${lines.join("\r\n")}\r\n\r\n${text}`);
}
