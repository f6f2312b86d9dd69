import type { Mirror } from "../kit/releases";

export const MIRRORS: readonly Mirror[] = [
  [
    /^(?:docs\.projectcalico\.org|(?:projectcalico\.)?docs\.tigera\.io)\/(?:archive\/)?v3\.\d+\/(?=manifests\/)/,
    "docs.projectcalico.org/",
  ],
  [
    /^docs\.projectcalico\.org\/(?=manifests\/(?:tigera-operator|custom-resources))/,
    "raw.githubusercontent.com/projectcalico/calico/master/",
  ],
  // Before 3.30, the operator manifest included the CRDs.
  [/(\/calico\/v3\.2\d\.\d+\/manifests\/)(?=tigera-operator)/, "$1v3.2/"],
];
