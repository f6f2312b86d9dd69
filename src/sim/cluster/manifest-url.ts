/** Fetches a kubelet's `staticPodURL`, like any other program on its machine. */
import { err, ok, type Result } from "../../shared/result";
import type { Process } from "../kernel/process";
import type { Task } from "../kernel/task";
import { diskFiles } from "../userland/disk-files";
import { download } from "../userland/download";
import { namesOfMachine } from "../userland/resolver";

export function* fetchManifest(process: Process, url: string): Task<Result<string, string>> {
  const names = namesOfMachine(() => diskFiles(process.host.disk));
  const answer = yield* download(process, names, url);
  if ("problem" in answer) return err(`Get "${url}": ${answer.problem}`);
  return answer.status === "200 OK" ? ok(answer.body) : err(`${url}: ${answer.status}`);
}
