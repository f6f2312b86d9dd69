/** `k8s.io/kube-aggregator/pkg/apis/apiregistration/{validation/validation,v1/defaults}.go`. */
import { invalid, required, type FieldError } from "../field-error";
import type { LazyRules } from "../lazy-rules";
import { isDns1035Label, isDns1123Subdomain } from "../validation/names";

const PRIORITY_MAX = { group: 20_000, version: 1000 };

export const apiService: LazyRules["apiService"] = {
  defaults(obj) {
    const { service } = obj.spec;
    if (service === undefined || service.port !== undefined) return obj;
    return { ...obj, spec: { ...obj.spec, service: { ...service, port: 443 } } };
  },
  validate({ metadata, spec }) {
    const errors: FieldError[] = [];
    const { group = "", version = "", service, groupPriorityMinimum = 0, versionPriority = 0 } = spec;
    const name = `${version}.${group}`;
    if (metadata.name !== "" && metadata.name !== name) {
      const text = `must be \`spec.version+"."+spec.group\`: ${JSON.stringify(name)}`;
      errors.push(invalid("metadata.name", metadata.name, text));
    }
    if (group === "" && version !== "v1")
      errors.push(required("spec.group", "only v1 may have an empty group and it better be legacy kube"));
    for (const text of group === "" ? [] : isDns1123Subdomain(group, false))
      errors.push(invalid("spec.group", group, text));
    for (const text of isDns1035Label(version, false)) errors.push(invalid("spec.version", version, text));
    if (groupPriorityMinimum <= 0 || groupPriorityMinimum > PRIORITY_MAX.group) {
      const text = `must be positive and less than ${PRIORITY_MAX.group}`;
      errors.push(invalid("spec.groupPriorityMinimum", groupPriorityMinimum, text));
    }
    if (versionPriority <= 0 || versionPriority > PRIORITY_MAX.version) {
      const text = `must be positive and less than ${PRIORITY_MAX.version}`;
      errors.push(invalid("spec.versionPriority", versionPriority, text));
    }
    if (service === undefined) {
      const local = "local APIServices may not have";
      if (spec.caBundle)
        errors.push(invalid("spec.caBundle", `${spec.caBundle.length} bytes`, `${local} a caBundle`));
      if (spec.insecureSkipTLSVerify === true)
        errors.push(invalid("spec.insecureSkipTLSVerify", true, `${local} insecureSkipTLSVerify`));
      return errors;
    }
    if (!service.namespace) errors.push(required("spec.service.namespace"));
    if (!service.name) errors.push(required("spec.service.name"));
    if (spec.insecureSkipTLSVerify === true && spec.caBundle) {
      const text = "may not be true if caBundle is present";
      errors.push(invalid("spec.insecureSkipTLSVerify", true, text));
    }
    return errors;
  },
};
