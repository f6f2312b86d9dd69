/** The checks of the captions about autoscalers. */
import type { AutoscalerMessages } from "../../../scene/narration/autoscaler-messages";
import { at } from "../../../shared/data/record";
import { factOf, type Claims } from "./claim-checks";

export const AUTOSCALER_CLAIMS: Pick<Claims, keyof AutoscalerMessages> = {
  "autoscaler-set": {
    action: (caption, truth) => {
      const { name, min, max } = caption.values;
      const spec = at(factOf(caption, truth)?.data, "next.spec");
      const written = ["scaleTargetRef.name", "minReplicas", "maxReplicas"].map((field) => at(spec, field));
      return written.join() !== [name, min, max].join() && "no such autoscaler was written";
    },
  },
  "autoscaler-gone": {
    action: (caption, truth) => {
      const data = factOf(caption, truth)?.data;
      const isDeleted =
        at(data, "prev.spec.scaleTargetRef.name") === caption.values.name && !at(data, "next");
      return !isDeleted && "no such autoscaler was deleted";
    },
  },
  "autoscaler-keeps": {
    holds: ({ about: [id = ""], values: { name, replicas, keptBy } }, { objects }) => {
      const autoscaler = [...objects.values()].find((one) => at(one, "spec.scaleTargetRef.name") === name);
      if (!autoscaler) return "there is no autoscaler";
      if (at(objects.get(id), "spec.replicas") !== replicas) return "the workload has another count";
      const isBound = keptBy === "min" || keptBy === "max";
      return isBound && at(autoscaler, `spec.${keptBy}Replicas`) !== replicas && "that is not its bound";
    },
  },
};
