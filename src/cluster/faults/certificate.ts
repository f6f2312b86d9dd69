import { err, ok } from "../../shared/result";
import { BACKDATE, EPOCH_SECONDS, KUBERNETES, YEAR } from "../../shared/pki/authorities";
import { writeCertificate } from "../../shared/pki/certificate";
import { readCertificate } from "../../shared/pki/read-certificate";
import { SERVING_CERTIFICATE } from "../../kubernetes/apiserver/auth/serving-certificate";
import { SECOND } from "../../machine/kernel/time";
import type { MachineFaultPlanner } from "./planner";

/** Installs a just-expired serving certificate, or a valid one again, and restarts the API server. */
export const planExpiredCertificate: MachineFaultPlanner = (host, { fault, on }, { kernel }) => {
  const isServed = kernel.faults.active.some(
    (active) => active.fault === fault && active.target === host.name,
  );
  const old = readCertificate(String(host.disk.read(SERVING_CERTIFICATE)));
  if (old === undefined)
    return on || isServed ? err(`${host.name} has no certificate in ${SERVING_CERTIFICATE}`) : ok(() => {});
  return ok(() => {
    const now = EPOCH_SECONDS + Math.floor(kernel.now / SECOND);
    if (on !== old.notAfter <= now) {
      const issuedAt = on ? now - 1 - YEAR : now;
      const next = { ...old, notBefore: issuedAt - BACKDATE, notAfter: issuedAt + YEAR };
      host.disk.provision(SERVING_CERTIFICATE, writeCertificate(next, KUBERNETES.key.publicKey));
    }
    kernel.faults.note(fault, host.name, on);
    if (on !== isServed) host.processes.get("kube-apiserver")?.kill({ code: 0, reason: "Completed" });
  });
};
