/** etcd's serving certificate. etcd reads the file for each handshake, so a renewal needs no restart. */
import { ETCD } from "../../shared/pki/authorities";
import type { Validity } from "../../shared/pki/certificate";
import { FIRST_YEAR, readValidity } from "../../shared/pki/validity";
import type { ServerCertificate } from "../../shared/http/http";
import type { ContainerContext } from "../../kubernetes/node/runtime/container-context";
import { hostPathOf } from "./component-flags";

/** Only the dates come from the file; issuer and names are kubeadm's. */
export function etcdCertificate(context: ContainerContext, path: string): ServerCertificate {
  const { host } = context;
  const text = (): string | undefined => {
    const file = host.disk.read(hostPathOf(context, path));
    return typeof file === "string" ? file : context.files.read(path);
  };
  const validity = (): Validity => readValidity(text() ?? "") ?? FIRST_YEAR;
  return {
    issuer: ETCD.certificate,
    names: [host.name, "localhost", host.ip, "127.0.0.1"],
    text,
    get notBefore(): number {
      return validity().notBefore;
    },
    get notAfter(): number {
      return validity().notAfter;
    },
  };
}
