import { lazyTracer } from "../../../cluster/tracing/lazy-tracer";
import { RequestTracer } from "../../../cluster/tracing/request-tracer";

lazyTracer.provide(RequestTracer);
