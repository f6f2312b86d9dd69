import type { Excerpt } from "../../../../shared/contracts/slides";
import type { RequestOf } from "../../../worker/protocol/protocol";
import { inspectRequest } from "../../core/scene/inspect-request";

export const excerptRequest = ({ kind, name }: Excerpt, at: number | undefined): RequestOf<"inspect"> =>
  inspectRequest({ kind: "named", resource: kind, name }, at);
