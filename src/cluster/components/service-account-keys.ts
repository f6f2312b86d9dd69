/** The keys that sign and verify ServiceAccount tokens. A component reads them once, when it starts. */
import { Lazy } from "../../shared/lazy";
import { ok, type Result } from "../../shared/result";
import type { TokenKeys } from "../../shared/pki/signed-claims";
import type { ContainerContext } from "../../kubernetes/node/runtime/container-context";
import { SERVICE_ACCOUNT_FILES } from "../bootstrap/certificates";
import { flagValues, hostPathOf } from "./component-flags";

/** Undefined means the cluster's original key pair. */
type Loaded<T> = Result<T | undefined, string>;

export const keyFileReader = new Lazy<{
  apiServer(context: ContainerContext): Loaded<TokenKeys>;
  controllerManager(context: ContainerContext): Loaded<string>;
}>("the reader of ServiceAccount keys");

function isOriginal(context: ContainerContext, flag: string, file: object): boolean {
  const paths = flagValues(context, `service-account-${flag}`);
  return (
    paths.length > 0 && paths.every((path) => context.host.disk.read(hostPathOf(context, path)) === file)
  );
}

export const apiServerKeys = (context: ContainerContext): Loaded<TokenKeys> =>
  isOriginal(context, "signing-key-file", SERVICE_ACCOUNT_FILES.key) &&
  isOriginal(context, "key-file", SERVICE_ACCOUNT_FILES.pub)
    ? ok(undefined)
    : keyFileReader.get().apiServer(context);

export const controllerManagerKey = (context: ContainerContext): Loaded<string> =>
  isOriginal(context, "private-key-file", SERVICE_ACCOUNT_FILES.key)
    ? ok(undefined)
    : keyFileReader.get().controllerManager(context);
