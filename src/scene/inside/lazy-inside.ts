import { Lazy } from "../../shared/lazy";
import type { controllerResultOf } from "./custom-result";
import type { controllerStatusOf } from "./custom-status";
import type { lookInside } from "./inside";
import type { podDetailOf } from "../pod/pod-detail";

/** The lazily loaded builder of inside views. Only the recording of rounds is loaded at startup. */
export const lazyLookInside = new Lazy<typeof lookInside>("the inside views");
export const lazyControllerStatus = new Lazy<typeof controllerStatusOf>("the controller's status");
export const lazyControllerResult = new Lazy<typeof controllerResultOf>("the controller's result");
export const lazyPodDetail = new Lazy<typeof podDetailOf>("the view of a pod");
