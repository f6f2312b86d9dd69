import { Lazy } from "../../../shared/lazy";
import type { MetricsApi } from "./metrics-api";

/** Loaded on demand, because only users and autoscalers query metrics. */
export const metricsApi = new Lazy<typeof MetricsApi>("the API of metrics");
