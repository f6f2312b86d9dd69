/** English messages for why a control plane component does not run, or cannot work. */
import type { ComponentDiagnosis } from "../../../scene/model/problems";
import { baseName } from "../../../shared/text/path";

/** A test follows each entry, so each must be a sure cure. */
export const componentAdvice = {
  enable: (unit: string): string => `Run systemctl enable --now ${unit}.`,
  mountFile: (): string => "Mount it with a hostPath volume.",
  moveBack: (path: string): string => `Move ${path} there.`,
  removeDuplicate: (path: string): string => `Move ${path} out of that directory.`,
  restartAfterEdit: (): string => "It reads the file only when its container starts.",
};

const quoted = (error: string): string => (error ? `: “${error}”.` : ".");

function causeText(values: ComponentDiagnosis): string {
  const { name, host } = values;
  switch (values.cause) {
    case "exits":
      return `${name} exits with code ${values.code}${quoted(values.error)}`;
    case "disabled":
      return `The unit ${name} is disabled, so it did not start at boot. ${componentAdvice.enable(name)}`;
    case "unmounted":
      return (
        `${name} exits${quoted(values.error)} ` +
        `The file is on ${host}, but not in the container. ${componentAdvice.mountFile()}`
      );
    case "cannot-start":
      return `The kubelet cannot start ${name}${quoted(values.error)}`;
    case "invalid-manifest":
      return `The kubelet cannot read the manifest of ${name}${quoted(values.error)}`;
    case "no-manifest":
      return (
        `The kubelet finds no manifest of ${name} in ${values.directory}.` +
        (values.foundAt ? ` ${componentAdvice.moveBack(values.foundAt)}` : "")
      );
    case "duplicate-manifest":
      return (
        `${baseName(values.duplicate)} defines the same pod, and the kubelet runs that file instead. ` +
        componentAdvice.removeDuplicate(values.duplicate)
      );
    case "wrong-etcd":
      return `${name} cannot connect to etcd${quoted(values.error)}`;
    case "wrong-server":
      return (
        `The kubeconfig of ${name} names ${values.server}, which is no API server${quoted(values.error)} ` +
        componentAdvice.restartAfterEdit()
      );
  }
}

export function componentDiagnosis(values: ComponentDiagnosis): string {
  const { file, cause } = values;
  if (file === undefined || cause === "duplicate-manifest") return causeText(values);
  return `${causeText(values)} Check ${file.line ? `line ${file.line} of ` : ""}${file.path}.`;
}
