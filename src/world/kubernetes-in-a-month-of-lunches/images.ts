import type { Entry } from "../kit/entry";
import { APPLICATIONS } from "./applications";
import { CONTROLLERS } from "./controllers";
import { OPERATIONS } from "./operations";
import { TO_DO } from "./to-do";
import { LUNCHES_WEBHOOK } from "./webhook";

export const IMAGES: readonly Entry[] = [
  ...APPLICATIONS,
  TO_DO,
  ...OPERATIONS,
  ...CONTROLLERS,
  LUNCHES_WEBHOOK,
];
