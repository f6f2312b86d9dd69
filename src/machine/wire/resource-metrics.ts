/**
 * The kubelet's `/metrics/resource` data as a record, which avoids formatting and parsing Prometheus text
 * (`pkg/kubelet/metrics/collectors/resource_metrics.go`). Times are virtual microseconds.
 */

/** The resource usage of a running container. */
export interface ContainerUsage {
  readonly namespace: string;
  readonly pod: string;
  readonly container: string;
  readonly startedAt: number;
  /** Cumulative CPU time, in microseconds. */
  readonly cpuTime: number;
  readonly memoryBytes: number;
}

export interface ResourceMetrics {
  /** The time of the sample. */
  readonly at: number;
  readonly node: { readonly startedAt: number; readonly cpuTime: number; readonly memoryBytes: number };
  readonly containers: readonly ContainerUsage[];
}
