import { STATUS_CODES } from "node:http";
import type { Duplex } from "node:stream";
import { serviceUnavailable } from "../../kubernetes/api/requests/status";
import type { Status } from "../../kubernetes/api/types";
import type { WorkstationResponse } from "../../cluster/machines/workstation";

/** Rejects a protocol upgrade with an HTTP response, and closes the connection. */
export function rejectUpgrade(socket: Duplex, status: Status): void {
  rejectUpgradeWith(socket, { status: status.code ?? 500, headers: {}, body: status, error: "" });
}

/** Like `rejectUpgrade`, but forwards the API server's response. */
export function rejectUpgradeWith(socket: Duplex, response: WorkstationResponse): void {
  const status = response.status === 0 ? 503 : response.status;
  const body = response.status === 0 ? serviceUnavailable(response.error) : response.body;
  const text = typeof body === "string" ? body : JSON.stringify(body);
  const lines = [
    `HTTP/1.1 ${status} ${STATUS_CODES[status] ?? ""}`,
    "content-type: application/json",
    `content-length: ${Buffer.byteLength(text)}`,
    "connection: close",
  ];
  socket.end(`${lines.join("\r\n")}\r\n\r\n${text}`);
}
