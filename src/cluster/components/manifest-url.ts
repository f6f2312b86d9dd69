/** Fetches a kubelet's `staticPodURL`, like any other program on its machine. */
import { err, ok, type Result } from "../../shared/result";
import type { Process } from "../../machine/kernel/process";
import type { Task } from "../../machine/kernel/task";
import { diskFiles } from "../../machine/userland/filesystem/disk-files";
import { download } from "../../machine/userland/network/download";
import { namesOfMachine } from "../../machine/userland/network/resolver";

export function* fetchManifest(process: Process, url: string): Task<Result<string, string>> {
  const names = namesOfMachine(() => diskFiles(process.host.disk));
  const response = yield* download(process, names, url);
  if ("problem" in response) return err(`Get "${url}": ${response.problem}`);
  return response.status === "200 OK" ? ok(response.body) : err(`${url}: ${response.status}`);
}
