import { controllerImage } from "../kit/controller-image";
import type { Entry } from "../kit/entry";
import { operatorOf } from "../kit/operator";
import { DATABASE_OPERATORS } from "./databases";
import { OTHER_OPERATORS } from "./services";

const KINDS = [...DATABASE_OPERATORS, ...OTHER_OPERATORS];

export const IMAGES: readonly Entry[] = [...new Set(KINDS.map(({ image }) => image))].map((names) =>
  controllerImage(names, operatorOf(KINDS.filter(({ image }) => image === names))),
);
