import { lazyTracer } from "../../sim/cluster/tracing/lazy-tracer";
import { RequestTracer } from "../../sim/cluster/tracing/request-tracer";

lazyTracer.provide(RequestTracer);
