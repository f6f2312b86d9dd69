import type { Product } from "../kit/product";

export const PRODUCT: Product = {
  name: "Tekton",
  checkedAgainst: "documentation",
  help: { en: "TaskRuns, PipelineRuns and tkn.", de: "TaskRuns, PipelineRuns und tkn." },
};
