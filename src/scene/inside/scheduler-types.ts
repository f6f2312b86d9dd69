export interface SchedulerPicture {
  readonly kind: "scheduler";
}
