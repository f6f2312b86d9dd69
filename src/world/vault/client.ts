/** A Vault HTTP client that authenticates with a token and reads the address from the environment. */
import { SECOND, type Task } from "../kit/kernel";
import { isRecord, readJson, textsIn } from "../kit/shared";
import { fetchUrl, parseUrl, type ShellIo } from "../kit/shell";

const ADDRESS = "http://127.0.0.1:8200";
export const tokenFile = ({ env }: ShellIo): string => `${env.get("HOME") ?? "/root"}/.vault-token`;

export type Data = Readonly<Record<string, unknown>>;

export interface VaultResponse {
  /** 0 if there was no response. */
  readonly status: number;
  readonly body: Data;
  /** The error message to print if the request failed. */
  readonly problem: string;
}

interface RequestOptions {
  readonly method?: string;
  readonly body?: Data;
  readonly token?: string;
  readonly address?: string;
}

export function* requestVault(
  io: ShellIo,
  path: string,
  { method = "GET", body, ...who }: RequestOptions = {},
): Task<VaultResponse> {
  const address = (who.address ?? io.env.get("VAULT_ADDR") ?? ADDRESS).replace(/\/$/, "");
  const text = `${address}/v1/${path}`;
  const url = parseUrl(text);
  if (url === undefined) return { status: 0, body: {}, problem: `invalid address: ${address}` };
  const token = who.token ?? io.env.get("VAULT_TOKEN") ?? io.files.read(tokenFile(io))?.trim() ?? "";
  const request = {
    url,
    method,
    headers: { "content-type": "application/json", "x-vault-token": token },
    ...(body && { body: JSON.stringify(body) }),
  };
  const { names } = io.place.system;
  const answer = yield* fetchUrl(io.process, request, { names, timeout: 60 * SECOND, trust: "anybody" });
  if (!answer.ok) {
    const why =
      answer.failure === "refused" ? "connect: connection refused" : answer.failure.replace("-", " ");
    const verb = method.charAt(0) + method.slice(1).toLowerCase();
    return { status: 0, body: {}, problem: `${verb} "${text}": dial tcp ${url.host}:${url.port}: ${why}` };
  }
  const read = readJson(answer.body);
  const said = isRecord(read) ? read : {};
  const errors = textsIn(said["errors"]).map((one) => `* ${one}\n`);
  const where = `URL: ${method} ${text}\nCode: ${answer.status}. Errors:`;
  return {
    status: answer.status,
    body: said,
    problem: `Error making API request.\n\n${where}\n\n${errors.join("")}`,
  };
}

/** A response's `data` field. */
export const dataOf = ({ body }: VaultResponse): Data => (isRecord(body["data"]) ? body["data"] : {});
export const isSuccessful = ({ status }: VaultResponse): boolean => status >= 200 && status < 300;
