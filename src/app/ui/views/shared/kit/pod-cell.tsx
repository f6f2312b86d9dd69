export type { PodLevel } from "./pod";
