import type { Entry } from "../kit/entry";
import { LUNCHES } from "./applications";
import { LUNCHES_CONTROLLERS } from "./controllers";
import { LUNCHES_OPERATIONS } from "./operations";
import { TO_DO } from "./to-do";
import { LUNCHES_WEBHOOK } from "./webhook";

export const IMAGES: readonly Entry[] = [
  ...LUNCHES,
  TO_DO,
  ...LUNCHES_OPERATIONS,
  ...LUNCHES_CONTROLLERS,
  LUNCHES_WEBHOOK,
];
