/** `pkg/apis/node/validation/validation.go`. */
import { deepEqual } from "../../../shared/data/deep-equal";
import { addInvalidErrors, duplicate, type FieldError } from "../field-error";
import { goValue } from "../go-value";
import type { LazyRules } from "../lazy-rules";
import { isDns1123Label } from "../validation/names";
import { validateLabels } from "../validation/object-meta";
import { validateTolerations } from "./placement";
import { validateResources } from "./resources";

/** The fields that identify a toleration. */
const TOLERATION = { Key: "", Operator: "", Value: "", Effect: "" };

export const runtimeClass: LazyRules["runtimeClass"] = {
  validate({ handler, overhead, scheduling: { nodeSelector = {}, tolerations = [] } = {} }) {
    const errors: FieldError[] = [];
    addInvalidErrors(isDns1123Label(handler ?? "", false), "handler", handler, errors);
    validateResources({ limits: overhead?.podFixed ?? {} }, new Set(), "overhead", errors);
    validateLabels(nodeSelector, "scheduling.nodeSelector", errors);
    // Upstream repeats the field name in the path.
    validateTolerations(tolerations, "scheduling.tolerations.tolerations", errors);
    const keys = tolerations.map((one) => goValue(one, TOLERATION));
    for (const [i, one] of tolerations.entries()) {
      if (keys.findIndex((key) => deepEqual(key, keys[i])) === i) continue;
      errors.push(
        duplicate(`scheduling.tolerations[${i}]`, goValue(one, { ...TOLERATION, TolerationSeconds: null })),
      );
    }
    return errors;
  },
};
