import { Lazy } from "../../shared/lazy";
import type { RequestTracer } from "./request-tracer";

export const lazyTracer = new Lazy<typeof RequestTracer>("the request tracer");
