/** Credentials stored by `docker login`. */
import { at, isRecord, readJson, textIn } from "../kit/shared";
import type { ShellIo } from "../kit/shell";

/** The path of docker's or podman's credentials file. */
const loginsOf = ({ name, env }: ShellIo): string =>
  name === "podman" ? `${env.get("XDG_RUNTIME_DIR") ?? "/run"}/containers/auth.json` : DOCKERS_LOGINS;
const DOCKERS_LOGINS = "/root/.docker/config.json";

/** Docker Hub credentials are stored under a legacy URL. */
const loginName = (registry: string): string =>
  registry === "docker.io" ? "https://index.docker.io/v1/" : registry;

function loginsIn(io: ShellIo, path: string): Readonly<Record<string, unknown>> {
  const auths = at(readJson(io.files.read(path) ?? ""), "auths");
  return isRecord(auths) ? auths : {};
}

/** `USER:PASSWORD` in base64. */
export function loginAt(io: ShellIo, registry: string): string | undefined {
  const found = { ...loginsIn(io, DOCKERS_LOGINS), ...loginsIn(io, loginsOf(io)) }[loginName(registry)];
  return isRecord(found) ? textIn(found, "auth") : undefined;
}

export function keepLogin(io: ShellIo, registry: string, auth: string): void {
  const auths = { ...loginsIn(io, loginsOf(io)), [loginName(registry)]: { auth } };
  io.files.write(loginsOf(io), JSON.stringify({ auths }, undefined, "\t"));
}
