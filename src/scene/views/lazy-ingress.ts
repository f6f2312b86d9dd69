/** Lazy module for Ingress and Gateway views, needed only once a user creates such an object. */
import { Lazy } from "../../shared/lazy";
import type { ApiObject } from "../../kubernetes/api/types";
import type { Recorded } from "../../cluster/recorded";
import type { Source } from "../source";
import type { ServiceView } from "../model/network";
import type { Why } from "../why/reasons";

export const lazyIngress = new Lazy<{
  readonly views: (recorded: Recorded) => readonly ServiceView[];
  readonly why: (source: Source, object: ApiObject) => Why;
}>("the views of Ingresses");
