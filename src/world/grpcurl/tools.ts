/** grpcurl. gRPC calls are simulated as `POST /service/method` with JSON bodies. */
import { SECOND, type Task } from "../kit/kernel";
import { readJson, tryGoFlags } from "../kit/shared";
import { fetchUrl, reportToolError, parseUrl, type ShellIo, type Tool } from "../kit/shell";

const FLAGS = "plaintext insecure authority= d= H,rpc-header=";
/** The method that lists a server's services. */
const REFLECTION = "grpc.reflection.v1alpha.ServerReflection/ServerReflectionInfo";
/** gRPC codes for the statuses of plain HTTP servers. */
const CODES: Readonly<Record<number, string>> = {
  401: "Unauthenticated",
  403: "PermissionDenied",
  404: "Unimplemented",
};

export function* grpcurl(io: ShellIo): Task<number> {
  const given = tryGoFlags(io.args, FLAGS, { oneDash: true });
  if (given.problem !== undefined) io.err(`${given.problem}\n`);
  const [address = "", verb = ""] = given.rest;
  const method = verb === "list" ? REFLECTION : verb.replace(/^([^/]+)\.(?=\w+$)/, "$1/");
  const url = parseUrl(`${given.has("plaintext") ? "http" : "https"}://${address}/${method}`);
  if (given.problem !== undefined || url === undefined || !method.includes("/"))
    return reportToolError(
      io,
      "Here: grpcurl [-plaintext] [-insecure] [-authority NAME] [-H A:B] [-d JSON] ADDRESS list|METHOD",
      2,
    );
  const more = given.all("H").map((header) => header.split(/:\s*/, 2));
  const headers = {
    ...Object.fromEntries(more.map(([name = "", value = ""]) => [name.toLowerCase(), value])),
    "content-type": "application/grpc",
    host: given.value("authority") ?? url.host,
  };
  const outcome = yield* fetchUrl(
    io.process,
    { url, method: "POST", headers, body: given.value("d") ?? "{}" },
    { names: io.place.system.names, timeout: 10 * SECOND, trust: given.has("insecure") ? "anybody" : "" },
  );
  if (!outcome.ok) io.err(`Failed to dial target host "${address}": ${outcome.failure}\n`);
  else if (outcome.status !== 200 || outcome.headers["content-type"] !== "application/grpc")
    io.err(`Error invoking method "${verb}": rpc error: code = ${CODES[outcome.status] ?? "Unavailable"}\n`);
  else {
    const answer = readJson(outcome.body);
    io.out(`${Array.isArray(answer) ? answer.join("\n") : JSON.stringify(answer, undefined, 2)}\n`);
    return 0;
  }
  return 1;
}

export const TOOLS: Readonly<Record<string, Tool>> = { grpcurl: { run: grpcurl } };
