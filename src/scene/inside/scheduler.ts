import type { SchedulerPicture } from "./scheduler-types";
import type { Reader } from "./reader";

export const schedulerReader: Reader<SchedulerPicture> = {
  matters: () => true,
  picture: () => ({ kind: "scheduler" }),
};
