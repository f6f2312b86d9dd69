/** The CPU usage of autoscaled pods. Only a request that waits for all parts can create an autoscaler. */
import { Lazy } from "../../shared/lazy";
import type { addPodCpu } from "./pod-cpu";

export const lazyPodCpu = new Lazy<typeof addPodCpu>("the CPU usage of pods");
