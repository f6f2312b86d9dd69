/** The `kubectl convert` plugin: upgrades manifests from API versions that are no longer served. */
import { tryGoFlags } from "../../../shared/programs/go-flags";
import { modern } from "../../../kubernetes/api/renewal/renew";
import type { Task } from "../../../machine/kernel/task";
import { fail, Failure } from "../../kubectl/cli/failure";
import { toYaml } from "../../kubectl/print/yaml";
import { flattened, readObjects, type LoadedObject } from "../../kubectl/resource/documents";
import { readFiles } from "../../kubectl/resource/files";
import type { ShellIo } from "../../../machine/userland/shell/shell-io";

type Fields = Readonly<Record<string, unknown>>;

const FLAGS = "filename,f= kustomize,k= recursive,R output-version= output,o= local validate= v,v= help,h";

/** Always outputs a kind's single supported version, regardless of the requested one. */
export function* convert(io: ShellIo): Task<number> {
  const flags = tryGoFlags(io.args, FLAGS);
  const [filenames, kustomize = ""] = [flags.all("filename"), flags.value("kustomize")];
  try {
    if (flags.problem !== undefined) throw fail(flags.problem);
    if (flags.has("help")) {
      io.out("Usage:\n  kubectl convert -f FILENAME [--output-version GROUP/VERSION] [-o yaml|json]\n");
      return 0;
    }
    if (filenames.length === 0 && kustomize === "") throw fail("must specify one of -f and -k");
    const texts = yield* readFiles({ io }, { filenames, kustomize, recursive: flags.has("recursive") });
    const made = texts.flatMap(({ text, source }) => readObjects(text, source)).flatMap(renewed);
    if (flags.value("output") === "json") for (const one of made) io.out(`${JSON.stringify(one, null, 4)}\n`);
    else io.out(made.map(toYaml).join("---\n"));
    return 0;
  } catch (error) {
    if (!(error instanceof Failure)) throw error;
    io.err(`error: ${error.message}\n`);
    return 1;
  }
}

/** Converts the objects in a document, flattening lists. */
function renewed(loaded: LoadedObject | Failure): readonly Fields[] {
  if (loaded instanceof Failure) throw loaded;
  return flattened(loaded).map(({ object }) => {
    const { apiVersion, kind } = object;
    const found = modern(object);
    if (found === undefined)
      throw fail(`no kind "${String(kind)}" is registered for version "${String(apiVersion)}"`);
    return found;
  });
}
