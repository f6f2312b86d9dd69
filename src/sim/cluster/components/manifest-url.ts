/** Fetches a kubelet's `staticPodURL`, like any other program on its machine. */
import { err, ok, type Result } from "../../../shared/result";
import type { Process } from "../../kernel/process";
import type { Task } from "../../kernel/task";
import { diskFiles } from "../../userland/filesystem/disk-files";
import { download } from "../../userland/network/download";
import { namesOfMachine } from "../../userland/network/resolver";

export function* fetchManifest(process: Process, url: string): Task<Result<string, string>> {
  const names = namesOfMachine(() => diskFiles(process.host.disk));
  const response = yield* download(process, names, url);
  if ("problem" in response) return err(`Get "${url}": ${response.problem}`);
  return response.status === "200 OK" ? ok(response.body) : err(`${url}: ${response.status}`);
}
